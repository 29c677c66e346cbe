package org.ackmark.bench.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows a program whose files are looked at late: by then each exists, and has 100 bytes. */
class LiveNamesTest implements CallListener {
  private static final long CREATE = 0x41;

  private final List<String> seen = new ArrayList<>();
  private final CallResolver resolver =
      new CallResolver(new NameTree(100, LiveNamesTest::examine), Architecture.X86_64, this);
  private long ns;

  LiveNamesTest() {
    resolver.follow(1, new Task(null));
  }

  private static boolean examine(Name name) {
    name.inode.sizeBytes = 100;
    name.inode.writtenBytes = 100;
    return true;
  }

  @Override
  public void returned(FileCall call, Inode file) {
    if (call.kind() == FileCall.Kind.WRITE) {
      seen.add(call.path() + " " + file.number + " " + file.lastWrite);
    }
  }

  @Override
  public void displaced(long file, long ns) {
    seen.add("displaced " + file);
  }

  private void call(String name, long result, List<String> paths, Long... arguments) {
    resolver.accept(new TraceEvent.Enter(++ns, 1, name, List.of(arguments), paths));
    resolver.accept(new TraceEvent.Exit(++ns, 1, name, result));
  }

  private void openAndWrite(String path, long descriptor) {
    call("open", descriptor, List.of(path), 0L, CREATE);
    call("write", 10, List.of(), descriptor);
  }

  @Test
  void shouldNotTakeAJournalThatIsCreatedAgainForAnOldFile() {
    openAndWrite("/journal", 3);
    call("unlink", 0, List.of("/journal"), 0L);
    openAndWrite("/journal", 3);
    assertEquals(List.of("/journal 2 OVERWRITTEN", "/journal 3 GROWING"), seen);
  }

  @Test
  void shouldTellThatARenameHasReplacedAFileAndUseTheNewName() {
    openAndWrite("/aof", 3);
    openAndWrite("/tmp", 4);
    call("rename", 0, List.of("/tmp", "/aof"), 0L, 0L);
    call("write", 10, List.of(), 4L);
    assertEquals(
        List.of("/aof 2 OVERWRITTEN", "/tmp 3 OVERWRITTEN", "displaced 2", "/aof 3 OVERWRITTEN"),
        seen);
  }

  @Test
  void shouldNotWaitForTheEndOfAWorkerOfIoUring() {
    resolver.accept(new TraceEvent.Fork(++ns, 1, 2, 0x80810f00L));
    resolver.accept(new TraceEvent.Fork(++ns, 1, 3, 0x3d0f00L)); // a thread of the program
    resolver.accept(new TraceEvent.End(++ns, 1));
    assertTrue(resolver.followsAny());
    resolver.accept(new TraceEvent.End(++ns, 3));
    assertFalse(resolver.followsAny());
  }

  @Test
  void shouldNotOfferAFileWithALeaseToBeOpened(@TempDir Path proc) throws IOException {
    Files.createSymbolicLink(
        Files.createDirectories(proc.resolve("7/fd")).resolve("3"), Path.of("/db"));
    Path info = Files.createDirectories(proc.resolve("7/fdinfo")).resolve("3");
    RunningProcess process = RunningProcess.of(proc, 7);

    Files.writeString(info, "pos:\t0\nlock:\t1: POSIX  ADVISORY  WRITE 7 fe:00:12 0 EOF\n");
    assertTrue(process.isOpenWithoutLease(7, 3, "/db"));
    assertFalse(process.isOpenWithoutLease(7, 3, "/other"));
    Files.writeString(info, "pos:\t0\nlock:\t1: LEASE  ACTIVE    WRITE 7 fe:00:12 0 EOF\n");
    assertFalse(process.isOpenWithoutLease(7, 3, "/db"));
  }
}
