package org.ackmark.bench.floor;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.command.DirectoryOption;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.OptionValues;
import org.ackmark.bench.command.ReplicationOptions;
import org.ackmark.bench.command.ResultCommand;
import org.ackmark.bench.command.TunedOption;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.SyncPath;
import org.ackmark.bench.machine.doctor.WorkDirectory;
import org.ackmark.bench.machine.probe.Probe;
import org.ackmark.bench.machine.probe.ProbePlan;
import org.ackmark.bench.machine.probe.ProbeResult;
import org.ackmark.bench.machine.probe.Setting;
import org.ackmark.bench.replicas.NicProbe;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.store.json.Redactor;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Implements {@code ackmark probe}, which measures the disk's raw write-and-sync latency and the
 * network round-trip time.
 */
@Command(
    name = "probe",
    description =
        "Measure the disk's write-and-sync latency for each I/O method, and the network round-trip"
            + " time. Takes about 25 s.",
    modelTransformer = PairedOptions.OnlyLocalReplicas.class,
    exitCodeList = {"0:measured", "3:with --verify, fio did not confirm the results"},
    footer = {
      "",
      "Example: ackmark probe --dir /mnt/disk/ackmark-data --verify",
      "         ackmark probe --variant group --writers 64",
      "         ackmark probe --variant group --processes 3"
    })
public final class ProbeCommand extends ResultCommand {
  private static final long FIO_SLICE_MS = 500;
  private static final long MIN_NS = 1_000_000_000;
  private static final long NETWORK_WINDOW_NS = 200_000_000; // of each of nine points
  private static final long NETWORK_NS = 4_000_000_000L; // with the start of a node and a warm-up

  @Mixin private DirectoryOption directory;

  @Mixin private PairedOptions paired;
  @Mixin private ReplicationOptions replicas;

  @Option(
      names = "--time",
      paramLabel = "TIME",
      description = "Total duration of the disk probe, such as 5s.")
  private String time;

  @Option(names = "--no-network", description = "Do not probe the network; saves about 4 s.")
  private boolean noNetwork;

  @Option(names = "--verify", description = "Compare the results with fio, if fio is installed.")
  private boolean verify;

  @Option(
      names = "--dry-run",
      description = "Only show what would be measured, how long it takes and how much it writes.")
  private boolean dryRun;

  /** The load is null unless a log is compared with the disk. */
  private record Plan(ProbePlan disk, PairedLoad load, ProbeEstimate estimate) {}

  private Plan plan() {
    ProbePlan disk =
        time == null
            ? ProbePlan.standard()
            : OptionValues.read("--time", time, ProbeCommand::planOf);
    PairedLoad load =
        paired.asked(typed())
            ? paired.load(replicas.changes(new TunedOption(), /* majorities= */ true))
            : null;
    if (verify) {
      typed().ignore("--verify replaces the usual probes", "--time", "--no-network");
    }
    return new Plan(disk, load, load == null ? estimate(disk) : paired.estimate(load));
  }

  @Override
  protected ExitCode run() throws IOException, InterruptedException {
    Plan plan = plan();
    if (dryRun) {
      ProbeEstimate estimate = plan.estimate;
      print(json ? JsonText.pretty(estimate) : estimate.text());
      WorkDirectory.check(directory.path(), estimate.neededBytes());
      return ExitCode.OK;
    }
    return directory.measure(
        "a probe stores no results", terminal, work -> measure(work, plan.disk, plan.load));
  }

  private ProbeEstimate estimate(ProbePlan plan) {
    if (verify) {
      return FioCheck.estimate(FIO_SLICE_MS);
    }
    return new ProbeEstimate(
        Quantities.count(plan.settings().size(), "kind")
            + " of write"
            + (noNetwork ? "" : ", and the network"),
        plan.durationNs() + (noNetwork ? 0 : NETWORK_NS),
        plan.writtenBytes(),
        null,
        plan.occupiedBytes());
  }

  private ExitCode measure(WorkDirectory work, ProbePlan plan, PairedLoad load)
      throws IOException, InterruptedException {
    if (load != null) {
      paired.run(load, work, terminal, json);
      return ExitCode.OK;
    }
    Path folder = work.folder("probe");
    if (verify) {
      return verify(FioCheck.run(folder, FIO_SLICE_MS, FioCheck.PAIRS));
    }
    probe(folder, plan);
    return ExitCode.OK;
  }

  private static ProbePlan planOf(String time) {
    long ns = Quantity.ns(time);
    if (ns < MIN_NS) {
      throw new IllegalArgumentException(
          "must be at least 1s, so that every I/O method and write size can be measured");
    }
    return ProbePlan.standard().lasting(ns);
  }

  private ExitCode verify(FioReport report) {
    print(json ? JsonText.pretty(report, Redactor.standard()) : report.text());
    return ExitCode.of(report.judged(), ExitCode.INCONCLUSIVE);
  }

  private void probe(Path folder, ProbePlan plan) throws IOException, InterruptedException {
    MeasuredDirectory measured = MeasuredDirectory.of(folder);
    ProbeResult result = new Probe(measured, plan).run(this::progress);
    List<ProbePoint> network = noNetwork ? List.of() : network(folder);
    terminal.overwrite("");
    if (json) {
      List<ProbePoint> all = Stream.concat(result.points().stream(), network.stream()).toList();
      print(JsonText.pretty(all, Redactor.standard()));
    } else {
      print(ProbeText.render(measured, SyncPath.of(folder), result, terminal.style()));
      if (!network.isEmpty()) {
        print(NicText.render("loopback", network, terminal.style()));
      }
    }
  }

  private List<ProbePoint> network(Path folder) throws IOException, InterruptedException {
    terminal.overwrite("probing the network");
    return NicProbe.overLoopback(folder, NETWORK_WINDOW_NS);
  }

  private void progress(Setting setting, int done, int total) {
    String write = setting.method().label() + " " + Quantities.size(setting.sizeBytes());
    terminal.overwrite("probing " + done + "/" + total + " " + write);
  }
}
