package org.ackmark.bench.analysis;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.command.AckmarkCommand;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.store.StoredRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code ackmark compare} command, which compares the benchmark results of two builds or two
 * machines.
 */
@Command(
    name = "compare",
    description = "Compare the results of two builds or runs, with confidence intervals.",
    exitCodeList = {
      "0:no regression; with --across, the differences were shown",
      "1:regressed",
      "3:inconclusive",
      "5:a benchmark of the candidate failed or is missing, or the command failed",
      "6:a log of the candidate lowers its guarantee"
    },
    footer = {
      "",
      "Example: ackmark compare results/runs/2026-05-04T10-00-00-gate",
      "         ackmark compare before/ after/",
      "         ackmark compare old-jmh.json new-jmh.json",
      "         ackmark compare --across environment nvme/ network-disk/",
      "",
      "If one run measured both builds (run --against), their results are paired by measurement"
          + " block. For runs made at different times, a verdict requires several base runs from"
          + " several days. With fewer than 3 forks, results of JMH fail only on large slowdowns."
    })
final class CompareCommand extends AckmarkCommand {
  @Mixin private ComparisonOptions options;

  @Parameters(
      arity = "1..2",
      paramLabel = "RUN",
      description =
          "Specify one run that measured several builds, or two paths: the base, then the"
              + " candidate. Each of the two is a run, a JSON or CSV file of JMH, or a directory of"
              + " either.")
  private List<Path> runs = new ArrayList<>();

  @Option(
      names = "--across",
      paramLabel = "environment",
      description =
          "Compare two environments: list their differences and the changes in the results, without"
              + " a verdict.")
  private String across;

  @Override
  protected ExitCode run() {
    if (across != null && !across.equals("environment")) {
      throw new UsageException("--across takes 'environment', not '" + across + "'");
    }
    if (runs.size() > 2) {
      throw new UsageException(
          "compare takes one run, or a base and a candidate, not %s runs; to compare two sets of runs, put each set in a directory"
              .formatted(runs.size()));
    }
    List<Comparison> comparisons = compared();
    options.show(comparisons, verbose, terminal);
    options.write(comparisons, runs.size() == 1 ? runs.getFirst() : null, terminal);
    return across != null ? ExitCode.OK : ComparisonOptions.exitCode(Outcome.worst(comparisons));
  }

  private List<Comparison> compared() {
    Gate gate = options.gate();
    if (runs.size() == 1) {
      if (across != null) {
        throw new UsageException("--across needs two runs: a base and a candidate");
      }
      return gate.compare(StoredRun.inPlace(runs.getFirst()));
    }
    List<StoredRun> base = StoredRun.oneOrAllUnder(runs.getFirst());
    List<StoredRun> candidate = StoredRun.oneOrAllUnder(runs.getLast());
    return List.of(across != null ? gate.across(base, candidate) : gate.compare(base, candidate));
  }
}
