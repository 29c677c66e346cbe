package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import org.ackmark.bench.crash.lab.AcknowledgedRecords;
import org.ackmark.bench.crash.lab.ContentFault;
import org.ackmark.bench.crash.lab.Contents;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.Failures;
import org.ackmark.bench.crash.lab.Inspection;
import org.ackmark.bench.crash.lab.Loss;
import org.ackmark.bench.crash.lab.OpenedLog;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.SavedState;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Variant;
import org.ackmark.wal.format.EntryHeader;
import org.ackmark.wal.sim.CrashClass;

/**
 * Recovers the states of one log after crashes and judges them. Crashes some of them again during
 * or after the recovery. Thread-safe.
 */
final class StateJudge {
  private static final int DEEPEST = 2; // number of crashes after the first
  private static final int RECOVERY_CRASHED_IN = 8; // one in this many recoveries
  private static final int WRITTEN_ON_IN = 4; // one in this many logs without a fault
  private static final int MAX_WRITTEN_ON = 12;
  private static final int RECOVERY_OPERATIONS = 16; // typical number of changes to the disk

  private final TestedLog subject;
  private final TestedLog recovering;
  private final Guarantee guarantee;
  private final long mostLostBytes; // according to the log
  private final CrashTally tally;
  private final Failures failures;
  private final Map<Long, RecoveryFinding> seen = new ConcurrentHashMap<>();

  StateJudge(TestedLog subject, CrashTally tally, Failures failures) {
    this.subject = subject;
    this.recovering = subject.recoveredAs(Variant.SYNC);
    this.guarantee = subject.guarantee();
    this.mostLostBytes = subject.statesWindow() ? subject.options().lagBytes() : Long.MAX_VALUE;
    this.tally = tally;
    this.failures = failures;
  }

  /** Recovers a state, judges it, and adds it to the tally. Blocks meanwhile. */
  void hold(CrashedDisk state, long seed) {
    Contents contents = contents(state);
    long hash = contents.hash();
    RecoveryFinding known = seen.get(hash);
    RecoveryFinding found = known == null ? recovered(state, new SplittableRandom(seed)) : known;
    seen.put(hash, found);
    Loss loss =
        state.died() == CrashClass.POWER && found.sound()
            ? state.witness().loss(found.lsn(), state.ackedLsn(), System.nanoTime())
            : Loss.NONE;
    RecoveryFinding judged = judged(state, found, loss);
    tally.add(hash, state.ackedLsn(), judged, loss);
    if (!judged.sound() || loss.records() > 0 && guarantee == Guarantee.POWER_LOSS) {
      keep(state, contents, judged, loss);
    }
  }

  /**
   * Records a log that failed on a disk without faults, which is as bad as one that does not open.
   */
  void holdFailed(CrashedDisk state, IOException failure) {
    RecoveryFinding found =
        new RecoveryFinding(
            0,
            ContentFault.REFUSED,
            "failed without a fault of the disk: " + failure.getMessage(),
            0);
    Contents contents = contents(state);
    tally.add(contents.hash(), state.ackedLsn(), found, Loss.NONE);
    keep(state, contents, found, Loss.NONE);
  }

  /**
   * Changes one bit of a log that was closed normally. The log may refuse to open. If it opens, it
   * must not have lost anything: durable records must never be taken for a torn tail.
   */
  void holdDamaged(CrashedDisk state, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Contents whole = contents(state);
    List<String> names = whole.files().keySet().stream().filter(n -> n.startsWith("seg")).toList();
    String name = names.get(random.nextInt(names.size()));
    int offset = random.nextInt(whole.files().get(name).length);
    corrupt(state, name, offset, random.nextInt(Byte.SIZE));
    RecoveryFinding found = Inspection.of(() -> recovering.open(state.disk()), state.script());
    if (found.fault() != ContentFault.REFUSED
        && (!found.sound() || found.lsn() < state.safeLsn())) {
      RecoveryFinding cut =
          found.withHole(
              "%s was damaged at offset=%s; it opens all the same, and ends at lsn=%s of %s %s"
                  .formatted(name, offset, found.lsn(), state.safeLsn(), found.detail()));
      Contents damaged = contents(state);
      tally.add(damaged.hash(), state.ackedLsn(), cut, Loss.NONE);
      keep(state, damaged, cut, Loss.NONE);
    }
  }

  private static void corrupt(CrashedDisk state, String name, int offset, int bit) {
    try {
      state.disk().corrupt(name, offset, bit);
    } catch (IOException e) {
      throw new UncheckedIOException("a file that was just listed is damaged", e);
    }
  }

  private void keep(CrashedDisk state, Contents contents, RecoveryFinding found, Loss loss) {
    String wrong =
        found.sound()
            ? "%s acknowledged records are missing".formatted(loss.records())
            : found.detail();
    long neededLsn = found.sound() ? state.ackedLsn() : state.safeLsn();
    failures.add(
        new SavedState(subject, state.script(), neededLsn, wrong),
        contents,
        org.ackmark.results.crash.CrashClass.SIMULATED,
        SimulatedLab.FILE_SYSTEM,
        found,
        state.disk().toString());
  }

  private static Contents contents(CrashedDisk state) {
    try {
      return Contents.of(state.disk());
    } catch (IOException e) {
      throw new UncheckedIOException("a disk that was just made is read", e);
    }
  }

  private RecoveryFinding recovered(CrashedDisk state, SplittableRandom random) {
    if (state.depth() < DEEPEST && random.nextInt(RECOVERY_CRASHED_IN) == 0) {
      long at = 1L + random.nextInt(RECOVERY_OPERATIONS);
      long seed = random.nextLong();
      state
          .disk()
          .hook(operation -> {
            if (operation.number() == at && operation.kind().changes()) {
              hold(state.crashedWhileRecovering(seed), seed);
            }
          });
    }
    boolean goesOn = state.depth() < DEEPEST && random.nextInt(WRITTEN_ON_IN) == 0;
    boolean recycles =
        goesOn && random.nextBoolean(); // else it deletes files, which a crash may undo
    Closed[] closed = new Closed[1];
    RecoveryFinding found =
        Inspection.of(
            () -> (recycles ? subject : recovering).open(state.disk()),
            state.script(),
            specimen -> {
              state.disk().hook(operation -> {}); // the recovery has ended
              closed[0] = goesOn ? writeOn(state, specimen, random) : null;
            });
    return found.sound() && closed[0] != null ? openedAgain(state, found, closed[0]) : found;
  }

  private record Closed(RecordScript script, long lastLsn) {}

  /** Opens the log a second time, which must return all its records. */
  private RecoveryFinding openedAgain(CrashedDisk state, RecoveryFinding first, Closed closed) {
    RecoveryFinding again = Inspection.of(() -> recovering.open(state.disk()), closed.script);
    String detail =
        "it was closed at lsn=%s after a recovery, and opens again at lsn=%s: %s"
            .formatted(closed.lastLsn, again.lsn(), again.detail());
    if (!again.sound()) {
      return new RecoveryFinding(first.lsn(), again.fault(), detail, first.recoveryNs());
    }
    return again.lsn() == closed.lastLsn ? first : first.withHole(detail);
  }

  /**
   * Continues to write. Records that were returned once must remain, and cut records must not
   * return.
   */
  private Closed writeOn(CrashedDisk state, OpenedLog specimen, SplittableRandom random)
      throws IOException {
    long served = specimen.lastLsn();
    RecordScript script = state.script().resumedAfter(served);
    AcknowledgedRecords witness = new AcknowledgedRecords(script, served);
    for (int left = random.nextInt(MAX_WRITTEN_ON); left > 0; left--) {
      specimen.write(script, lsn -> witness.acknowledged(lsn, System.nanoTime()));
    }
    if (specimen.lastLsn() > served && random.nextBoolean()) {
      awaitLast(specimen, witness);
    }
    long ackedLsn = witness.ackedLsn(); // read before the crash, and so is the next value
    long safeLsn = Math.max(served, specimen.durableLsn());
    long seed = random.nextLong();
    hold(
        new CrashedDisk(
            state.disk().crash(CrashClass.POWER, seed),
            CrashClass.POWER,
            script,
            witness,
            ackedLsn,
            safeLsn,
            safeLsn,
            state.depth() + 1),
        seed);
    return new Closed(script, specimen.lastLsn());
  }

  private static void awaitLast(OpenedLog specimen, AcknowledgedRecords witness)
      throws IOException {
    try {
      specimen.await(specimen.lastLsn(), null);
      witness.acknowledged(specimen.lastLsn(), System.nanoTime());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the lab is being stopped, which is no finding
    }
  }

  /** Treats the loss of a record that must survive any crash as a hole. */
  private RecoveryFinding judged(CrashedDisk state, RecoveryFinding found, Loss loss) {
    long neededLsn = Math.max(state.safeLsn(), survivesForSure(state));
    if (!found.sound() || loss.records() > 0 && guarantee == Guarantee.POWER_LOSS) {
      return found;
    }
    if (found.lsn() < neededLsn) {
      return found.withHole(
          "it ends at lsn=%s; up to %s was on the device, or had been served, or only the %s died"
              .formatted(found.lsn(), neededLsn, state.died()));
    }
    // checked here, because the limit is scaled down with the log, while results contain the real
    // one
    long logBytes = loss.bytes() + loss.records() * EntryHeader.BYTES;
    return logBytes <= mostLostBytes
        ? found
        : found.withHole("lost bytes=%s, at most %s".formatted(logBytes, mostLostBytes));
  }

  /**
   * Returns the last record that must exist. A power loss does not count here, because its losses
   * are counted.
   */
  private long survivesForSure(CrashedDisk state) {
    long toldLsn = state.died() == CrashClass.PROCESS ? state.writtenLsn() : 0;
    boolean promised = state.died() != CrashClass.POWER && survives(guarantee, state.died());
    return Math.max(toldLsn, promised ? state.ackedLsn() : 0);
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
