package org.ackmark.bench.analysis;

import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.Terminal;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Checkout;
import org.ackmark.results.judge.baseline.Baselines;
import org.ackmark.results.judge.baseline.CpuPool;
import org.ackmark.results.judge.gate.GateResult;
import org.ackmark.results.judge.history.Annotation;
import org.ackmark.results.judge.history.History;
import org.ackmark.results.judge.history.PairedNights;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.show.report.HistoryPage;
import org.ackmark.results.store.DurableFile;

/**
 * What a {@link Gate} has found, with the series from which its verdict comes.
 *
 * @param lowered says which guarantees are weaker than in the base; null if none is
 * @param newBenchmarks whether the candidate has benchmarks that were not judged
 * @param nights null unless it was judged with earlier nights
 * @param stored null unless it was judged by a series of stored runs
 */
public record Judgement(
    GateResult result,
    String lowered,
    boolean newBenchmarks,
    PairedNights nights,
    StoredSeries stored) {
  /** The stored runs in a directory, and the series of them that the run continues. */
  public record StoredSeries(Path directory, Baselines source, CpuPool series) {}

  /** Returns a verdict that comes from no series. */
  public static Judgement of(GateResult result) {
    return new Judgement(result, null, false, null, null);
  }

  /** Returns a copy with another verdict on the same series. */
  public Judgement with(GateResult other) {
    return new Judgement(other, lowered, newBenchmarks, nights, stored);
  }

  Judgement withNewBenchmarks(boolean some) {
    return new Judgement(result, lowered, some, nights, stored);
  }

  public ExitCode exitCode() {
    return ComparisonOptions.exitCode(result.outcome());
  }

  /** Returns whether a log breaks its guarantee, as opposed to declaring a weaker one. */
  public boolean losesData() {
    return result.guarantee() instanceof Verdict.Failed(String why) && !why.equals(lowered);
  }

  /** Writes the history as a page. It never changes the verdict, so errors cause a note. */
  public void draw(Path page, Terminal terminal) {
    History history = History.withoutRuns(result);
    if (nights != null) {
      history = nights.history(result);
    } else if (stored == null) {
      terminal.note("the page has only the verdict, because no series of runs was read");
    } else {
      history = History.of(stored.source, stored.series, result).annotated(annotations(terminal));
    }
    try {
      DurableFile.replace(page, HistoryPage.render(history, Checkout.versionAndCommit()));
    } catch (ResultsException e) {
      terminal.note("there is no page of this run: " + e.getMessage());
    }
  }

  private List<Annotation> annotations(Terminal terminal) {
    try {
      return HistoryCommand.notes(stored.directory, null);
    } catch (ResultsException | UsageException e) {
      terminal.note("the page lacks the annotations: " + e.getMessage());
      return List.of();
    }
  }
}
