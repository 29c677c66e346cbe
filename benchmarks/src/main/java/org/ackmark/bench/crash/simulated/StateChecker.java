package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import org.ackmark.bench.crash.lab.AcknowledgedRecords;
import org.ackmark.bench.crash.lab.BareRecovery;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.Failures;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.bench.crash.lab.SavedState;
import org.ackmark.bench.crash.lab.SavedState.Contents;
import org.ackmark.bench.crash.lab.ScriptedLog;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.crash.lab.StateVerdict.LostRecords;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.format.EntryHeader;
import org.ackmark.wal.sim.CrashClass;
import org.apache.commons.io.function.Uncheck;

/**
 * Recovers a log after each simulated crash and verifies its records. Sometimes simulates a further
 * crash during or after recovery. Thread-safe.
 */
final class StateChecker {
  private static final int MAX_DEPTH = 2; // number of crashes after the first
  private static final int RECOVERY_CRASHED_IN = 8; // one in this many recoveries
  private static final int WRITTEN_ON_IN = 4; // one in this many logs without a fault
  private static final int MAX_WRITTEN_ON = 12;
  private static final int RECOVERY_OPERATIONS = 16; // typical number of changes to the disk

  private final TestedLog subject;
  private final TestedLog recovering;
  private final Guarantee guarantee;
  private final LossBound window; // according to the log
  private final CrashTally tally;
  private final Failures failures;
  private final Map<Long, RecoveryFinding> seen = new ConcurrentHashMap<>();

  StateChecker(TestedLog subject, CrashTally tally, Failures failures) {
    this.subject = subject;
    this.recovering = subject.recoveredAs(Variant.SYNC);
    this.guarantee = subject.guarantee();
    this.window = subject.spec().lossWindow();
    this.tally = tally;
    this.failures = failures;
  }

  /** Recovers a state, checks it, and adds it to the tally. Blocks meanwhile. */
  void check(CrashedDisk state, long seed) {
    Contents contents = contents(state);
    long hash = contents.hash();
    RecoveryFinding known = seen.get(hash);
    RecoveryFinding found = known == null ? recovered(state, new SplittableRandom(seed)) : known;
    seen.put(hash, found);
    LostRecords loss =
        state.died() == CrashClass.POWER
            ? state.acks().verdict(found, state.ackedLsn(), System.nanoTime()).loss()
            : LostRecords.NONE;
    StateVerdict verdict = new StateVerdict(judged(state, found, loss), state.ackedLsn(), loss);
    tally.add(hash, verdict);
    if (!verdict.found().valid() || loss.records() > 0 && guarantee == Guarantee.POWER_LOSS) {
      keep(state, contents, verdict);
    }
  }

  /** Checks a bare log whose appends overlapped, so that each acknowledgement stands for itself. */
  void checkNumbered(CrashedDisk state) {
    Contents contents = contents(state);
    RecoveryFinding found =
        new BareRecovery(() -> Wal.open(state.disk(), recovering.options()))
            .inspect(state.script());
    StateVerdict compared = state.acks().verdict(found, state.ackedLsn(), System.nanoTime());
    LostRecords loss = state.died() == CrashClass.POWER ? compared.loss() : LostRecords.NONE;
    boolean broken = compared.loss().records() > 0 && survives(guarantee, state.died());
    found =
        broken && loss.records() == 0
            ? found.withHole(compared.text())
            : judged(state, found, loss);
    StateVerdict verdict = new StateVerdict(found, state.ackedLsn(), loss, compared.oldestLost());
    tally.add(contents.hash(), verdict);
    if (broken || !found.valid()) {
      keep(state, contents, verdict, compared.neededLsn());
    }
  }

  /**
   * Records a log that failed on a disk without faults, which is as bad as one that does not open.
   */
  void addFailure(CrashedDisk state, IOException failure) {
    String error = "the log failed although no disk fault was injected: " + failure.getMessage();
    addFault(state, RecoveryFinding.refused(error, 0).withError(failure.getMessage()));
  }

  private void addFault(CrashedDisk state, RecoveryFinding found) {
    Contents contents = contents(state);
    StateVerdict verdict = new StateVerdict(found, state.ackedLsn());
    tally.add(contents.hash(), verdict);
    keep(state, contents, verdict);
  }

  /**
   * Flips one bit of a log that was closed normally. The log may refuse to open. If it opens, it
   * must not have lost anything: durable records must never be taken for a torn tail.
   */
  void checkCorrupted(CrashedDisk state, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Contents whole = contents(state);
    List<String> names = whole.files().keySet().stream().filter(n -> n.startsWith("seg")).toList();
    String name = names.get(random.nextInt(names.size()));
    int offset = random.nextInt(whole.files().get(name).length);
    Uncheck.run(() -> state.disk().corrupt(name, offset, random.nextInt(Byte.SIZE)));
    RecoveryFinding found =
        ScriptedLog.inspect(() -> recovering.open(state.disk()), state.script());
    if (found.fault() != ContentFault.REFUSED
        && (!found.valid() || found.lsn() < state.safeLsn())) {
      RecoveryFinding cut =
          found.withHole(
              "%s was damaged at offset=%s, but the log opened without an error and ends at lsn=%s of %s %s"
                  .formatted(name, offset, found.lsn(), state.safeLsn(), found.detail()));
      addFault(state, cut);
    }
  }

  private void keep(CrashedDisk state, Contents contents, StateVerdict verdict) {
    keep(state, contents, verdict, verdict.found().valid() ? state.ackedLsn() : state.safeLsn());
  }

  private void keep(CrashedDisk state, Contents contents, StateVerdict verdict, long neededLsn) {
    failures.add(
        new SavedState(subject, state.script(), neededLsn, verdict.text()),
        contents,
        org.ackmark.results.judge.crash.CrashClass.SIMULATED,
        SimulatedLab.FILE_SYSTEM,
        verdict.found(),
        state.disk().toString());
  }

  private static Contents contents(CrashedDisk state) {
    return Uncheck.get(() -> Contents.of(state.disk()), () -> "could not read the simulated disk");
  }

  private RecoveryFinding recovered(CrashedDisk state, SplittableRandom random) {
    if (state.depth() < MAX_DEPTH && random.nextInt(RECOVERY_CRASHED_IN) == 0) {
      long at = 1L + random.nextInt(RECOVERY_OPERATIONS);
      long seed = random.nextLong();
      state
          .disk()
          .hook(operation -> {
            if (operation.number() == at && operation.kind().changes()) {
              check(state.crashedWhileRecovering(seed), seed);
            }
          });
    }
    boolean continues = state.depth() < MAX_DEPTH && random.nextInt(WRITTEN_ON_IN) == 0;
    boolean recycles =
        continues && random.nextBoolean(); // else it deletes files, which a crash may undo
    Closed[] closed = new Closed[1];
    RecoveryFinding found =
        ScriptedLog.inspect(
            () -> (recycles ? subject : recovering).open(state.disk()),
            state.script(),
            log -> {
              state.disk().hook(operation -> {}); // the recovery has ended
              closed[0] = continues ? continueWriting(state, log, random) : null;
            });
    return found.valid() && closed[0] != null ? openedAgain(state, found, closed[0]) : found;
  }

  private record Closed(RecordScript script, long lastLsn) {}

  /** Opens the log a second time, which must return all its records. */
  private RecoveryFinding openedAgain(CrashedDisk state, RecoveryFinding first, Closed closed) {
    RecoveryFinding again = ScriptedLog.inspect(() -> recovering.open(state.disk()), closed.script);
    String detail =
        "the recovered log was closed at lsn=%s and reopened at lsn=%s: %s"
            .formatted(closed.lastLsn, again.lsn(), again.detail());
    if (!again.valid()) {
      return new RecoveryFinding(first.lsn(), again.fault(), detail, first.recoveryNs());
    }
    return again.lsn() == closed.lastLsn ? first : first.withHole(detail);
  }

  /**
   * Continues to write. Records that were returned once must remain, and truncated records must not
   * reappear.
   */
  private Closed continueWriting(CrashedDisk state, ScriptedLog log, SplittableRandom random)
      throws IOException {
    long served = log.lastLsn();
    RecordScript script = state.script().resumedAfter(served);
    AcknowledgedRecords acks = new AcknowledgedRecords(script, served);
    for (int left = random.nextInt(MAX_WRITTEN_ON); left > 0; left--) {
      log.write(script, lsn -> acks.acknowledged(lsn, System.nanoTime()));
    }
    if (log.lastLsn() > served && random.nextBoolean()) {
      awaitLast(log, acks);
    }
    long ackedLsn = acks.ackedLsn(); // read before the crash, and so is the next value
    long safeLsn = Math.max(served, log.durableLsn());
    long seed = random.nextLong();
    check(
        new CrashedDisk(
            state.disk().crash(CrashClass.POWER, seed),
            CrashClass.POWER,
            script,
            acks,
            ackedLsn,
            safeLsn,
            safeLsn,
            state.depth() + 1),
        seed);
    return new Closed(script, log.lastLsn());
  }

  private static void awaitLast(ScriptedLog log, AcknowledgedRecords acks) throws IOException {
    try {
      log.await(log.lastLsn(), null);
      acks.acknowledged(log.lastLsn(), System.nanoTime());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the lab is being stopped, which is no finding
    }
  }

  /** Treats the loss of a record that must survive any crash as a hole. */
  private RecoveryFinding judged(CrashedDisk state, RecoveryFinding found, LostRecords loss) {
    long neededLsn = Math.max(state.safeLsn(), requiredLsn(state));
    if (!found.valid() || loss.records() > 0 && guarantee == Guarantee.POWER_LOSS) {
      return found;
    }
    if (found.lsn() < neededLsn) {
      return found.withHole(
          "the recovered log ends at lsn=%s, but records up to lsn=%s were synced, previously recovered, or guaranteed to survive this %s crash"
              .formatted(found.lsn(), neededLsn, state.died()));
    }
    // checked here, because the limit is scaled down with the log, while results contain the real
    // one
    long logBytes = loss.bytes() + loss.records() * EntryHeader.BYTES;
    return logBytes <= window.bytes()
        ? found
        : found.withHole(
            "the log lost %s bytes, more than its limit of %s".formatted(logBytes, window.bytes()));
  }

  /**
   * Returns the last record that must exist. Power losses are excluded, because their losses are
   * measured instead.
   */
  private long requiredLsn(CrashedDisk state) {
    long writtenLsn = state.died() == CrashClass.PROCESS ? state.writtenLsn() : 0;
    boolean promised = state.died() != CrashClass.POWER && survives(guarantee, state.died());
    return Math.max(writtenLsn, promised ? state.ackedLsn() : 0);
  }

  /** Returns whether a guarantee covers a kind of crash. */
  static boolean survives(Guarantee guarantee, CrashClass died) {
    Guarantee needed =
        switch (died) {
          case PROCESS -> Guarantee.PROCESS_CRASH;
          case OS -> Guarantee.OS_CRASH;
          case POWER -> Guarantee.POWER_LOSS;
        };
    return guarantee.compareTo(needed) >= 0;
  }
}
