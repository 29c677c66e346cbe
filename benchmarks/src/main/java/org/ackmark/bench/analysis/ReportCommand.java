package org.ackmark.bench.analysis;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.command.AckmarkCommand;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Checkout;
import org.ackmark.bench.session.KnownLosses;
import org.ackmark.results.model.Labelled;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.show.export.Format;
import org.ackmark.results.show.report.Report;
import org.ackmark.results.store.StoredRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code ackmark report} command, which shows saved results. */
@Command(
    name = "report",
    description = "Show one run, or two side by side, in one HTML file or as text.",
    exitCodeList = {"0:written"},
    footer = {
      "",
      "Example: ackmark report results/runs/2026-01-31T120000Z-quick",
      "         ackmark report --format text",
      "         ackmark report before after --out comparison.html",
      "",
      "Without --out the page is report.html in the directory of the run; for two runs it is"
          + " comparison.html in the directory of the first run."
    })
final class ReportCommand extends AckmarkCommand {

  @Parameters(
      arity = "0..*",
      paramLabel = "RUN",
      description = "One or two run directories (default: the latest in results/runs).")
  private List<Path> runs = new ArrayList<>();

  private enum Form implements Labelled {
    HTML,
    TEXT,
    MARKDOWN,
    CSV
  }

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description = "Write html (the default), or print text, markdown or csv.")
  private Form form = Form.HTML;

  @Option(names = "--out", description = "Write the report to this file.")
  private Path out;

  @Override
  protected ExitCode run() {
    if (runs.size() > 2) {
      throw new UsageException(
          "a report shows one run, or two side by side, not %s".formatted(runs.size()));
    }
    if (runs.isEmpty()) {
      runs = List.of(LatestRun.in(Checkout.runs(), terminal));
    }
    if (form == Form.HTML && runs.stream().anyMatch(StoredRun::isJmh)) {
      throw new UsageException(
          "results of JMH have no HTML report; add --format text, or use ackmark compare");
    }
    if (form != Form.HTML) {
      return new ExportTarget(runs, Format.valueOf(form.name()), out, terminal).print(verbose);
    }
    // A report of two runs must not replace the report of the first.
    String name = runs.size() == 1 ? Report.FILE : Report.FILE_OF_TWO;
    Path file = out != null ? out : runs.getFirst().resolve(name);
    runs.forEach(run -> KnownLosses.stored().renew(run, terminal.err()));
    List<ResultsException> damage = Report.write(runs, file);
    terminal.out().println("Report: " + file);
    return terminal.damaged(damage);
  }
}
