package org.ackmark.bench.systems;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.ackmark.bench.crash.driver.CostBlocks;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.driver.TimedCommits;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.doctor.WorkDirectory;
import org.ackmark.bench.process.Checkout;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.summary.Throughput;
import org.ackmark.results.judge.systems.SettingCost;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.PooledTails;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Quartiles;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.stats.PairedRatio;

/**
 * Compares the commit throughput of a storage system's settings, with one client. An external
 * program, such as PostgreSQL, is measured by running its driver script, with the settings taking
 * turns. For a Java log library, the figures are taken from the saved results of {@code ackmark
 * run}, which interleaves its logs too.
 *
 * @param work the directory whose disk is measured
 * @param folder a temporary directory for the system's files, which this class creates and deletes
 * @param fileSystem the file system of that disk
 * @param progress is told of each measurement before it begins
 * @param skipped is told of each setting that can't be measured, and why
 */
record CostRuns(
    WorkDirectory work,
    Path folder,
    String fileSystem,
    Consumer<String> progress,
    BiConsumer<ListedSetting, String> skipped) {
  static final int BLOCKS = 5;
  static final long BLOCK_NS = 1_000_000_000;

  private static final int RECORD_BYTES = 1 << 10; // the size of the drivers' values
  private static final String NOW = "";

  /**
   * One setting's figures.
   *
   * @param run the run whose blocks these are; only blocks of one run can be paired
   */
  private record Measured(
      String run,
      Map<Integer, Double> ratesByBlock,
      int writers,
      double perSecond,
      Latency latency,
      String repeat,
      String workload) {}

  /**
   * Returns the costs of one system's settings, and blocks while their drivers run.
   *
   * @param versions the version of the installed system, for each setting
   */
  List<SettingCost> measure(List<ListedSetting> settings, Map<ListedSetting, String> versions)
      throws IOException, InterruptedException {
    Map<ListedSetting, Measured> measured = new HashMap<>();
    List<ListedSetting> drivers =
        settings.stream().filter(it -> it.kind() == ListedSetting.Kind.EXEC).toList();
    try {
      CostBlocks.inTurns(drivers, BLOCKS, (each, block, _) -> timed(each, block, drivers))
          .forEach((each, blocks) -> measured.put(each, ofDriver(each, blocks)));
    } finally {
      DirectoryTrees.delete(folder);
    }
    for (ListedSetting each : settings) {
      if (each.kind() != ListedSetting.Kind.EXEC) {
        ofLog(each).ifPresent(it -> measured.put(each, it));
      }
    }
    List<ListedSetting> done = settings.stream().filter(measured::containsKey).toList();
    return done.stream()
        .map(each ->
            cost(each, versions.get(each), measured.get(each), comparison(each, done, measured)))
        .toList();
  }

  /** Compares with the default, or else with the first setting of the same run. */
  private static SettingCost.Comparison comparison(
      ListedSetting setting, List<ListedSetting> all, Map<ListedSetting, Measured> measured) {
    Measured own = measured.get(setting);
    List<ListedSetting> paired =
        all.stream().filter(it -> measured.get(it).run.equals(own.run)).toList();
    ListedSetting base =
        paired.stream().filter(ListedSetting::usual).findFirst().orElse(paired.getFirst());
    Optional<PairedRatio> ratio = PairedRatio.of(own.ratesByBlock, measured.get(base).ratesByBlock);
    return paired.size() == 1 || ratio.isEmpty()
        ? null
        : new SettingCost.Comparison(
            base.setting(), base.usual(), setting.equals(base) ? null : ratio.get());
  }

  private Optional<TimedCommits> timed(ListedSetting setting, int block, List<ListedSetting> all)
      throws IOException, InterruptedException {
    progress.accept("block %s of %s: %s".formatted(block + 1, BLOCKS, setting.title()));
    Path prepared = folder.resolve("prepared-" + all.indexOf(setting));
    try {
      Driver driver = setting.driver();
      if (block == 0) {
        driver.prepare(Files.createDirectories(prepared));
      }
      TimedCommits commits = driver.measureCost(prepared, folder.resolve("timed"), BLOCK_NS);
      if (!Double.isNaN(commits.perSecond())) {
        return Optional.of(commits);
      }
      skipped.accept(setting, "the driver acknowledged too few operations to measure throughput");
    } catch (UsageException e) {
      skipped.accept(setting, e.getMessage());
    }
    return Optional.empty();
  }

  private Measured ofDriver(ListedSetting setting, List<TimedCommits> blocks) {
    TimedCommits all = TimedCommits.sum(blocks);
    Map<Integer, Double> rates = new HashMap<>();
    blocks.forEach(block -> rates.put(rates.size(), block.perSecond()));
    return new Measured(
        NOW,
        rates,
        all.maxInFlight(),
        Quartiles.medianOf(blocks, TimedCommits::perSecond),
        all.latencies().latency(),
        setting.repeat(CrashClass.POWER, fileSystem) + " --cost",
        setting.workload());
  }

  private Optional<Measured> ofLog(ListedSetting setting) {
    String log = setting.command();
    String command =
        setting.kind() == ListedSetting.Kind.LOG
            ? "ackmark run --variant group --log " + log
            : "ackmark run -p variants=" + log;
    String commit = commit(Checkout.git());
    Optional<Measured> newest =
        new LocalRuns(Checkout.runs(), work.path())
            .stored()
            .filter(
                run -> commit(run.run().git()).equals(commit)) // other commits have other adapters
            .flatMap(run ->
                oneClient(run.observations(), log).stream()
                    .map(one ->
                        new Measured(
                            run.run().id(),
                            Throughput.byBlock(one.observations()),
                            1,
                            one.perSecond(),
                            one.summary().latency(),
                            command,
                            "a record of 1 KiB, " + caller(one.point().threadKind()))))
            .findFirst();
    if (newest.isEmpty()) {
      skipped.accept(
          setting,
          "this Ackmark version has no undisturbed measurement of the log with one writer and"
              + " 1 KiB records; run "
              + command);
    }
    return newest;
  }

  private static String commit(Run.Git git) {
    return git == null ? "" : git.commit();
  }

  /** Returns the point that is most like the client of a driver; empty if there is none. */
  static Optional<Tradeoff> oneClient(List<Observation> observations, String log) {
    List<Observation> alike =
        observations.stream()
            .filter(each -> each.point().variant().equals(log))
            .filter(
                each -> each.point().benchmark().equals("commit") && each.point().writers() == 1)
            .filter(each -> each.point().recordBytes() == RECORD_BYTES)
            .filter(each -> each.point().params().equals(Parameters.none()))
            .toList();
    return Tradeoffs.allRows(Tradeoffs.of(alike, LossEvidence.NONE, PooledTails.NONE)).stream()
        .filter(Tradeoff::hasReliableRate)
        .min(Comparator.comparing(each -> each.point().threadKind()));
  }

  private static String caller(ThreadKind kind) {
    return switch (kind) {
      case PLATFORM -> "from a thread of the same process, which blocks";
      case VIRTUAL -> "from a virtual thread of the same process, which blocks";
      case CALLBACKS -> "from the callback of the one before";
      case EVENT_LOOP -> "from a thread of the same process that is handed the acknowledgement";
    };
  }

  private SettingCost cost(
      ListedSetting setting, String version, Measured measured, SettingCost.Comparison comparison) {
    return new SettingCost(
        setting.system(),
        setting.setting(),
        fileSystem,
        version,
        measured.repeat,
        Instant.now(),
        measured.writers,
        measured.perSecond,
        measured.latency,
        setting.setup(),
        measured.workload,
        setting.documented(),
        comparison,
        null);
  }
}
