package org.ackmark.bench.analysis;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.command.AckmarkCommand;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.compare.Comparison;
import org.ackmark.results.compare.Outcome;
import org.ackmark.results.files.StoredRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "compare",
    description = "Compare a candidate with a base, and show how certain the difference is.",
    exitCodeList = {
      "0:the same or better; with --across, shown",
      "1:regressed",
      "3:inconclusive",
      "5:a benchmark of the candidate failed or is missing, or the command failed"
    },
    footer = {
      "",
      "Example: ackmark compare results/runs/2026-05-04T10-00-00-gate",
      "         ackmark compare before/ after/",
      "         ackmark compare --across environment nvme/ network-disk/",
      "",
      "A run that measured two builds side by side (run --against) is compared block by block. For"
          + " runs of different times a verdict needs several base runs, from several days."
    })
final class CompareCommand extends AckmarkCommand {
  @Mixin private ComparisonOptions options;

  @Parameters(
      arity = "1..2",
      paramLabel = "RUN",
      description =
          "One run that measured several arms; or a base and a candidate, each a run or a folder of"
              + " runs.")
  private List<Path> runs = new ArrayList<>();

  @Option(
      names = "--across",
      paramLabel = "environment",
      description =
          "Compare two environments: list how they differ, then the effects, without a verdict.")
  private String across;

  @Override
  protected ExitCode run() {
    if (across != null && !across.equals("environment")) {
      throw new UsageException("--across takes 'environment', not '" + across + "'");
    }
    if (runs.size() > 2) {
      throw new UsageException(
          "compare takes one run or two, base and candidate, not %s; to compare several runs with several, put each side into a folder"
              .formatted(runs.size()));
    }
    List<Comparison> comparisons = compared();
    options.show(comparisons, terminal);
    options.write(comparisons, runs.size() == 1 ? runs.getFirst() : null, terminal);
    return across != null ? ExitCode.OK : ComparisonOptions.exitCode(Outcome.worst(comparisons));
  }

  private List<Comparison> compared() {
    Comparisons comparisons = options.comparisons();
    if (runs.size() == 1) {
      if (across != null) {
        throw new UsageException("--across needs two runs: a base and a candidate");
      }
      return comparisons.arms(StoredRun.read(runs.getFirst()), options.arm);
    }
    List<StoredRun> base = StoredRun.oneOrAllUnder(runs.getFirst());
    List<StoredRun> candidate = StoredRun.oneOrAllUnder(runs.getLast());
    return List.of(
        across != null ? comparisons.across(base, candidate) : comparisons.runs(base, candidate));
  }
}
