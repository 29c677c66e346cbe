package org.ackmark.bench.crash.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.Failures;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.ScriptedLog;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;

class ExpectedRecordsTest {
  private static final int LOOKS = 30; // one crash in four trusts the log's durable LSN

  private final TestedLog subject = SimulatedLab.small(TestedLog.of(WalOptions.of(Variant.GROUP)));
  private final ExpectedRecords expected =
      new ExpectedRecords(
          new StateChecker(subject, new CrashTally(), Failures.forgotten()),
          subject.guarantee(),
          new RecordScript(1, 64),
          new SplittableRandom(1));

  /** On a busy machine a check takes longer than the timeout of the log's callers. */
  @Test
  void shouldNotCountCheckingTimeAgainstALog() throws Exception {
    SimDisk disk = new SimDisk("sim");
    expected.opening(disk);
    try (ScriptedLog log = subject.open(disk)) {
      expected.opened(log);
      long beforeNs = expected.judgedNs();
      long startNs = System.nanoTime();

      expected.check(expected.crash());

      long judgedNs = expected.judgedNs() - beforeNs;
      long tookNs = System.nanoTime() - startNs;
      assertTrue(judgedNs > 0 && judgedNs <= tookNs, judgedNs + " of " + tookNs + " ns");
    }
  }

  /** Opening copies records to a new segment, which reports them as durable before its rename. */
  @Test
  void shouldNotTrustASegmentBeforeItsRenameIsDurable() throws Exception {
    WalOptions options =
        SimulatedLab.small(TestedLog.of(WalOptions.of(Variant.BUFFERED))).options();
    SimDisk disk = new SimDisk("written, not synced");
    Wal log = Wal.open(disk, options);
    for (int i = 0; i < 3; i++) {
      log.commit(log.append(ByteBuffer.allocate(Long.BYTES)));
    }
    SimDisk left = disk.crash(CrashClass.PROCESS, 0);
    log.close();
    expected.opening(left);
    List<Long> needed = new ArrayList<>();
    List<Long> said = new ArrayList<>();
    left.hook(operation -> {
      said.add(new SegmentEntries(left.crash(CrashClass.PROCESS, 0)).durableLsn());
      for (int i = 0; i < LOOKS; i++) {
        needed.add(expected.crash(CrashClass.POWER, null).safeLsn());
      }
    });

    Wal.open(left, options).close();

    assertTrue(said.contains(2L), "no moment at which the log says more than is durable: " + said);
    assertEquals(List.of(0L), needed.stream().distinct().toList());
  }
}
