package org.ackmark.bench.crash.power;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.power.CrashState.Shape;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReproducerTest {
  @TempDir private Path folder;

  @Test
  void shouldReadWhatItSaved() throws IOException {
    Recording device = Traces.recording();
    Traces.write(device, 0, "abcd");
    device.flush();
    Traces.write(device, 1, "xy");
    device.zero(0, 512);
    BlockTrace trace = device.cut();
    CrashState state =
        new CrashState(Shape.TORN_SECTORS, 2, 4, List.of(new Fragment(2, 512, 1024)));
    TestedLog subject = TestedLog.of(WalOptions.of(Variant.GROUP));
    Reproducer.Note note =
        new Reproducer.Note(
            subject,
            FileSystemType.XFS,
            "noatime",
            new RecordScript(7, 100).resumedAfter(3),
            12,
            state.after(2),
            "a hole",
            null);
    Path file = folder.resolve("state.gz");

    new Reproducer(note, trace.part(2, 4)).save(file);

    assertTrue(Reproducer.isAt(file));
    Reproducer read = Reproducer.read(file);
    assertEquals(note, read.note());
    assertEquals(
        ".xcd", Traces.sectors(new TracePlayer(read.trace()).image(read.note().state()), 4));
  }

  @Test
  void shouldRejectAFileThatIsNoCrashState() throws IOException {
    Path file = Files.writeString(folder.resolve("text"), "hello");
    assertFalse(Reproducer.isAt(file));
    assertFalse(Reproducer.isAt(folder));
    assertThrows(IOException.class, () -> Reproducer.read(file));
  }
}
