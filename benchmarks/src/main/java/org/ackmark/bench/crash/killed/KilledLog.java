package org.ackmark.bench.crash.killed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.crash.lab.AcknowledgedRecords;
import org.ackmark.bench.crash.lab.BenchmarkLoad;
import org.ackmark.bench.crash.lab.Commit;
import org.ackmark.bench.crash.lab.CoverageCounter;
import org.ackmark.bench.crash.lab.Failures;
import org.ackmark.bench.crash.lab.HangTimer;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.bench.crash.lab.SavedState;
import org.ackmark.bench.crash.lab.SavedState.Contents;
import org.ackmark.bench.crash.lab.SmallLog;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.lab.TooSlowException;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.model.ThreadKind;

/**
 * Tracks which records a log has written, acknowledged and recovered while a crash test repeatedly
 * kills the log's process. This class runs in the parent process. The test calls {@link #nextTask}
 * for each new child process (called an incarnation), and {@link #killed} after killing that
 * process.
 */
final class KilledLog implements VictimListener {
  /**
   * The number of incarnations in one directory. Then a new log begins, because its first steps
   * must be tested too.
   */
  private static final int MAX_INCARNATIONS = 16;

  private static final int VALUE_BYTES = 100;
  private static final int OUTSTANDING = 8;
  private static final int BARE_IN = 4; // of Ackmark's logs; the others have a store
  private static final int BARE_BYTES = 1 << 10;
  private static final int SLOW_RECORDS = 1000; // about 3 s
  private static final int BARE_WRITERS = 64;

  /**
   * So often a log is killed at rest. Under load, the next append would push out a record that it
   * holds back.
   */
  private static final int RESTING_IN = 3;

  private static final long BARE_PACE_NS = 200_000;

  // Each kill copies all files, so the records of an incarnation and the size of a log are limited.
  private static final long MAX_BARE_BYTES = 2 << 20;
  private static final long MAX_COPIED_BYTES = 200 << 20;

  private static final int MIN_BETWEEN_SNAPSHOTS = 8;
  private static final int MAX_BETWEEN_SNAPSHOTS = 64;
  private static final long POLL_INTERVAL_MS = 20;

  private final KillResults kills;
  private final TestedLog subject;
  private final Path folder;
  private final String fileSystem;
  private final Failures failures;
  private final SplittableRandom random;

  // used by the lab between incarnations, and during one only by the victim's listener
  private int incarnations; // of this log; 0 if a new one must begin
  private RecordScript script;
  private AcknowledgedRecords acks; // of the last incarnation that wrote
  private CoverageCounter covered = new CoverageCounter(); // since the last examined crash
  private Crash crash; // the crash that must be examined next; null if there is none
  private long lastAckNs = System.nanoTime(); // a process runs on for a moment after the signal
  private KillPoint.Trap trap; // null for none
  private CountDownLatch recovered; // also reaches 0 if this incarnation can't recover
  private CountDownLatch trapped;
  private CountDownLatch writing; // reaches 0 with the first acknowledgement, or if none will come
  private volatile String failure; // why the log failed without a crash; null if it did not

  private record Crash(Contents contents, long atNs, String how) {}

  /** Creates the view of a new log. Its directory need not exist. */
  KilledLog(
      KillResults kills,
      Path folder,
      String fileSystem,
      Failures failures,
      SplittableRandom random) {
    this.kills = kills;
    this.subject = kills.subject();
    this.folder = folder;
    this.fileSystem = fileSystem;
    this.failures = failures;
    this.random = random;
  }

  /**
   * Returns the task for the next victim.
   *
   * @param trapped whether to stop at a certain point, instead of being killed at any time
   */
  VictimTask nextTask(boolean trapped) throws IOException {
    if (incarnations == 0 || incarnations == MAX_INCARNATIONS || isLarge()) {
      begin();
    }
    incarnations++;
    return task(trapped && !script.numbered() ? KillPoint.Trap.any(random) : null);
  }

  private boolean isLarge() {
    if (!script.numbered() || crash == null || incarnations < 2) {
      return false;
    }
    long bytes = crash.contents.files().values().stream().mapToLong(file -> file.length).sum();
    return bytes > MAX_COPIED_BYTES || acks.ackedLsn() > script.recordsIn(3 * MAX_BARE_BYTES);
  }

  /**
   * Returns whether the log can be stopped at a point; third-party logs can't, because they open
   * their own files.
   */
  boolean hasPoints() {
    return subject.isOurs();
  }

  /** Returns the task for the last victim, which only recovers the log. */
  VictimTask recoveryTask() {
    return task(null);
  }

  /** Returns whether the last crash has not been examined yet. */
  boolean hasUnexaminedCrash() {
    return crash != null;
  }

  private VictimTask task(KillPoint.Trap where) {
    trap = where;
    recovered = new CountDownLatch(1);
    writing = new CountDownLatch(script.numbered() ? 1 : 0);
    trapped = new CountDownLatch(where == null ? 0 : 1);
    int snapshotEvery = random.nextInt(MIN_BETWEEN_SNAPSHOTS, MAX_BETWEEN_SNAPSHOTS);
    return new VictimTask(
        folder.toString(),
        subject,
        script,
        writers(),
        snapshotEvery,
        trap,
        true,
        incarnations % 3 == 2);
  }

  private BenchmarkLoad.Writers writers() {
    if (!script.numbered()) {
      return new BenchmarkLoad.Writers(null, OUTSTANDING, 0, Long.MAX_VALUE);
    }
    boolean rests = random.nextInt(RESTING_IN) == 0;
    ThreadKind[] kinds = ThreadKind.values();
    return new BenchmarkLoad.Writers(
        incarnations % 2 == 1 ? null : kinds[random.nextInt(kinds.length)],
        BARE_WRITERS,
        random.nextBoolean() ? BARE_PACE_NS : 0,
        rests ? 1 + random.nextInt(BARE_WRITERS) : script.recordsIn(MAX_BARE_BYTES) + SLOW_RECORDS,
        rests ? 0 : SLOW_RECORDS);
  }

  private void begin() throws IOException {
    DirectoryTrees.delete(folder);
    Files.createDirectory(folder);
    incarnations = 0;
    int largeBytes = random.nextBoolean() ? SmallLog.LARGE_BYTES : 0;
    script =
        !subject.isOurs() || kills.beginLog() % BARE_IN == 0
            ? RecordScript.ofNumbered(
                random.nextLong(),
                largeBytes == 0 ? BARE_BYTES : VALUE_BYTES,
                Math.max(BARE_BYTES, largeBytes))
            : new RecordScript(random.nextLong(), VALUE_BYTES, largeBytes);
    if (subject.removesRecords() && random.nextBoolean()) {
      script = script.removing();
    }
    covered = new CoverageCounter();
    acks = new AcknowledgedRecords(script, 0);
    crash = null;
  }

  /**
   * Blocks until the log has recovered from its last crash, or this incarnation can't. A log that
   * failed without a crash is a finding, and a new one begins.
   */
  void awaitRecovered(VictimProcess victim) throws IOException, InterruptedException {
    HangTimer timer = victim.hangTimer();
    while (!recovered.await(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS)) {
      victim.requireReporting();
      // The I/O of the process is no sign of progress, because other logs share it.
      if (timer.isOver(tree -> tree.offsetsIn(folder.toAbsolutePath()).hashCode())) {
        throw new IOException(
            "the recovery of %s made no progress for %s"
                .formatted(subject.label(), Quantity.ofNs(HangTimer.LIMIT_NS)));
      }
    }
    if (failure != null) {
      RecoveryFinding found =
          RecoveryFinding.refused("the log failed without a crash: " + failure, 0)
              .withError(failure);
      failure = null;
      incarnations = 0;
      record(
          new StateVerdict(found, acks.ackedLsn()),
          new Crash(Contents.of(folder), System.nanoTime(), "alive"));
    }
  }

  /** Blocks until a bare log has something to lose. Its load is slow to start. */
  void awaitWriting(VictimProcess victim) throws IOException, InterruptedException {
    HangTimer timer = victim.hangTimer();
    while (!writing.await(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS)) {
      victim.requireReporting();
      if (timer.isOver(_ -> 0)) {
        throw new TooSlowException(
            "%s acknowledged nothing for %s"
                .formatted(subject.label(), Quantity.ofNs(HangTimer.LIMIT_NS)),
            "look for a deadlock in the log");
      }
    }
  }

  /** Blocks until the log has stopped in its trap, or until the given time. */
  void awaitTrapped(long untilNs) throws InterruptedException {
    trapped.await(untilNs - System.nanoTime(), TimeUnit.NANOSECONDS);
  }

  void killed(long atNs) throws IOException {
    if (incarnations > 0) {
      kills.add();
      String how =
          trap != null && trapped.getCount() == 0 ? "at " + trap : "between two operations";
      crash = new Crash(Contents.of(folder), Math.max(atNs, lastAckNs), how);
    }
  }

  @Override
  public void found(RecoveryFinding found) {
    if (crash != null) {
      record(acks.verdict(found, acks.ackedLsn(), crash.atNs), crash);
      kills.tally().cover(covered.coverage());
      covered = new CoverageCounter();
      crash = null;
    } else if (!found.valid()) {
      kills.hindered("cannot be opened on this machine", found.detail(), folder);
    }
    if (found.valid()) {
      script = script.resumedAfter(found);
      acks = new AcknowledgedRecords(script, found.lsn());
    } else {
      incarnations = 0; // a faulty log can't be tested further
      writing.countDown();
    }
    recovered.countDown();
  }

  private void record(StateVerdict verdict, Crash crash) {
    String error = verdict.found().detail();
    if (verdict.found().fault() == ContentFault.REFUSED
        && SmallDiskException.explains(error, folder)) {
      kills.hindered("ran out of space", error, folder);
      return;
    }
    kills.tally().add(crash.contents.hash(), verdict);
    if (!verdict.isIntact()) {
      SavedState state = new SavedState(subject, script, verdict.neededLsn(), verdict.text());
      Failures place = subject.isOurs() ? failures : failures.of(kills.group(verdict, fileSystem));
      place.add(state, crash.contents, CrashClass.KILL, fileSystem, verdict.found(), crash.how);
    }
  }

  @Override
  public void acknowledged(Commit commit) {
    acks.acknowledged(commit.lsn(), commit.ackedNs());
    covered.add(commit, script);
    writing.countDown();
    lastAckNs = Math.max(lastAckNs, commit.ackedNs());
  }

  @Override
  public void trapped() {
    trapped.countDown();
    recovered.countDown();
  }

  @Override
  public void failed(String why) {
    failure = why;
    writing.countDown();
    recovered.countDown();
  }
}
