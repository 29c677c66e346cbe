package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.SyncCounter;
import org.ackmark.bench.machine.WriteModes;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.process.Tool;
import org.ackmark.bench.trace.pause.CallGate;

/**
 * Times the commits of a crash test driver in a real directory, without a crash. Latency is the
 * time between reading the driver's {@code begin ID} and {@code ack ID} lines. This time includes
 * the driver's own overhead and a few microseconds for the pipe.
 *
 * @param folder the directory for the driver's files, which this class creates and afterwards
 *     deletes
 * @param timeNs how long to run from the first acknowledgement, warm-up included
 * @param prepared files to copy, which saves the slow first step; the driver may then time its
 *     commits itself, and print only the times, and no syncs are counted. Empty for a full trial
 */
record CostTrial(Driver driver, Path folder, long timeNs, Optional<Path> prepared) {
  private static final double WARM_UP_SHARE = 1.0 / 3;

  /** A slow driver gets more time, up to a limit, to acknowledge this many operations. */
  private static final int MIN_OPERATIONS = 4;

  private static final int MAX_EXTENSION = 10;

  /** The syncs of other processes are counted in two pauses, each this many times shorter. */
  private static final int RUN_PER_PAUSE = 10;

  private static final Duration COPY_TIMEOUT = Duration.ofMinutes(10);

  /**
   * What one trial has measured.
   *
   * @param syncsPerCommit the disk's syncs in the whole run for each acknowledgement, as an upper
   *     bound; empty if the disk does not count them
   * @param ownSyncs whether enough remain without plain writes and the syncs of other processes
   */
  record Result(TimedCommits commits, Optional<Double> syncsPerCommit, boolean ownSyncs) {}

  Result run() throws IOException, InterruptedException {
    try {
      return measure();
    } finally {
      DirectoryTrees.delete(folder);
    }
  }

  private Result measure() throws IOException, InterruptedException {
    OperationHistory history = new OperationHistory(prepare());
    Optional<SyncCounter> syncs =
        prepared.isPresent() ? Optional.empty() : SyncCounter.confirmed(folder, KernelFiles.live());
    MeasuredDirectory.of(folder).settle(List.of(folder));
    Optional<SyncCounter.Count> earlier = readAndPause(syncs);
    Optional<SyncCounter.Count> before = syncs.flatMap(SyncCounter::read);
    List<Long> flags = new ArrayList<>();
    Runnable readModes = () -> flags.addAll(writeModes().flags());
    Driver runner = driver;
    if (prepared.isPresent()) {
      history.takeTimes();
      runner = driver.withCommand("export ACKMARK_TIMED=1; " + driver.command());
    }
    RunLength length = new RunLength(MIN_OPERATIONS, timeNs, MAX_EXTENSION * timeNs);
    Instant startedAt = Instant.now();
    try (RunningDriver running = new RunningDriver(runner, folder, history, CallGate.OPEN)) {
      running.await(length, readModes); // a driver that has ended has no descriptors
      running.stop(readModes);
      running.requireSuccess();
    }
    double pausesPerRun = (double) Duration.between(startedAt, Instant.now()).toNanos() / pauseNs();
    TimedCommits commits = history.timed(startedAt, WARM_UP_SHARE);
    Optional<SyncCounter.Count> after = readAndPause(syncs);
    Optional<SyncCounter.Count> later = syncs.flatMap(SyncCounter::read);
    if (earlier.isEmpty() || before.isEmpty() || after.isEmpty() || later.isEmpty()) {
      return new Result(commits, Optional.empty(), false);
    }
    WriteModes modes = new WriteModes(flags);
    SyncCounter.Count all = after.get().since(before.get());
    long others =
        Math.max(
            before.get().since(earlier.get()).of(modes), later.get().since(after.get()).of(modes));
    double covered = (all.of(modes) - others * pausesPerRun) * commits.maxInFlight();
    // Half is enough, because other processes sync faster while the driver rests.
    boolean own = 2 * covered >= history.acknowledged();
    return new Result(commits, Optional.of((double) all.withFua() / history.acknowledged()), own);
  }

  /** Returns the values by key that the new files are known to hold. */
  private Map<String, String> prepare() throws IOException, InterruptedException {
    if (prepared.isEmpty()) {
      return driver.prepare(Files.createDirectories(folder)).held();
    }
    Tool.of(List.of("cp", "-a", prepared.get().toString(), folder.toString()), COPY_TIMEOUT).run();
    return Map.of();
  }

  private Optional<SyncCounter.Count> readAndPause(Optional<SyncCounter> syncs)
      throws InterruptedException {
    Optional<SyncCounter.Count> count = syncs.flatMap(SyncCounter::read);
    Thread.sleep(Duration.ofNanos(count.isPresent() ? pauseNs() : 0));
    return count;
  }

  private long pauseNs() {
    return Math.ceilDiv(timeNs, RUN_PER_PAUSE);
  }

  private WriteModes writeModes() {
    return WriteModes.of(
        ProcessHandle.current().descendants().map(it -> Path.of("/proc/" + it.pid())), folder);
  }
}
