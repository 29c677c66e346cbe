package org.ackmark.bench.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.cli.Program;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.profile.WatchedWorkload;
import org.ackmark.bench.trace.NoTraceException;
import org.ackmark.bench.trace.ProgramTrace;
import org.ackmark.bench.trace.TraceInstances;
import org.ackmark.results.judge.watch.FileFamily;
import org.ackmark.results.judge.watch.FileFamily.Blocks;
import org.ackmark.results.judge.watch.FileFamily.MethodCount;
import org.ackmark.results.judge.watch.SyncMethod;
import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.judge.watch.WatchResult.Ending;
import org.ackmark.results.store.json.Redactor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Watches shell scripts with the real kernel. Their files stay open long enough for any kernel. */
@Timeout(120)
class WatchIT {
  private static final String SECRET = "s3cr3t";

  @TempDir private Path folder;
  private ProcessHandle left;

  @BeforeEach
  void needTracefs() throws IOException {
    try {
      ProgramTrace.requirePossible();
    } catch (NoTraceException e) {
      abort("SKIPPED: " + e.getMessage());
    }
  }

  @AfterEach
  void endWhatIsLeft() {
    if (left != null) {
      left.descendants().forEach(ProcessHandle::destroyForcibly);
      left.destroyForcibly();
    }
  }

  private static FileFamily family(WatchResult result, String name) {
    return result.families().stream()
        .filter(family -> family.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new AssertionError(name + " is not in " + result));
  }

  @Test
  void shouldKnowTheFilesAndChildrenThatAProcessHadBefore() throws Exception {
    Files.createSymbolicLink(folder.resolve("link"), Files.createDirectory(folder.resolve("wal")));
    String script =
        """
        fallocate -l 1M wal/log; exec 3<>wal/log 4>>text 5<&0
        (echo ready; read go <&5
         for i in 1 2 3; do echo abcd >&3; done; echo x >&4
         { sleep 0.2; echo x; } >/dev/null
         { sleep 0.2; dd if=/dev/null conv=fdatasync status=none; } 1<>link/log
         echo e | { sleep 0.2; cat; } | dd of=synced oflag=dsync status=none) &
        wait
        """;
    Process server = new ProcessBuilder("sh", "-ec", script).directory(folder.toFile()).start();
    left = server.toHandle();
    Program.awaitLine(server, "ready");

    Watch watch = new Watch("sh", (int) server.pid(), Long.MAX_VALUE, () -> false, _ -> {});
    WatchResult result =
        watch.run(() -> server.outputWriter().append('\n').flush(), Redactor.none());

    assertEquals(0, server.waitFor());
    assertEquals(Ending.PROGRAM_ENDED, result.ending());
    assertEquals(3, result.families().size(), result::toString);
    FileFamily log = family(result, "log");
    assertEquals(List.of(new MethodCount(SyncMethod.FDATASYNC, 1)), log.methods());
    assertEquals(List.of(3L, 15L), List.of(log.writes().count(), log.syncs().p50Bytes()));
    if (List.of("ext4", "xfs").contains(result.disk(log).orElseThrow().fileSystem())) {
      assertEquals(Blocks.RESERVED, log.blocks());
    }
    assertEquals(Blocks.GROWING, family(result, "text").blocks());
    assertEquals(2, family(result, "text").unsynced().leftBytes());
    assertEquals(List.of(new MethodCount(SyncMethod.DSYNC, 1)), family(result, "synced").methods());
  }

  @Test
  void shouldSeeWhatMountsAttributesAndOtherProgramsDoToAFile() throws Exception {
    String script =
        """
        truncate -s 16M image; mkfs.ext4 -q image; mkdir sync ram upper work top
        mount -o loop,sync image sync; mount -t tmpfs none ram
        mount -t overlay -o "volatile,lowerdir=ram,upperdir=$PWD/upper,workdir=work" none top
        exec 3>sync/mounted 4>marked 5>sync/gone 6>linked 7>top/dropped 8>plain
        chattr +S marked linked; ln linked kept
        echo ready; read go; rm linked
        unshare -m sh -c 'mount -t tmpfs none sync; while echo a; do sleep 0.02; done >sync/inner' &
        while :; do for fd in 3 4 5 6 7 8; do echo a >&$fd; done; sleep 0.02; done
        """;
    Process server =
        new ProcessBuilder("unshare", "-m", "sh", "-ec", script)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    left = server.toHandle();
    String first = server.inputReader().readLine();
    assumeTrue("ready".equals(first), "SKIPPED: " + first);

    AtomicInteger polls = new AtomicInteger(); // a count, so that a slow machine gets more time
    Watch watch =
        new Watch(
            "sh",
            (int) server.pid(),
            Long.MAX_VALUE,
            () -> polls.incrementAndGet() > 20 && folder.resolve("plain").toFile().length() > 50,
            _ -> {});
    WatchResult result =
        watch.run(
            () -> {
              Files.delete(Path.of("/proc/" + server.pid() + "/cwd/sync/gone"));
              server.outputWriter().append('\n').flush();
            },
            Redactor.none());

    assertTrue(family(result, "mounted").syncedBy(SyncMethod.SYNC_MOUNT));
    assertTrue(family(result, "marked").syncedBy(SyncMethod.SYNC_ATTRIBUTE));
    assertEquals(List.of(), family(result, "plain").methods());
    assertTrue(result.inMemory(family(result, "inner")));
    assertNotNull(family(result, "gone").namelessSyncs());
    assertNull(family(result, "linked").namelessSyncs());
    assertTrue(
        result.disk(family(result, "dropped")).orElseThrow().syncsDropped().contains("volatile"));
  }

  @Test
  void shouldLeaveTheCommandRunningButNoTraceAfterCtrlCOrAfterTheNextRun() throws Exception {
    Process killed = watchSleeper("killed");
    List<Path> leftovers = TraceInstances.of(killed.pid());
    assertEquals(1, leftovers.size());
    killed.destroyForcibly().waitFor();
    assertTrue(left.isAlive());
    left.destroyForcibly();

    Process stopped = watchSleeper("stopped");
    assertFalse(Files.exists(leftovers.getFirst()));
    assertEquals(1, TraceInstances.of(stopped.pid()).size());
    new ProcessBuilder("sh", "-c", "kill -INT " + stopped.pid()).start().waitFor();

    assertEquals(130, stopped.waitFor());
    assertEquals(List.of(), TraceInstances.of(stopped.pid()));
    assertTrue(left.isAlive());
    WatchResult result = WatchResult.read(folder.resolve("stopped"));
    assertEquals(Ending.INTERRUPTED, result.ending());
    assertEquals(SECRET.length() + 1, family(result, "stopped.txt").writtenBytes());
    for (String file : KernelFiles.names(folder.resolve("stopped"))) {
      assertFalse(Files.readString(folder.resolve("stopped").resolve(file)).contains(SECRET), file);
    }
  }

  private Process watchSleeper(String name) throws IOException {
    String out = folder.resolve(name).toString();
    String script =
        "exec 3>'%s.txt'; echo %s >&3; sleep 0.3; echo ready; exec sleep 100"
            .formatted(out, SECRET);
    Process watch =
        Program.start("watch", "--time", "100s", "--out", out, "--", "sh", "-c", script);
    Program.awaitLine(watch, "ready");
    // Its other child removes the trace after a kill.
    left =
        watch
            .children()
            .filter(child -> !child.info().commandLine().orElse("").contains("rmdir"))
            .findFirst()
            .orElseThrow();
    return watch;
  }

  @Test
  @Tag("quick")
  void shouldKeepWhatItSawButFailIfTheCommandFails() throws IOException {
    Path out = Files.createDirectory(folder.resolve("out")); // the command writes there too
    String script =
        "cd '%s'; { sleep 0.2; echo a; } | dd of=log conv=fsync status=none; exit 7".formatted(out);
    Invocation watch =
        Invocation.of("watch", "--json", "--out", "" + out, "--", "sh", "-c", script);

    assertEquals(5, watch.code(), watch.err());
    assertTrue(watch.err().contains("sh exited with code 7"), watch.err());
    assertEquals(Files.readString(out.resolve(WatchResult.FILE)), watch.out());
    assertTrue(Files.readString(out.resolve("report.html")).contains("</html>"));
    WatchResult result = WatchResult.read(out);
    if (!result.inMemory(family(result, "log"))) {
      assertEquals(SyncMethod.FSYNC, WatchedWorkload.read(out).log().sync());
    }
  }

  @Test
  void shouldRefuseInOneSentenceAndNotRunTheCommand() throws IOException {
    Path touched = folder.resolve("touched");
    Files.createFile(folder.resolve("earlier"));
    assertRefused("specify exactly one program", "watch");
    assertRefused("specify exactly one program", "watch", "--pid", "1", "--", "true");
    assertRefused("no such process", "watch", "--pid", "99999999");
    assertRefused("program 'no-such-program' not found", "watch", "no-such-program", "-its-option");
    assertRefused("not empty", "watch", "--out", "" + folder, "--", "touch", "" + touched);
    assertFalse(Files.exists(touched));
  }

  private static void assertRefused(String why, String... words) {
    Invocation watch = Invocation.of(words);
    assertEquals(2, watch.code(), watch.err());
    assertTrue(watch.err().contains(why) && watch.err().lines().count() == 1, watch.err());
  }
}
