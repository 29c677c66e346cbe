package org.ackmark.bench.crash.killed;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.crash.lab.AcknowledgedRecords;
import org.ackmark.bench.crash.lab.BenchmarkLoad;
import org.ackmark.bench.crash.lab.Commit;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class VictimProcessIT {
  private static final int ENOUGH = 300; // acknowledgements before the kill

  @TempDir Path folder;

  /** Collects the reports about one log. */
  private static final class Parent implements VictimListener {
    private final CountDownLatch acknowledged = new CountDownLatch(ENOUGH);
    private RecordScript script;
    private RecoveryFinding found; // read when the victim is dead, as is all below
    private AcknowledgedRecords acks;
    private String failure;

    Parent(RecordScript script) {
      this.script = script;
    }

    @Override
    public void found(RecoveryFinding what) {
      found = what;
      script = script.resumedAfter(what.lsn());
      acks = new AcknowledgedRecords(script, what.lsn());
    }

    @Override
    public void acknowledged(Commit commit) {
      long lsn = commit.lsn();

      assertTrue(lsn > found.lsn(), "acked=" + lsn + " found=" + found); // callers take turns
      acks.acknowledged(lsn, commit.ackedNs());
      acknowledged.countDown();
    }

    @Override
    public void failed(String why) {
      failure = why;
    }
  }

  @Test
  void shouldReportEveryAcknowledgementOfAKilledVictim() throws Exception {
    TestedLog subject = TestedLog.of(WalOptions.of(Variant.BUFFERED).withSegmentBytes(1 << 16));
    RecordScript script = new RecordScript(Long.getLong("seed", 20_261_123), 100);
    long neededLsn = 0;
    for (int incarnation = 0; incarnation < 3; incarnation++) {
      Parent parent = new Parent(script);
      try (VictimProcess victim = VictimProcess.start(folder.resolve("errors.txt"), List.of())) {
        Path log = Files.createDirectories(folder.resolve("log"));
        victim.serve(
            new VictimTask(
                log.toString(),
                subject,
                script,
                new BenchmarkLoad.Writers(null, 8, 0, Long.MAX_VALUE),
                100,
                null,
                false,
                false),
            parent);
        assertTrue(
            parent.acknowledged.await(90, TimeUnit.SECONDS), () -> "failure=" + parent.failure);
        victim.kill();
      }
      assertNull(parent.failure);
      assertTrue(parent.found.valid(), parent.found::detail);
      assertTrue(parent.found.lsn() >= neededLsn, "found=" + parent.found + " acked=" + neededLsn);
      neededLsn = parent.acks.ackedLsn();
      script = parent.script;
    }
  }
}
