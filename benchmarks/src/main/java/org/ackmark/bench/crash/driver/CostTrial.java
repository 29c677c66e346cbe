package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.SyncCounter;
import org.ackmark.bench.machine.WriteModes;
import org.ackmark.bench.machine.pause.CallGate;
import org.ackmark.bench.process.DirectoryTrees;

/**
 * Times the commits of a crash test driver in a real directory, without a crash. Latency is the
 * time between reading the driver's {@code begin ID} and {@code ack ID} lines. This time includes
 * the driver's own overhead and a few microseconds for the pipe.
 *
 * @param folder the directory for the driver's files, which this class creates and afterwards
 *     deletes
 * @param warmUpShare the first part of the run, from 0 to below 1, that is not measured
 */
record CostTrial(Driver driver, Path folder, RunLength length, double warmUpShare) {
  /** The syncs of other processes are counted in a pause that is this many times shorter. */
  private static final int RUN_PER_PAUSE = 10;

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
    OperationHistory history =
        new OperationHistory(driver.prepare(Files.createDirectories(folder)).held());
    Optional<SyncCounter> syncs = SyncCounter.confirmed(folder, KernelFiles.live());
    MeasuredDirectory.of(folder).settle(List.of(folder));
    Optional<SyncCounter.Count> before = syncs.map(SyncCounter::read);
    AtomicReference<WriteModes> modes = new AtomicReference<>(new WriteModes(List.of()));
    Instant startedAt = Instant.now();
    driver.run(folder, history, length, CallGate.OPEN, () -> modes.set(writeModes()));
    TimedCommits commits = history.timed(startedAt, warmUpShare);
    if (syncs.isEmpty()) {
      return new Result(commits, Optional.empty(), false);
    }
    SyncCounter.Count after = syncs.get().read();
    SyncCounter.Count all = after.since(before.orElseThrow());
    Thread.sleep(Duration.between(startedAt, Instant.now()).dividedBy(RUN_PER_PAUSE));
    long others = RUN_PER_PAUSE * syncs.get().read().since(after).of(modes.get());
    long covered = (all.of(modes.get()) - others) * commits.maxInFlight();
    // Half is enough, because other processes sync faster while the driver rests.
    boolean own = 2 * covered >= history.acknowledged();
    return new Result(commits, Optional.of((double) all.withFua() / history.acknowledged()), own);
  }

  private WriteModes writeModes() {
    return WriteModes.of(
        ProcessHandle.current().descendants().map(it -> Path.of("/proc/" + it.pid())), folder);
  }
}
