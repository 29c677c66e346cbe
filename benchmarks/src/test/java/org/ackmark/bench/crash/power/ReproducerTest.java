package org.ackmark.bench.crash.power;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.ackmark.bench.crash.lab.Delays;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.power.CrashState.Shape;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.bench.trace.RecordedCalls;
import org.ackmark.results.judge.crash.Cause;
import org.ackmark.results.judge.crash.Diagnosis;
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
            null,
            new Diagnosis(
                List.of(new Cause("wal", "write", "no sync", true)), List.of(), null, null));
    Path file = folder.resolve("state.gz");

    new Reproducer(note, trace.part(2, 4)).save(file);

    assertTrue(Reproducer.isAt(file));
    Reproducer read = Reproducer.read(file);
    assertEquals(note, read.note());
    assertEquals(
        ".xcd", Traces.sectors(new TracePlayer(read.trace()).image(read.note().state()), 4));
  }

  @Test
  void shouldOpenAReleasedStateWithoutCallsAndKeepTheCallsOfANewOne() throws Exception {
    String name = "/released/losses/driver/power-unsynced-ext4-2.gz";
    Reproducer old = Reproducer.read(Path.of(getClass().getResource(name).toURI()));
    DriverRun.Printed printed = old.note().printed();
    assertEquals(
        RecordedCalls.none("this crash state was saved without a system call trace"),
        printed.calls());

    FileCall rename =
        new FileCall(
            FileCall.Kind.RENAME,
            "renameat2",
            "new",
            "a",
            7,
            -1,
            -1,
            Set.of(FileCall.Flag.REPLACES),
            10,
            20,
            99,
            0);
    RecordedCalls calls = new RecordedCalls(List.of(rename), "", "a gap");
    assertEquals(List.of(), printed.delays());
    List<Delays.Interval> delays = List.of(new Delays.Interval(3, 8));
    Path file = folder.resolve("state.gz");
    new Reproducer(
            new Reproducer.Note(
                FileSystemType.EXT4,
                "",
                old.note().state(),
                "",
                new DriverRun.Printed(
                    printed.driver(), printed.held(), printed.lines(), 0, delays, calls, null)),
            old.trace())
        .save(file);
    assertEquals(calls, Reproducer.read(file).note().printed().calls());
    assertEquals(delays, Reproducer.read(file).note().printed().delays());
  }

  @Test
  void shouldRejectAFileThatIsNoCrashState() throws IOException {
    Path file = Files.writeString(folder.resolve("text"), "hello");
    assertFalse(Reproducer.isAt(file));
    assertFalse(Reproducer.isAt(folder));
    assertThrows(IOException.class, () -> Reproducer.read(file));
  }
}
