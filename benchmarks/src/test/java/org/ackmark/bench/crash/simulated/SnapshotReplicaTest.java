package org.ackmark.bench.crash.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.Failures;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.ScriptedLog;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;

class SnapshotReplicaTest {
  private static final int RECORDS = 50;

  private final TestedLog subject = SimulatedLab.small(TestedLog.of(WalOptions.of(Variant.GROUP)));
  private final RecordScript script = new RecordScript(1, 400);
  private final SimDisk sender = new SimDisk("sender");
  private final SimDisk replica = new SimDisk("replica");

  private CrashOutcome copied() throws Exception {
    try (ScriptedLog store = subject.open(sender)) {
      CountDownLatch visible = new CountDownLatch(RECORDS);
      for (int i = 0; i < RECORDS; i++) {
        store.write(script, lsn -> visible.countDown());
      }
      visible.await();
      store.snapshot();
    }
    CrashTally tally = new CrashTally();
    tally.addRun();
    StateChecker checker = new StateChecker(subject, tally, Failures.forgotten());
    new SnapshotReplica(subject, checker, script, new SplittableRandom(1), replica).of(sender);
    return tally.outcome(false);
  }

  @Test
  void shouldFindTheSnapshotWheneverAReplicaCrashesThatHasACopy() throws Exception {
    CrashOutcome outcome = copied();

    assertTrue(outcome.statesTried() > 1, outcome.toString());
    assertEquals(0, outcome.damaged(), outcome.toString());
  }

  /** As if the copy had never been synced. */
  @Test
  void shouldDetectAnUnsyncedSnapshotCopy() throws Exception {
    replica.faults().syncsLie(true);

    assertTrue(copied().damaged() > 0);
  }
}
