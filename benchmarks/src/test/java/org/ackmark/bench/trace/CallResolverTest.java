package org.ackmark.bench.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays lines in the style of strace on x86-64. Each begins with its thread; 2 is the first
 * process. A call without a result is unfinished, and one without arguments is its end.
 */
class CallResolverTest {
  private static final Pattern LINE =
      Pattern.compile("(\\d+) (\\w+)(?:\\((.*)\\))?(?: = (-?\\w+))?(?: #.*)?");

  @TempDir private Path folder;
  private NameTree names = new NameTree(100);
  private List<FileCall> calls;
  private long ns;

  /** Plays the lines in the folder, and compares the calls in it. */
  private void assertCalls(String lines, String expected) throws IOException {
    Name top = DirectoryListing.of(folder).addTo(names, folder);
    CallCollector collector = new CallCollector(top.path(), List.of(), 100);
    CallResolver resolver = new CallResolver(names, Architecture.X86_64, collector);
    resolver.followChildren(1, top);
    ("1 FORK(2, 0x4100)\n" + lines).lines().forEach(line -> play(line, resolver));
    calls = collector.result(0, 0).list();
    assertEquals(
        expected, calls.stream().map(CallResolverTest::text).collect(Collectors.joining()));
  }

  private void play(String line, CallResolver resolver) {
    Matcher m = LINE.matcher(line);
    assertTrue(m.matches(), line);
    int thread = Integer.parseInt(m.group(1));
    List<Long> numbers = new ArrayList<>();
    List<String> paths = new ArrayList<>();
    for (String word : m.group(3) == null ? new String[0] : m.group(3).split(", ", -1)) {
      boolean isPath = word.startsWith("'");
      numbers.add(isPath || word.isEmpty() ? 0 : Long.decode(word));
      if (isPath) {
        paths.add(word.substring(1, word.length() - 1));
      }
    }
    switch (m.group(2)) {
      case "FORK" ->
          resolver.accept(
              new TraceEvent.Fork(++ns, thread, numbers.get(0).intValue(), numbers.get(1)));
      case "EXEC" -> resolver.accept(new TraceEvent.Exec(++ns, thread, numbers.get(0).intValue()));
      case "END" -> resolver.accept(new TraceEvent.End(++ns, thread));
      default -> {
        if (m.group(3) != null) {
          resolver.accept(new TraceEvent.Enter(++ns, thread, m.group(2), numbers, paths));
        }
        if (m.group(4) != null) {
          resolver.accept(new TraceEvent.Exit(++ns, thread, m.group(2), Long.decode(m.group(4))));
        }
      }
    }
  }

  private static String text(FileCall call) {
    String range =
        call.length() == FileCall.UNKNOWN
            ? ""
            : (call.offset() == FileCall.UNKNOWN ? "" : call.offset() + "+") + call.length();
    String flags = call.flags().isEmpty() ? "" : new TreeSet<>(call.flags()).toString();
    return String.join(
                " ",
                call.kind().name(),
                call.path(),
                call.newPath(),
                range,
                flags,
                call.failed() ? "failed" : "")
            .replaceAll(" +", " ")
            .strip()
        + "\n";
  }

  @Test
  void shouldTellTheStandardOutputFromAShellsRedirection() throws IOException {
    assertCalls(
        """
        2 dup2(9, 1) = 1
        2 EXEC(2)
        2 openat(-100, 'a', 0x241) = 3
        2 fcntl(1, 0, 10) = 10
        2 dup2(3, 1) = 1
        2 close(3) = 0
        2 write(1, 0, 5) = 5
        2 dup2(10, 1) = 1
        2 write(1, 0, 6) = 6
        2 open('/dev/stdout', 0x241) = 3
        2 write(3, 0, 7) = 7
        2 dup2(8, 1) = 1 # a pipe
        2 write(1, 0, 8) = 8
        """,
        "CREATE a\nWRITE a 0+5\nOUTPUT 6\nOUTPUT 7\n");
  }

  @Test
  void shouldShareATableAmongThreadsButOnlyThePositionWithAChild() throws IOException {
    assertCalls(
        """
        2 creat('a', 0) = 3
        2 FORK(3, 0x10f00)
        2 FORK(4, 0)
        4 write(3, 0, 5) = 5
        4 close(3) = 0
        4 chdir('/') = 0
        3 write(3, 0, 5) = 5
        3 mkdir('d', 0) = 0
        3 chdir('d') = 0
        3 creat('b', 0) = 4
        2 fsync(4) = 0
        4 fsync(4) = 0
        2 creat('c', 0) = 5
        """,
        "CREATE a\nWRITE a 0+5\nWRITE a 5+5\nMKDIR d [FOLDER]\nCREATE d/b\nSYNC d/b\nCREATE d/c\n");
  }

  @Test
  void shouldCloseOnlyTheMarkedDescriptorsWhenAThreadExecutes() throws IOException {
    assertCalls(
        """
        2 open('a', 0x80041) = 3
        2 dup(3) = 4
        2 dup3(3, 5, 0x80000) = 5
        2 fcntl(3, 1030, 6) = 6
        2 dup(3) = 7
        2 ioctl(7, 0x5451, 0) = 0
        2 dup(3) = 8
        2 close_range(8, -1, 4) = 0
        2 dup3(3, 9, 0x80000) = 9
        2 fcntl(9, 2, 0) = 0
        2 dup2(3, 3) = 3
        2 FORK(3, 0x10f00)
        2 END
        2 EXEC(3)
        2 write(3, 0, 3) = 3
        2 write(4, 0, 4) = 4
        2 write(5, 0, 5) = 5
        2 write(6, 0, 6) = 6
        2 write(7, 0, 7) = 7
        2 write(8, 0, 8) = 8
        2 write(9, 0, 9) = 9
        2 close_range(3, -1, 0) = 0
        2 write(9, 0, 9) = 9
        """,
        "CREATE a\nWRITE a 0+4\nWRITE a 4+9\n");
  }

  @Test
  void shouldNotMixUpFilesWhenANumberOrANameIsReusedBeforeACallReturns() throws IOException {
    assertCalls(
        """
        2 FORK(3, 0x10f00)
        2 FORK(4, 0x10f00)
        2 creat('a', 0) = 3
        4 fsync(3)
        2 close(3)
        3 creat('b', 0) = 3
        2 close = 0
        4 fsync = -5
        2 unlink('b')
        3 open('b', 0xc1) = 4
        2 unlink = 0
        3 open('b', 0x41) = 5
        3 fsync(3) = 0
        3 fsync(5) = 0
        """,
        "CREATE a\nCREATE b\nSYNC a failed\nCREATE b\nUNLINK b\nSYNC b\nSYNC b\n");
    assertEquals(calls.get(1).file(), calls.get(5).file());
    assertEquals(calls.get(3).file(), calls.get(6).file());
    assertNotEquals(calls.get(1).file(), calls.get(3).file());
    assertEquals(5, calls.get(2).endNs() - calls.get(2).startNs());
  }

  @Test
  void shouldFollowAnOpenFileThroughRenamesAndLinks() throws IOException {
    assertCalls(
        """
        2 mkdir('wal.tmp/', 0) = 0
        2 open('wal.tmp', 0x10000) = 3
        2 openat(3, './0', 0x41) = 4
        2 rename('wal.tmp', 'wal') = 0
        2 fsync(4) = 0
        2 linkat(3, '0', 3, '../hard', 0) = 0
        2 symlink('wal', 'soft') = 0
        2 truncate('soft/../hard', 9) = 0
        2 creat('soft/1', 0) = 5
        2 renameat2(3, '0', 3, '1', 2) = 0
        2 fsync(4) = 0
        2 renameat(3, '1', 3, '0') = 0
        2 unlinkat(3, '0', 0) = 0
        2 unlinkat(-100, 'wal', 0x200) = 0
        2 open('.', 0x410001) = 6
        2 linkat(-100, '/proc/self/fd/6', -100, 'named', 0x400) = 0
        """,
        """
        MKDIR wal.tmp [FOLDER]
        CREATE wal.tmp/0
        RENAME wal.tmp wal [FOLDER]
        SYNC wal/0
        LINK wal/0 hard
        SYMLINK soft
        TRUNCATE hard 9
        CREATE wal/1
        RENAME wal/0 wal/1 [REPLACES]
        RENAME wal/1 wal/0 [REPLACES]
        SYNC wal/1
        RENAME wal/1 wal/0 [REPLACES]
        UNLINK wal/0
        RMDIR wal [FOLDER]
        LINK (unnamed) named
        """);
    for (int same : List.of(3, 4, 6, 8, 10, 11, 12)) {
      assertEquals(calls.get(1).file(), calls.get(same).file(), calls.get(same)::toString);
    }
  }

  @Test
  void shouldLearnNothingFromCallsThatFailedOrFromOtherProcesses() throws IOException {
    assertCalls(
        """
        2 unlink('a/b') = -2
        2 rename('a/b', 'a/c') = -2
        2 open('a', 0) = -2
        1 creat('a', 0) = 3
        1 FORK(8, 0x10f00)
        8 FORK(9, 0)
        9 creat('a', 0) = 3
        2 open('a', 0x41) = 3
        2 fsync(3)
        2 write = 9 # two events were lost
        """,
        "CREATE a\n");
  }

  @Test
  void shouldKnowTheOffsetsInFilesThatWereThereBefore() throws IOException {
    Files.createLink(folder.resolve("hard"), Files.write(folder.resolve("old\n"), new byte[100]));
    Files.createSymbolicLink(folder.resolve("soft"), Path.of("hard"));
    assertCalls(
        """
        2 open('old.', 0x441) = 3
        2 write(3, 0, 20) = 10
        2 pwrite64(3, 0, 5, 0) = 5
        2 open('soft', 0x5042) = 4
        2 read(4, 0, 7) = 7
        2 writev(4, 0, 2) = 3
        2 pwritev(4, 0, 2, 200, 0) = 4
        2 write(4, 0, 9) = -28
        2 write(3, 0, 1) = 1
        2 fcntl(3, 4, 0) = 0
        2 lseek(3, 50, 0) = 50
        2 pwritev2(3, 0, 1, -1, 0, 2) = 2
        2 creat('copy', 0) = 5
        2 sendfile64(5, 4, 0, 6) = 6
        2 copy_file_range(4, 0, 5, 0, 9, 0) = 0
        2 copy_file_range(4, 0, 5, 0x7f00, 9, 0) = 4
        2 write(4, 0, 1) = 1
        2 creat('hard', 0) = 6
        2 fallocate(6, 0, 0, 4096) = 0
        2 pwritev2(6, 0, 1, 0, 0, 0x10) = 2
        2 ioctl(5, 0x40049409, 6) = 0
        2 sync_file_range(6, 8, 16, 2) = 0
        2 sync_file_range(6, 8, 16, 6) = 0
        """,
        """
        WRITE old
         100+10
        WRITE old
         110+5
        WRITE hard 7+3 [SYNCED, DIRECT]
        WRITE hard 200+4 [SYNCED, DIRECT]
        WRITE hard 10+0 [SYNCED, DIRECT] failed
        WRITE old
         204+1
        WRITE old
         50+2 [SYNCED]
        CREATE copy
        WRITE copy 0+6
        WRITE copy 4
        WRITE hard 20+1 [SYNCED, DIRECT]
        TRUNCATE hard 0
        ALLOCATE hard 0+4096
        WRITE hard 4096+2
        WRITE copy 0+4098
        WRITE_BACK hard 8+16
        WRITE_BACK hard 8+16 [AWAITED]
        """);
  }

  @Test
  void shouldFindTheRangeOfAnMsyncAndNoteWhatItCannotSee() throws IOException {
    assertCalls(
        """
        2 creat('a', 0) = 3
        2 mmap(0, 0x4000, 3, 1, 3, 0x1000) = 0x10000
        2 mmap(0, 0x1000, 3, 2, 3, 0) = 0x20000 # private
        2 mmap(0, 0x1000, 1, 1, 3, 0) = 0x30000 # read-only
        2 close(3) = 0
        2 munmap(0x11000, 1) = 0
        2 msync(0x10000, 0x3000, 4) = 0
        2 msync(0x10000, 0x3000, 1) = 0
        2 msync(0x20000, 0x1000, 4) = 0
        2 mremap(0x30000, 0x1000, 0x2000, 1) = 0x40000
        2 mprotect(0x41000, 0x1000, 3) = 0
        2 EXEC(2)
        2 msync(0x10000, 0x3000, 4) = 0
        2 io_uring_setup(8, 0) = 3
        2 openat2(-100, 'b', 0, 24) = 4
        2 write(4, 0, 1) = 1
        2 sync() = 0
        """,
        """
        CREATE a
        MAP a 4096+16384
        SYNC a 4096+4096
        SYNC a 12288+4096
        WRITE_BACK a 4096+4096
        WRITE_BACK a 12288+4096
        MAP a 4096+4096
        ASYNC_SETUP
        CREATE b [HIDDEN_FLAGS]
        WRITE b 0+1 [HIDDEN_FLAGS]
        SYNC_ALL
        """);
  }

  @Test
  void shouldNotTakeTwoCutNamesForOneFile() throws IOException {
    String cut = "x".repeat(165) + "...";
    assertCalls(
        "2 creat('%s', 0) = 3\n2 creat('%s', 0) = 4\n".formatted(cut, cut),
        "TRUNCATE %s 0 [CUT_NAME]\n".formatted(cut).repeat(2));
    assertNotEquals(calls.get(0).file(), calls.get(1).file());
  }

  @Test
  void shouldForgetOldNamesWithoutCallingTheirFilesNew() throws IOException {
    names = new NameTree(20);
    StringBuilder lines = new StringBuilder("2 open('a', 0x41) = 3\n");
    for (int i = 0; i < 20; i++) {
      lines.append("2 open('/proc/%s', 0) = 3\n".formatted(i));
    }
    assertCalls(lines + "2 open('a', 0x41) = 3\n", "CREATE a\n");
    assertEquals(1, names.forgotten());
  }
}
