package org.ackmark.bench.analysis;

import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.Terminal;
import org.ackmark.results.judge.baseline.BaselineGate;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.show.gate.ComparisonTable;
import org.ackmark.results.store.DurableFile;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.json.JsonText;
import picocli.CommandLine.Option;

/**
 * Command-line options shared by the commands that compare runs: the tolerance margin and the
 * output destination.
 */
public final class ComparisonOptions {
  private static final String FILE = "compare.json";

  @Option(
      names = "--margin",
      paramLabel = "PERCENT",
      description =
          "Largest slowdown to tolerate, such as 5%%, which allows a factor of 1.05 (default: the"
              + " run's own margin, or else 10%%).")
  private String margin;

  @Option(
      names = "--arm",
      description = "The build to compare with the base build (default: every candidate).")
  private String arm;

  @Option(
      names = "--out",
      description =
          "Write the comparison to this file, as JSON (default: compare.json in the run's directory"
              + " if one run measured both builds; otherwise no file is written).")
  private Path out;

  @Option(names = "--json", description = "Print JSON on standard output.")
  private boolean json;

  /** Compares the speed and the declared guarantees of a run's candidates with its base. */
  public List<Comparison> compareArms(StoredRun run) {
    return gate().compare(run);
  }

  /**
   * Parses a margin such as {@code 5%}.
   *
   * @throws org.ackmark.bench.input.UsageException if the text is invalid
   */
  public static double parseMargin(String text) {
    return MarginChoice.percent(text);
  }

  Gate gate() {
    return gate(null, BaselineGate.MAIN, null);
  }

  Gate gate(Path baselines, String name, Path nights) {
    return new Gate(new MarginChoice(margin), arm, baselines, name, nights, null);
  }

  /**
   * Writes the comparisons. If only the default file can't be written, this causes a note: the run
   * may be in a directory without write permission.
   *
   * @param run the run whose directory gets the file if {@code --out} is not given; null for no
   *     file
   * @throws ResultsException if the file of {@code --out} can't be written
   */
  public void write(List<Comparison> comparisons, Path run, Terminal terminal) {
    String text = JsonText.pretty(comparisons);
    if (out != null) {
      DurableFile.replace(out, text);
    } else if (run != null) {
      try {
        DurableFile.replace(run.resolve(FILE), text);
      } catch (ResultsException e) {
        terminal.note("the comparison was not saved: " + e.getMessage() + "; use --out FILE");
      }
    }
  }

  public void show(List<Comparison> comparisons, boolean all, Terminal terminal) {
    if (json) {
      terminal.out().print(JsonText.pretty(comparisons));
      return;
    }
    for (Comparison comparison : comparisons) {
      terminal.out().println(ComparisonTable.document(comparison, all).render(terminal.style()));
    }
  }

  public static ExitCode exitCode(Outcome outcome) {
    return switch (outcome) {
      case BROKEN -> ExitCode.DATA_LOST;
      case FAILED -> ExitCode.FAILED;
      case REGRESSED -> ExitCode.NOT_MET;
      case INCONCLUSIVE -> ExitCode.INCONCLUSIVE;
      case IMPROVED, SAME -> ExitCode.OK;
    };
  }
}
