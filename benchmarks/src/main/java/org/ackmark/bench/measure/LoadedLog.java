package org.ackmark.bench.measure;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.ackmark.bench.machine.CompilerTime;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.SyncCounter;
import org.ackmark.bench.machine.UsageCounter;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.bench.subject.OpenedLog;
import org.ackmark.results.model.Readings;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.store.LogStore;

/**
 * An open log under test, or its shards, together with the load generators, monitored for hangs by
 * a {@link Watchdog}. Not thread-safe.
 */
final class LoadedLog implements WarmUpRounds.Subject, AutoCloseable {
  private static final long POLL_INTERVAL_NS = 10_000_000;

  /** The kernel updates the time of a running thread at each tick, which may be 10 ms apart. */
  private static final long COMPILER_POLL_NS = 20_000_000;

  private final Targets shards;
  private final Target target; // the first of them
  private final WriterGroup group;
  private final Watchdog watchdog;
  private final AtomicLong commits;
  private final ByteLimit warmUpLimit;
  private final MeasuredDirectory directory;
  private final UsageCounter device;
  private final Optional<SyncCounter> syncs;
  private final long loggedAtStart;
  private final long onDeviceAtStart;
  private ShardLoads load; // null until one is chosen
  private long completedAtStart;
  private CompilerTime polled; // a compiler that has rested since then needs no further wait
  private long polledAtNs;
  private Readings lone = new Readings();

  private LoadedLog(Targets shards, WriterGroup group, Watchdog watchdog, AtomicLong commits)
      throws InterruptedException {
    this.shards = shards;
    this.target = shards.first();
    this.group = group;
    this.watchdog = watchdog;
    this.commits = commits;
    this.warmUpLimit = ByteLimit.of(target.assignment(), target.spec(), true);
    this.directory = MeasuredDirectory.of(Path.of(target.assignment().log().directory()));
    this.device = UsageCounter.of(directory);
    this.syncs =
        target.syncsEachCommit()
            ? SyncCounter.of(directory.path(), KernelFiles.live())
            : Optional.empty();
    this.loggedAtStart = shards.loggedBytes();
    this.onDeviceAtStart = device.deviceBytes().orElse(0);
    pollCompiler();
  }

  /**
   * Opens a log; or a store, and puts a value under each key.
   *
   * @param store whether the opener opens a store, whose values are made beforehand
   * @param commits counts the operations of all loads of this kind in the JVM
   * @param maxRecordBytes the size to which records of mixed sizes are cut
   */
  static LoadedLog open(
      Assignment assignment,
      Trial.Opener opener,
      boolean store,
      Watchdog watchdog,
      AtomicLong commits,
      int maxRecordBytes)
      throws IOException, InterruptedException {
    TrialRules rules = assignment.rules();
    WriterGroup group =
        new WriterGroup(
            assignment.log().recordBytes(), store, rules.scenario(), rules.seed(), maxRecordBytes);
    Targets shards = new Targets();
    try {
      List<MeasuredLog> logs = assignment.log().shards(rules.scenario().shards());
      for (int i = 0; i < logs.size(); i++) {
        watchdog.watch("open");
        Shard shard = new Shard(i, logs.size());
        shards.add(filled(assignment, shard, opener.open(logs.get(i)), group, watchdog));
      }
      return new LoadedLog(shards, group, watchdog, commits);
    } catch (IOException | InterruptedException | RuntimeException e) {
      try (shards) {
        throw e;
      }
    } finally {
      watchdog.rest();
    }
  }

  /** Fills a store. Closes it if that fails. */
  private static Target filled(
      Assignment assignment, Shard shard, OpenedLog opened, WriterGroup group, Watchdog watchdog)
      throws IOException, InterruptedException {
    try {
      if (opened.store() != null) {
        AtomicLong puts = new AtomicLong();
        watchdog.watch("put", puts::get);
        StoreKeys keys = new StoreKeys(shard.share(assignment.keys()));
        TrialRules rules = assignment.rules();
        if ((rules.rehearsed() || rules.cleans()) && opened.store() instanceof LogStore store) {
          keys.fillInBatches(
              store, group.records(), assignment.log().recordBytes(), puts::incrementAndGet);
        } else {
          keys.fill(opened, group.records(), puts::incrementAndGet);
        }
      }
      return new Target(assignment, shard, opened, group);
    } catch (IOException | InterruptedException | RuntimeException e) {
      try (opened) {
        throw e;
      }
    }
  }

  Targets shards() {
    return shards;
  }

  Target target() {
    return target;
  }

  MeasuredDirectory directory() {
    return directory;
  }

  WriterGroup group() {
    return group;
  }

  ShardLoads load() {
    return load;
  }

  /** Returns the disk's counter of syncs; empty if there is none, or commits need no sync. */
  Optional<SyncCounter> syncs() {
    return syncs;
  }

  /** Returns the result of {@link #commitAlone}; empty if there is none. */
  Readings lone() {
    return lone;
  }

  /** Makes a few {@link LoneCommits} if syncs can be counted. The writers must be idle. */
  void commitAlone(ThreadKind threads) throws IOException, InterruptedException {
    if (syncs.isPresent()) {
      SyncCounter disk = syncs.get();
      AtomicLong steps = new AtomicLong();
      watchdog.watch("commit", steps::get);
      Path self = Path.of("/proc/self");
      Supplier<SyncCounter.Count> count = () -> disk.progress().orElse(new SyncCounter.Count(0, 0));
      Readings found =
          new LoneCommits(target, threads.blocks(), count, disk.isWriteThrough(), self)
              .measure(group.records(), steps::incrementAndGet);
      lone = disk.read().isPresent() ? found : new Readings(); // a disk may have been detached
      watchdog.rest();
    }
  }

  /** Replaces the load and its writers, which must be idle. */
  void use(Load.Kind kind, boolean smallGroups) {
    if (load != null) {
      load.close();
    }
    group.clear();
    load =
        new ShardLoads(
            shards.all().stream().map(it -> kind.on(it, group, smallGroups)).toList(), group);
  }

  /** Opens the gate, and starts a load on this log. */
  void start(Load writers, long durationNs) throws IOException {
    group.throwIfFailed();
    completedAtStart = group.completed();
    // Writers that have reached the byte limit rest until the window ends.
    long endNs = nowNs() + durationNs;
    watchdog.watch("commit", () -> group.isOpen() || nowNs() > endNs ? group.completed() : nowNs());
    group.setOpen(true);
    writers.start(durationNs);
  }

  /** Closes the gate, and blocks until the writers are idle. Returns {@link Target#awaitSynced}. */
  OptionalLong stop(Load writers) throws IOException, InterruptedException {
    group.setOpen(false);
    watchdog.watch("commit", group::completed);
    writers.drain();
    group.throwIfFailed();
    commits.addAndGet(group.completed() - completedAtStart);
    completedAtStart = group.completed();
    watchdog.watch("sync", () -> device.deviceBytes().orElse(0) >> 20);
    OptionalLong syncedAtNs = shards.awaitSynced();
    watchdog.rest();
    return syncedAtNs;
  }

  /** Blocks for this long, or until the gate is closed or the condition holds. */
  void await(long ns, BooleanSupplier done) throws InterruptedException {
    long endNs = nowNs() + ns;
    while (nowNs() < endNs && group.isOpen() && !done.getAsBoolean()) {
      sleep(Math.min(POLL_INTERVAL_NS, endNs - nowNs()));
    }
  }

  @Override
  public void run(long ns, double byteShare) throws IOException, InterruptedException {
    long maxBytes = warmUpLimit.times(byteShare).loggedBytes();
    start(load, ns);
    await(ns, () -> shards.loggedBytes() - loggedAtStart >= maxBytes);
    stop(load);
    group.writers().getFirst().recorder().take(); // as a window does each second
  }

  @Override
  public boolean hasWritten(double byteShare) {
    return warmUpLimit
        .times(byteShare)
        .isReached(
            shards.loggedBytes() - loggedAtStart,
            () -> device.deviceBytes().orElse(0) - onDeviceAtStart);
  }

  @Override
  public long commits() {
    return commits.get();
  }

  @Override
  public CompilerTime compilerTime() throws InterruptedException {
    return target.compilerTime().orElseGet(CompilerTime::ofThisJvm);
  }

  @Override
  public void awaitCompiler(long deadlineNs) throws InterruptedException {
    while (nowNs() < deadlineNs) {
      sleep(polledAtNs + COMPILER_POLL_NS - nowNs());
      CompilerTime before = polled;
      pollCompiler();
      CompilerTime used = polled.since(before);
      if (used.runningNs() + used.waitingNs() <= COMPILER_POLL_NS / 4) {
        return;
      }
    }
  }

  private void pollCompiler() throws InterruptedException {
    polled = compilerTime();
    polledAtNs = nowNs();
  }

  @Override
  public long nowNs() {
    return System.nanoTime();
  }

  @Override
  public void sleep(long ns) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(ns);
  }

  @Override
  public void close() throws IOException {
    group.setOpen(false);
    watchdog.watch("close");
    try (shards;
        Load _ = load) {
      // closes both, even if one fails
    } finally {
      watchdog.rest();
    }
  }
}
