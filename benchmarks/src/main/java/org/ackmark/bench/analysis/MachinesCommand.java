package org.ackmark.bench.analysis;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.OptionValues;
import org.ackmark.bench.command.ResultCommand;
import org.ackmark.bench.input.NearestName;
import org.ackmark.bench.input.TextFile;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Checkout;
import org.ackmark.results.judge.machines.Machines;
import org.ackmark.results.judge.machines.MachinesReader;
import org.ackmark.results.judge.machines.Price;
import org.ackmark.results.show.export.MachinesExport;
import org.ackmark.results.show.report.MachinesPage;
import org.ackmark.results.show.table.DiskLegend;
import org.ackmark.results.show.table.MachinesTable;
import org.ackmark.results.store.DurableFile;
import org.ackmark.results.text.Markdown;
import org.ackmark.results.text.TableStyle;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code ackmark machines} command, which ranks the disks of several machines by their
 * benchmark results.
 */
@Command(
    name = "machines",
    description = "Rank the disks of many machines in one table, from one run per machine.",
    exitCodeList = {
      "0:shown",
      "2:invalid option or file; if a run can't be read, the others are shown",
      "3:inconclusive: the results of a disk are not reliable"
    },
    footer = {
      "",
      "Example: ackmark machines results/runs",
      "         ackmark machines db1=db1.tar.gz db2=db2.zip --prices prices.txt",
      "         ackmark machines db1/ db2/ db3/ --out disks.html",
      "",
      "Measure each machine with the same profile, such as ackmark run quick. Disks that were"
          + " measured in different ways are listed separately, and are not ranked against each"
          + " other. If one HOST's disk was measured several times, only its newest run is shown.",
      "",
      "The price file has one line per host, in any currency:",
      "  db1: 40 € a month",
      "  db2: 65.50 € a month"
    })
final class MachinesCommand extends ResultCommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "[HOST=]RUN",
      description =
          "A run directory, a directory of runs, or an archive of either (.tar, .tar.gz or .zip)."
              + " The prefix HOST= sets the machine's name in the table.")
  private List<Path> runs;

  @Option(
      names = "--prices",
      description = "Read each host's price from this file, and show commits/s per unit of price.")
  private Path prices;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description =
          "Format to write: text, html, csv, json or markdown (default: from the file extension of"
              + " --out, else text).")
  private String to;

  @Option(names = "--out", description = "Write the table to this file (default: standard output).")
  private Path out;

  private enum Format {
    TEXT("txt", (machines, style) -> MachinesTable.document(machines).render(style)),
    HTML("html", (machines, _) -> MachinesPage.render(machines, Checkout.versionAndCommit())),
    CSV("csv", (machines, _) -> MachinesExport.csv(machines)),
    JSON("json", (machines, _) -> MachinesExport.json(machines)),
    MARKDOWN("md", (machines, _) -> Markdown.render(MachinesTable.document(machines)));

    private final String ending;

    @SuppressWarnings("ImmutableEnumChecker") // functions without state
    private final BiFunction<Machines, TableStyle, String> writer;

    Format(String ending, BiFunction<Machines, TableStyle, String> writer) {
      this.ending = ending;
      this.writer = writer;
    }
  }

  @Override
  protected ExitCode run() {
    Format format = format();
    Map<String, Price> known =
        prices == null ? Map.of() : Price.parse(prices, TextFile.read(prices, "file of prices"));
    MachinesReader reader = new MachinesReader();
    runs.forEach(run -> add(run, reader));
    reader.leftOut().forEach(terminal::error);
    reader.notes().forEach(terminal::note);
    Machines machines = Machines.of(reader.disks(), reader.pricesOfHosts(known));
    if (!machines.groups().isEmpty()) {
      warnOfUnknownHosts(known, machines, reader);
      if (json
          || format == Format.CSV
          || format == Format.JSON) { // the other formats include this warning
        DiskLegend.differentUnits(machines)
            .ifPresent(
                units -> terminal.note("do not compare prices in different units: " + units));
      }
      write(machines, format);
    }
    if (!reader.leftOut().isEmpty()) {
      return ExitCode.USAGE;
    }
    return machines.inconclusive() ? ExitCode.INCONCLUSIVE : ExitCode.OK;
  }

  private Format format() {
    if (json && to != null && out == null) {
      throw new UsageException(
          "--json and --format both write to standard output; use only one of them");
    }
    List<Format> formats = List.of(Format.values());
    return to != null
        ? OptionValues.oneOf("--format", to, formats, each -> each.name().toLowerCase(Locale.ROOT))
        : formats.stream()
            .filter(each -> String.valueOf(out).endsWith("." + each.ending))
            .findFirst()
            .orElse(Format.TEXT);
  }

  /** An existing path is taken literally, even if it contains special characters. */
  private static void add(Path run, MachinesReader reader) {
    String text = run.toString();
    int sign = text.indexOf('=');
    if (sign < 1 || sign == text.length() - 1 || Files.exists(run)) {
      reader.add(null, run);
    } else {
      reader.add(text.substring(0, sign), Path.of(text.substring(sign + 1)));
    }
  }

  private void warnOfUnknownHosts(
      Map<String, Price> known, Machines machines, MachinesReader reader) {
    List<String> hosts =
        machines.disks().stream().map(disk -> disk.disk().host()).distinct().toList();
    known.keySet().stream()
        .filter(host -> !hosts.contains(host) && !reader.foundHost(host))
        .forEach(host ->
            terminal.note(
                "%s has a price for '%s', but no run comes from that host; %s"
                    .formatted(prices, host, NearestName.hint(host, hosts))));
  }

  private void write(Machines machines, Format format) {
    if (json) {
      print(MachinesExport.json(machines));
    }
    if (out != null) {
      String text = format.writer.apply(machines, TableStyle.plain());
      DurableFile.replace(out, text);
      terminal.err().println("Written: " + out);
    } else if (!json) {
      print(format.writer.apply(machines, terminal.style()));
    }
  }
}
