package org.ackmark.bench.floor;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.command.OptionValues;
import org.ackmark.bench.command.Terminal;
import org.ackmark.bench.command.TypedOptions;
import org.ackmark.bench.engine.DiskSpeed;
import org.ackmark.bench.engine.Pace;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.doctor.WorkDirectory;
import org.ackmark.bench.machine.probe.DirectTrial;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.LoadSubjects;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.PosixDisk;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/**
 * The options of {@code ackmark probe --variant}, which compares a log variant with raw writes and
 * syncs on the same disk.
 */
final class PairedOptions {
  private static final long SLICE_NS = 300_000_000;
  private static final int MIN_PAIRS = 4; // fewer pairs give no useful quartiles
  private static final int MAX_COUNT = 10_000; // of writers, and of pairs
  private static final long MAX_GROUP_BYTES = 16L << 20;
  private static final String[] OF_REPLICAS = {"--quorum", "--level", "--processes"};

  @Option(
      names = "--variant",
      description =
          "Compare this log variant with raw writes and syncs (the floor). The two are measured"
              + " alternately.")
  private Variant variant;

  @Option(
      names = "--writers",
      defaultValue = "1",
      description = "With --variant: number of concurrent commits (default: ${DEFAULT-VALUE}).")
  private int writers;

  @Option(
      names = "--threads",
      paramLabel = "KIND",
      defaultValue = "callbacks",
      description =
          "With --variant: threading model of the writers: platform (OS threads), virtual (virtual"
              + " threads), callbacks or event-loop (default: ${DEFAULT-VALUE}).")
  private ThreadKind threads;

  @Option(
      names = "--pairs",
      defaultValue = "20",
      description =
          "With --variant: number of times to alternate between the log and raw writes, at least 4"
              + " (default: ${DEFAULT-VALUE}).")
  private int pairs;

  @Option(
      names = "--record-bytes",
      paramLabel = "SIZE",
      defaultValue = "1KiB",
      description = "With --variant: size of a record (default: ${DEFAULT-VALUE}).")
  private String record;

  @Option(
      names = "--replication",
      description =
          "With --variant: --quorum, --level and --processes in one word, such as"
              + " log-3-2-2-synced-processes.")
  private String replication;

  /** Leaves only those options of replicas for which raw writes can be measured. */
  static final class OnlyLocalReplicas implements IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec command) {
      command.mixins().get("replicas").options().stream()
          .map(OptionSpec::longestName)
          .filter(name -> !List.of(OF_REPLICAS).contains(name))
          .forEach(name -> command.remove(command.findOption(name)));
      return command;
    }
  }

  /** Returns whether a variant was named. Fails if not, and an option was given that needs one. */
  boolean asked(TypedOptions typed) {
    if (variant == null) {
      String why = "needs --variant NAME, because it applies only when a log is measured";
      typed.refuse(why, "--writers", "--threads", "--pairs", "--record-bytes", "--replication");
      typed.refuse(why, OF_REPLICAS);
    } else {
      typed.refuse(
          "can't be combined with --variant; remove one of the options", "--time", "--verify");
      if (replication != null) {
        typed.refuse("is part of --replication; give only one of them", OF_REPLICAS);
      }
      typed.ignore("--variant replaces the usual probes", "--no-network");
    }
    return variant != null;
  }

  /** Takes the options of replicas as changes of a profile. */
  PairedLoad load(List<Change> replicas) {
    OptionValues.within("--writers", writers, 1, MAX_COUNT);
    OptionValues.within("--pairs", pairs, MIN_PAIRS, MAX_COUNT);
    long recordBytes = OptionValues.read("--record-bytes", record, Quantity::bytes);
    if (recordBytes < 1 || recordBytes > MAX_GROUP_BYTES / writers) {
      throw new UsageException(
          "--record-bytes is %s, but the product of --record-bytes and --writers must be from 1B to 16MiB,"
                  .formatted(record)
              + " because each raw write holds one record per writer");
    }
    Optional<Replication> floored =
        Optional.ofNullable(replication)
            .map(text -> OptionValues.read("--replication", text, PairedOptions::floored))
            .or(() -> replicatedBy(replicas));
    return new PairedLoad(
        LogSpec.of(WalOptions.of(variant)).on(floored), threads, writers, (int) recordBytes);
  }

  private Optional<Replication> replicatedBy(List<Change> changes) {
    // Without --quorum, --processes implies several majorities, of which the last has them all.
    List<Change> replicas =
        changes.stream()
            .map(it ->
                it.typed().startsWith("--processes")
                    ? Change.of(it.typed(), it.key(), it.texts().getLast())
                    : it)
            .toList();
    List<LogSpec> logs =
        LoadSubjects.named(
            List.of(variant.label()), List.of(), replicas, List.of(), Optional.empty());
    if (logs.size() > 1
        || !logs.getFirst().replication().stream().allMatch(PairedOptions::hasFloor)) {
      throw new UsageException(
          "probe measures one quorum of at least 2 replicas at one level, such as --quorum '2 of"
              + " 3'");
    }
    return logs.getFirst().replication();
  }

  private static boolean hasFloor(Replication on) {
    return on.protocol() == Protocol.LOG
        && on.quorum().n() > 1
        && on.placement() != Placement.ONE_PROCESS
        && on.placement() != Placement.HOSTS;
  }

  private static Replication floored(String label) {
    return Replication.parse(label, Placement.DEFAULT)
        .filter(PairedOptions::hasFloor)
        .orElseThrow(() ->
            new IllegalArgumentException(
                label
                    + ": probe supports only protocol log (Ackmark's own), and needs at least 2"
                    + " replicas on this machine, connected by TCP; for example, use"
                    + " log-3-2-2-synced"));
  }

  ProbeEstimate estimate(PairedLoad load) {

    long timeNs = PairedRun.durationNs(load, pairs, SLICE_NS);
    double loadedNs = timeNs / (load.hasParts() ? 2.0 : 1); // the parts have a single writer
    Pace pace = new Pace(load.point(), DiskSpeed.TYPICAL);
    return new ProbeEstimate(
        "%s against raw writes and syncs, in %s pairs of time slices"
            .formatted(load.variant().label(), pairs),
        timeNs,
        null,
        (long) pace.bytes(pace.capacityPerSecond(), loadedNs),
        Sides.occupiedBytes(load));
  }

  void run(PairedLoad load, WorkDirectory work, Terminal terminal, boolean json)
      throws IOException, InterruptedException {
    ProbeEstimate estimate = estimate(load);
    work.requireFree(estimate.neededBytes());
    Path folder = work.folder("against");
    requireDirect(load.variant(), folder);
    long seconds = estimate.timeNs() / 1_000_000_000 + 1;
    terminal
        .err()
        .println(
            "warming up, then measuring the log and raw writes interleaved (--pairs "
                + pairs
                + "): about "
                + seconds
                + " s");
    Pairing pairing;
    try (Sides sides = Sides.open(folder, load, WarmUp.AUTO, PosixDisk::new)) {
      pairing =
          new PairedRun(load, sides)
              .run(
                  pairs,
                  SLICE_NS,
                  done ->
                      terminal.overwrite(done > 0 ? "pair " + done + "/" + pairs : "warming up"));
    }
    terminal.overwrite("");
    String text = PairedText.render(load, pairing, terminal.style());
    terminal.out().print(json ? PairedJson.render(load, pairing) : text);
  }

  private static void requireDirect(Variant variant, Path folder) throws IOException {
    if (variant.fileMethod() == null || !variant.fileMethod().direct()) {
      return;
    }
    Optional<String> refusal = DirectTrial.refusal(folder);
    if (refusal.isPresent()) {
      throw new UsageException(
          "%s needs O_DIRECT, which is not supported here (%s); choose another variant or --dir"
              .formatted(variant.label(), refusal.get()));
    }
  }
}
