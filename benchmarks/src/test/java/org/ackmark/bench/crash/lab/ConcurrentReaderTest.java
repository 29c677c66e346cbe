package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.format.SegmentName;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConcurrentReaderTest {
  private static final long SEGMENT_BYTES = 8 << 10;
  private static final int RECORDS = 200; // some segments

  private final SimDisk disk = new SimDisk("sim");
  private final AtomicInteger rounds = new AtomicInteger();
  private RecordScript script = new RecordScript(1, 64);
  private ScriptedLog log;

  @BeforeEach
  void write() throws Exception {
    WalOptions options = WalOptions.of(Variant.GROUP).withSegmentBytes(SEGMENT_BYTES);
    log = TestedLog.of(options).open(disk);
    for (int i = 0; i < RECORDS; i++) {
      log.write(script, null);
    }
    log.await(log.lastLsn(), null);
  }

  @AfterEach
  void close() throws IOException {
    log.close();
  }

  private void follow() throws IOException {
    CrashWorkload.Ledger ledger =
        new CrashWorkload.Ledger() {
          @Override
          public RecordScript script() {
            return script;
          }

          @Override
          public void acknowledged(RecordScript written, long lsn, Level level) {}
        };
    new ConcurrentReader(log, ledger, new SplittableRandom(1))
        .follow(() -> rounds.getAndIncrement() < 2);
  }

  @Test
  void shouldFindNothingWrongWithAValidLog() throws Exception {
    follow();

    assertEquals(3, rounds.get());
  }

  @Test
  void shouldDetectADeletedSegment() throws Exception {
    disk.rename(SegmentName.segment(2), "elsewhere");

    assertThrows(IOException.class, this::follow);
    disk.rename("elsewhere", SegmentName.segment(2));
  }

  @Test
  void shouldDetectRecordsThatWereNeverWritten() {
    script = new RecordScript(2, 64);

    assertThrows(FaultException.class, this::follow);
  }
}
