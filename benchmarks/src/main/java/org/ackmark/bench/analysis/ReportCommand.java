package org.ackmark.bench.analysis;

import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.command.AckmarkCommand;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.session.KnownLosses;
import org.ackmark.results.report.Report;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code ackmark report} command, which writes an HTML report from saved results. */
@Command(
    name = "report",
    description = "Show one run, or two side by side, in one self-contained HTML file.",
    exitCodeList = {"0:written"},
    footer = {
      "",
      "Example: ackmark report results/runs/2026-01-31T120000Z-quick",
      "         ackmark report before after --out comparison.html",
      "",
      "Without --out the file is report.html in the directory of the run; for two runs it is"
          + " comparison.html in the directory of the first run."
    })
final class ReportCommand extends AckmarkCommand {

  @Parameters(arity = "1..*", paramLabel = "RUN", description = "One or two run directories.")
  private List<Path> runs;

  @Option(names = "--out", description = "Write the HTML report to this file.")
  private Path out;

  @Override
  protected ExitCode run() {
    if (runs.size() > 2) {
      throw new UsageException(
          "a report shows one run, or two side by side, not %s".formatted(runs.size()));
    }
    Path file = out != null ? out : runs.getFirst().resolve(name());
    runs.forEach(run -> KnownLosses.stored().renew(run, terminal.err()));
    Report.write(runs, file);
    terminal.out().println("Report: " + file);
    return ExitCode.OK;
  }

  /** A report of two runs must not replace the report of the first. */
  private String name() {
    return runs.size() == 1 ? Report.FILE : Report.FILE_OF_TWO;
  }
}
