package org.ackmark.bench.analysis;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.command.AckmarkCommand;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.input.NearestName;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Checkout;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.show.export.ExportedRun;
import org.ackmark.results.show.export.Format;
import org.ackmark.results.show.export.Selection;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.jmh.JmhRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code ackmark export} command, which converts benchmark results to the formats of other
 * tools.
 */
@Command(
    name = "export",
    description = "Write a run as text, Markdown or CSV, or in the format of another tool.",
    exitCodeList = {"0:written", "3:nothing can be exported, or the runs can't be compared"},
    footer = {
      "",
      "Formats:",
      "  text      the tables and the answer, as at the end of the run",
      "  markdown  the same for a pull request or a wiki",
      "  csv       the main table with exact values, for a spreadsheet",
      "  jmh       JMH's JSON, for its viewers and plugins (ops/s; a fork per block)",
      "  benchfmt  for benchstat: benchstat -col /variant FILE",
      "  bmf       Bencher Metric Format: bencher run --adapter json --file FILE",
      "  gha       two JSON files for github-action-benchmark. It refuses an empty",
      "            list, so a file without entries is left out, with a message.",
      "  otava     CSV for Apache Otava, a row per run",
      "",
      "The formats of other tools leave out measurements that failed, were skipped, suffered"
          + " outside interference or fell short of their target rate. Their number is printed on"
          + " standard error.",
      "",
      "Example: ackmark export results/runs/nightly --format benchfmt --out quick.txt",
      "         ackmark export runs/* --format otava --arm base --out history.csv"
    })
final class ExportCommand extends AckmarkCommand {

  @Parameters(
      arity = "0..*",
      paramLabel = "RUN",
      description =
          "The directory of a run, or a JSON file of JMH (default: the latest in results/runs). All"
              + " formats but jmh, bmf and gha accept several.")
  private List<Path> runs = new ArrayList<>();

  @Option(
      names = "--format",
      required = true,
      paramLabel = "FORMAT",
      description = "Format to write: text, markdown, csv, jmh, benchfmt, bmf, gha or otava.")
  private Format to;

  @Option(
      names = "--out",
      paramLabel = "PATH",
      description =
          "Write to this file or directory (default: standard output; gha needs a directory).")
  private Path out;

  @Option(names = "--arm", description = "Export this build of a run that compared several builds.")
  private String arm;

  @Option(
      names = "--include-doubtful",
      description =
          "Also export measurements that suffered outside interference or fell short of their"
              + " target rate. The export formats can't flag them as unreliable.")
  private boolean includeUnreliable;

  @Override
  protected ExitCode run() {
    if (runs.size() > 1 && !to.joinsRuns()) {
      throw new UsageException(
          "--format %s takes one run, not %s: this format can't distinguish results from different runs"
              .formatted(to.label(), runs.size()));
    }
    if (runs.isEmpty()) {
      runs = List.of(LatestRun.in(Checkout.runs(), terminal));
    }
    ExportTarget target = new ExportTarget(runs, to, out, terminal);
    if (!to.prints()) {
      return convert(target);
    }
    if (arm != null) {
      terminal.note("--arm has no effect here: --format " + to.label() + " shows every build.");
    }
    if (includeUnreliable) {
      terminal.note("--include-doubtful has no effect here: doubtful rows are shown, and marked.");
    }
    return target.print(verbose);
  }

  private ExitCode convert(ExportTarget target) {
    boolean folder = target.writesFolder();
    List<ExportedRun> exported = runs.stream().flatMap(run -> read(run).stream()).toList();
    if (exported.isEmpty()) {
      terminal.error("nothing to export: the runs have no usable measurement");
      return ExitCode.INCONCLUSIVE;
    }
    if (differ(exported.stream().map(run -> run.run().methodVersion()))) {
      terminal.error("the runs were measured by different methods; see methodVersion in run.json");
      return ExitCode.INCONCLUSIVE;
    }
    if (differ(exported.stream().map(run -> run.environment().fingerprint()))) {
      terminal.note(
          "the runs come from different machines, or from a machine whose settings changed.");
    }
    if (exported.stream().anyMatch(run -> JmhRun.isProfile(run.run().profile()))) {
      terminal.note(JmhRun.CAVEAT + ".");
    }
    target.write(to.export(exported), folder);
    return ExitCode.OK;
  }

  private static boolean differ(Stream<?> facts) {
    return facts.distinct().count() > 1;
  }

  /** Reads a run. Returns empty if none of its observations can be exported. */
  private Optional<ExportedRun> read(Path path) {
    StoredRun stored = StoredRun.inPlace(path);
    if (stored.fromJmh() && to == Format.JMH) {
      throw new UsageException(path + " came from JMH's JSON already; choose another --format");
    }
    Run run = stored.run();
    noteEnd(run, stored.torn());
    String chosen = arm(run.id(), Selection.arms(stored.observations()));
    Selection selection =
        Selection.of(
            stored.fromJmh() ? stored.observations() : Selection.behindTable(stored),
            chosen,
            includeUnreliable);
    noteLeftOut(run, selection);
    return selection.observations().isEmpty()
        ? Optional.empty()
        : Optional.of(new ExportedRun(run, stored.environment(), chosen, selection.observations()));
  }

  private void noteEnd(Run run, boolean torn) {
    if (run.status() == RunStatus.INTERRUPTED) {
      terminal.note(run.id() + " was interrupted; it is not complete.");
    }
    if (torn) {
      terminal.note(run.id() + ": the last observation is incomplete and was left out.");
    }
  }

  private String arm(String run, List<String> arms) {
    if (arm == null) {
      if (arms.size() > 1) {
        throw new UsageException(
            "%s compared several builds: %s; choose one with --arm"
                .formatted(run, String.join(", ", arms)));
      }
      return arms.isEmpty() ? null : arms.getFirst();
    }
    if (arms.isEmpty()) {
      throw new UsageException("--arm " + arm + ": " + run + " measured only one build");
    }
    if (!arms.contains(arm)) {
      throw new UsageException(
          "--arm: " + run + " has no build '" + arm + "'; " + NearestName.hint(arm, arms));
    }
    return arm;
  }

  private void noteLeftOut(Run run, Selection selection) {
    if (!selection.leftOut().isEmpty()) {
      String hint = selection.leftOutUnreliable() ? " (see --include-doubtful)" : "";
      terminal.err().println(run.id() + ": left out " + selection.leftOutText() + hint);
    }
  }
}
