package org.ackmark.bench.quorum;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.ackmark.bench.command.DirectoryOption;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.OptionValues;
import org.ackmark.bench.command.PlacementOptions;
import org.ackmark.bench.command.ResultCommand;
import org.ackmark.bench.command.Within;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.doctor.WorkDirectory;
import org.ackmark.bench.replicas.ReplicaHosts;
import org.ackmark.bench.replicas.spec.Fault;
import org.ackmark.bench.replicas.spec.Link;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.quorum.Quorum;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.io.PosixDisk;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "stale",
    description = {
      "Measure how often reads miss an acknowledged write.",
      "A client writes to a replicated register, waits for a given time after the acknowledgement,"
          + " and then reads the register. The table shows the predicted and measured share of"
          + " stale reads. If R + W > N, no read may miss the write."
    },
    exitCodeList = {
      "0:measured",
      "5:a replica did not answer, or the command failed",
      "6:a read missed a write although R + W > N"
    },
    footer = {
      "",
      "Example: ackmark quorum stale",
      "         ackmark quorum stale --quorum 5/1/2 --processes 5 --after 0us,1ms,5ms",
      "         ackmark quorum stale --lag 2ms --json",
      "         ackmark quorum stale --hosts hosts.yaml",
      "",
      "The client is not a replica. Registers use last writer wins with a single writer, and no"
          + " read repair. \"Predicted\" is computed from the replica timings measured at the next"
          + " shorter and longer --after delays. \"Independent\" is the probabilistically bounded"
          + " staleness (PBS) model, which assumes independent message delays. Both predictions use"
          + " each replica's own clock to determine when a value became readable."
    })
final class StaleCommand extends ResultCommand {
  private static final int DEFAULT_REPLICAS = 3;

  private static final int MAX_READS = 1_000_000;

  @Mixin private DirectoryOption directory;
  @Mixin private PlacementOptions places = new PlacementOptions(0);

  @Option(
      names = "--quorum",
      paramLabel = "N/R/W",
      description =
          "Number of replicas, read quorum and write quorum, or '2 of 3' (default: N/1/1). By"
              + " default, N is 3 unless --processes, --namespaces, --ssh or --hosts sets it.")
  private String quorum;

  @Option(
      names = "--level",
      paramLabel = "LEVEL",
      defaultValue = "synced",
      description =
          "Level at which a replica acknowledges a write and makes it visible to reads: received,"
              + " written or synced (default: ${DEFAULT-VALUE}).")
  private Level level;

  @Option(
      names = "--variant",
      defaultValue = "group",
      description = "Log variant that each replica uses (default: ${DEFAULT-VALUE}).")
  private Variant variant;

  @Option(
      names = "--lag",
      defaultValue = "0us",
      description =
          "Emulate a lagging replica by delaying its writes by this time. Reads are not delayed.")
  @Within(min = "0ns", max = "1s")
  private long lag;

  @Option(
      names = "--after",
      split = ",",
      defaultValue = "0us,100us,300us,1ms,3ms,10ms",
      description =
          "Begin reads this long after the acknowledgement; repeatable (default:"
              + " ${DEFAULT-VALUE}).")
  @Within(min = "0ns", max = "1s")
  private List<Long> afters = new ArrayList<>();

  @Option(
      names = "--samples",
      defaultValue = "500",
      description = "Number of reads for each --after delay (default: ${DEFAULT-VALUE}).")
  private int reads;

  @Option(
      names = "--record-bytes",
      defaultValue = "1KiB",
      description = "Size of each value that is written (default: ${DEFAULT-VALUE}).")
  @Within(min = "8B", max = "1MiB")
  private long recordBytes;

  @Option(
      names = "--seed",
      description =
          "Random seed for ordering the writes and for predicting the share of stale reads.")
  private Long seed;

  @Override
  protected ExitCode run() throws IOException, InterruptedException {
    long chosen = seed == null ? SessionOptions.newSeed() : seed;
    StaleReport.Setting setting = new StaleReport.Setting(replication(), variant(), lag, chosen);
    OptionValues.within("--samples", reads, 1, MAX_READS);
    return directory.measure(
        "this command stores no results", terminal, work -> show(measure(setting, work)));
  }

  private StaleReport measure(StaleReport.Setting setting, WorkDirectory work)
      throws IOException, InterruptedException {
    try (var _ = places.source().start(terminal.err());
        ReplicaHosts hosts = ReplicaHosts.of(places.hosts(), null)) {
      terminal.err().print(hosts.text());
      List<Long> aftersNs = afters.stream().distinct().sorted().toList();
      Path folder = work.folder("stale");
      try (StaleRegisters registers =
          new StaleRegisters(setting, folder, PosixDisk::new, places.hosts().orElse(null))) {
        return registers.measure(aftersNs, reads, (int) recordBytes);
      }
    }
  }

  private ExitCode show(StaleReport report) {
    print(json ? JsonText.pretty(report.tree()) : report.text(terminal.style()));
    return ExitCode.of(report.judged(), ExitCode.DATA_LOST);
  }

  private Replication replication() {
    int replicas = places.replicas().orElse(DEFAULT_REPLICAS);
    String numbers = quorum == null ? replicas + "/1/1" : quorum;
    Quorum asked = OptionValues.read("--quorum", numbers, Replication.Numbers::parse).at(level);
    return places.placed(
        new Replication(
            Protocol.LWW, asked, places.placement(), Link.PLAIN, Fault.NONE, null, null),
        (quorum == null ? "the quorum " : "--quorum ") + numbers);
  }

  private Variant variant() {
    if (level != Level.RECEIVED && variant.fileMethod() == null) {
      throw new UsageException(
          "variant '%s' has no files, so it can't acknowledge at level '%s'"
              .formatted(variant.label(), level.name().toLowerCase(Locale.ROOT)));
    }
    return variant;
  }
}
