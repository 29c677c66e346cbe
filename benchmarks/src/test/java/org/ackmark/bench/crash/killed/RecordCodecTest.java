package org.ackmark.bench.crash.killed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import org.ackmark.bench.crash.lab.BenchmarkLoad;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;

class RecordCodecTest {
  @Test
  void shouldReadWhatItWrote() throws Exception {
    RecordScript script = new RecordScript(7, 100).resumedAfter(3).resumedAfter(2);
    TestedLog subject = TestedLog.of(WalOptions.of(Variant.MMAP_ASYNC).withGroupsInFlight(3));
    KillPoint.Trap trap = new KillPoint.Trap(KillPoint.MID_ROLL, 2);
    requireSame(
        new VictimTask(
            "/a/b",
            subject,
            script,
            new BenchmarkLoad.Writers(ThreadKind.VIRTUAL, 8, 5, 9),
            100,
            trap,
            true,
            false));
    requireSame(
        new VictimTask(
            "",
            TestedLog.foreign("ä"),
            script,
            new BenchmarkLoad.Writers(null, 1, 0, 1),
            0,
            null,
            false,
            true));
  }

  private static void requireSame(VictimTask task) throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RecordCodec.write(task, new DataOutputStream(bytes));
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()));
    assertEquals(task, RecordCodec.read(VictimTask.class, in));
    assertEquals(-1, in.read());
  }
}
