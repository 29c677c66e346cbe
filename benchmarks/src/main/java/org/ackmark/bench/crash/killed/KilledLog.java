package org.ackmark.bench.crash.killed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.crash.lab.AcknowledgedRecords;
import org.ackmark.bench.crash.lab.ContentFault;
import org.ackmark.bench.crash.lab.Contents;
import org.ackmark.bench.crash.lab.Failures;
import org.ackmark.bench.crash.lab.Loss;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.SavedState;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.process.Folders;
import org.ackmark.results.crash.CrashClass;

/**
 * The parent's knowledge of one log that is killed repeatedly: what was written, acknowledged and
 * found. Each cycle begins with {@link #born} and ends with {@link #killed}.
 */
final class KilledLog implements VictimListener {
  /**
   * Number of cycles in one directory. Then a new log begins, because its first steps must be
   * tested too.
   */
  private static final int LONGEST_CHAIN = 16;

  private static final int VALUE_BYTES = 100;
  private static final int OUTSTANDING = 8;
  private static final int FEWEST_BETWEEN_SNAPSHOTS = 8;
  private static final int MAX_BETWEEN_SNAPSHOTS = 64;
  private static final long PATIENCE_S = 60;

  private final KillResults kills;
  private final TestedLog subject;
  private final Path folder;
  private final String fileSystem;
  private final Failures failures;
  private final SplittableRandom random;

  // used by the lab between two cycles, and during a cycle only by the victim's listener
  private int lives; // number of cycles of this log; 0 if a new one must begin
  private RecordScript script;
  private AcknowledgedRecords witness; // of the last cycle that wrote
  private Death death; // the crash that must be examined next; null if there is none
  private KillPoint.Trap trap; // null for none
  private CountDownLatch recovered; // also reaches 0 if the log can't recover in this cycle
  private CountDownLatch trapped;
  private volatile String failure; // why the log failed without a crash; null if it did not

  private record Death(Contents contents, long atNs, String how) {}

  /** Creates the record of a log that does not exist yet, and neither does its folder. */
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
   * Returns the orders for the next victim.
   *
   * @param trapped whether to stop at a certain point, instead of being killed at any time
   */
  VictimTask born(boolean trapped) throws IOException {
    if (lives == 0 || lives == LONGEST_CHAIN) {
      begin();
    }
    lives++;
    return orders(trapped && hasPoints() ? KillPoint.Trap.any(random) : null);
  }

  /**
   * Returns whether the log can be stopped at a point; foreign logs can't, because they open their
   * own files.
   */
  boolean hasPoints() {
    return subject.isOurs();
  }

  /** Returns the orders for the last victim, which only recovers the log. */
  VictimTask risen() {
    return orders(null);
  }

  /** Returns whether the last crash has not been examined yet. */
  boolean isDead() {
    return death != null;
  }

  private VictimTask orders(KillPoint.Trap where) {
    trap = where;
    recovered = new CountDownLatch(1);
    trapped = new CountDownLatch(where == null ? 0 : 1);
    int snapshotEvery = random.nextInt(FEWEST_BETWEEN_SNAPSHOTS, MAX_BETWEEN_SNAPSHOTS);
    return new VictimTask(
        folder.toString(), subject, script, OUTSTANDING, snapshotEvery, trap, 0, true);
  }

  private void begin() throws IOException {
    Folders.delete(folder);
    Files.createDirectory(folder);
    lives = 0;
    script =
        new RecordScript(
            random.nextLong(), VALUE_BYTES, random.nextBoolean() ? KillLab.LARGE_BYTES : 0);
    witness = new AcknowledgedRecords(script, 0);
    death = null;
  }

  /**
   * Blocks until the log has recovered from its last crash, or can't in this cycle. A log that
   * failed without a crash is a finding, and a new one begins.
   */
  void awaitRecovered() throws IOException, InterruptedException {
    if (!recovered.await(PATIENCE_S, TimeUnit.SECONDS)) {
      throw new IOException(subject.label() + " did not recover in " + PATIENCE_S + " s");
    }
    if (failure != null) {
      RecoveryFinding found =
          new RecoveryFinding(0, ContentFault.REFUSED, "failed without a crash: " + failure, 0);
      failure = null;
      lives = 0;
      record(found, Loss.NONE, new Death(Contents.of(folder), System.nanoTime(), "alive"));
    }
  }

  /** Blocks until the log has stopped in its trap, or until the given time. */
  void awaitTrapped(long untilNs) throws InterruptedException {
    trapped.await(untilNs - System.nanoTime(), TimeUnit.NANOSECONDS);
  }

  void killed(long atNs) throws IOException {
    if (lives > 0) {
      kills.add();
      String how =
          trap != null && trapped.getCount() == 0 ? "at " + trap : "between two operations";
      death = new Death(Contents.of(folder), atNs, how);
    }
  }

  @Override
  public void found(RecoveryFinding found) {
    if (death != null) {
      judge(found);
      death = null;
    } else if (!found.sound()) {
      kills.refused(found.detail());
    }
    if (found.sound()) {
      script = script.resumedAfter(found.lsn());
      witness = new AcknowledgedRecords(script, found.lsn());
    } else {
      lives = 0; // a faulty log can't be tested further
    }
    recovered.countDown();
  }

  private void judge(RecoveryFinding found) {
    long neededLsn = witness.ackedLsn();
    record(
        found, found.sound() ? witness.loss(found.lsn(), neededLsn, death.atNs) : Loss.NONE, death);
  }

  private void record(RecoveryFinding found, Loss loss, Death death) {
    long neededLsn = witness.ackedLsn();
    kills.tally().add(death.contents.hash(), neededLsn, found, loss);
    if (!found.sound() || loss.records() > 0) {
      String wrong =
          found.sound()
              ? "%s acknowledged records are missing".formatted(loss.records())
              : found.detail();
      SavedState state = new SavedState(subject, script, neededLsn, wrong);
      failures.add(state, death.contents, CrashClass.KILL, fileSystem, found, death.how);
    }
  }

  @Override
  public void acknowledged(long lsn, long ackedNs) {
    witness.acknowledged(lsn, ackedNs);
  }

  @Override
  public void trapped() {
    trapped.countDown();
    recovered.countDown();
  }

  @Override
  public void failed(String why) {
    failure = why;
    recovered.countDown();
  }
}
