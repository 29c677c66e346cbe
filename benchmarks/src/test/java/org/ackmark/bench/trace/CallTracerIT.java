package org.ackmark.bench.trace;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.device.MountOwner;
import org.ackmark.bench.trace.pause.CallGate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Traces shell scripts with the real kernel. */
@Timeout(120)
class CallTracerIT {
  private static final String SECRET = "s3cr3t";

  @TempDir private Path folder;
  private Tracefs tracefs;

  @BeforeEach
  void needTracefs() throws IOException {
    try {
      tracefs = Tracefs.find();
    } catch (NoTraceException e) {
      abort("SKIPPED: " + e.getMessage());
    }
  }

  private static void sh(Path directory, String script) throws IOException, InterruptedException {
    sh(CallGate.OPEN, directory, script);
  }

  private static void sh(CallGate gate, Path directory, String script)
      throws IOException, InterruptedException {
    Process process =
        gate.start(new ProcessBuilder("sh", "-ec", script).directory(directory.toFile()));
    assertEquals(0, process.waitFor(), script);
  }

  private List<Path> ownInstances() throws IOException {
    Path instances = tracefs.root().resolve("instances");
    String owner = MountOwner.self().text() + "-";
    return KernelFiles.names(instances).stream()
        .filter(name -> name.startsWith(owner))
        .map(instances::resolve)
        .toList();
  }

  private static List<String> texts(RecordedCalls calls) {
    return calls.list().stream()
        .map(c -> String.join(" ", c.kind().name(), c.path(), c.newPath()).strip())
        .toList();
  }

  @Test
  void shouldRecordEachRunFromItsFirstCallAndLeaveNoInstance() throws Exception {
    assumeTrue(tracefs.showsPaths(), "SKIPPED: events have no paths before Linux 6.19");
    Path real = Files.createDirectories(folder.resolve("real/log"));
    Path log = Files.createSymbolicLink(folder.resolve("link"), real.getParent()).resolve("log");
    String script =
        "printf %s > 'n\"\new'; (sync n*; mv n* %s/a) & wait; sync .; echo ack"
            .formatted(SECRET, log);
    List<Path> before = ownInstances();
    try (CallTracer tracer = new CallTracer()) {
      long startNs = System.nanoTime();
      RecordedCalls first = tracer.record(log, DirectoryListing.of(log), _ -> sh(log, script));
      long endNs = System.nanoTime();
      assertEquals(
          List.of(
              "CREATE n\".ew",
              "WRITE n\".ew",
              "SYNC n\".ew",
              "RENAME n\".ew a",
              "SYNC .",
              "OUTPUT"),
          texts(first));
      assertEquals("", first.missing() + first.gaps());
      assertTrue(first.list().stream().allMatch(c -> startNs < c.startNs() && c.endNs() < endNs));
      assertFalse(first.toString().contains(SECRET));

      sh(log, "echo between >> a");
      String longest = "x".repeat(KernelPaths.MAX_BYTES);
      RecordedCalls second =
          tracer.record(
              log,
              DirectoryListing.of(log),
              _ -> sh(log, "echo >> a; : > %s; : > %sx".formatted(longest, longest)));
      assertEquals(
          List.of("WRITE a", "CREATE " + longest, "TRUNCATE " + longest + "..."), texts(second));
      assertEquals(Files.size(log.resolve("a")) - 1, second.list().getFirst().offset());
      assertTrue(second.gaps().contains("truncated traced paths"), second.gaps());
      if (CallGate.obstacle().isEmpty()) {
        assertEquals(
            List.of("CREATE " + longest + "y"), texts(recordWhole(tracer, ": > " + longest + "y")));
      }
      assertEquals(before.size() + 1, ownInstances().size());
    }
    assertEquals(before, ownInstances());
  }

  private RecordedCalls recordWhole(CallTracer tracer, String script)
      throws IOException, InterruptedException {
    CallGate.obstacle().ifPresent(why -> abort("SKIPPED: " + why));
    RecordedCalls calls =
        tracer.record(folder, DirectoryListing.of(folder), gate -> sh(gate, folder, script));
    assertEquals("", calls.missing() + calls.gaps());
    return calls;
  }

  @Test
  void shouldReadWholePathsFromPausedCalls() throws Exception {
    Files.writeString(folder.resolve("р"), "old"); // events show this letter and the next alike
    String deep = "d".repeat(200);
    String script =
        ": >р; : >с; mkdir %s; ln -s d* l; mv с 'l/a\nb'; cd l; rm a*; echo ack".formatted(deep);
    try (CallTracer tracer = new CallTracer(true)) {
      assertEquals(
          List.of(
              "TRUNCATE р",
              "CREATE с",
              "MKDIR " + deep,
              "SYMLINK l",
              "RENAME с " + deep + "/a\nb",
              "UNLINK " + deep + "/a\nb",
              "OUTPUT"),
          texts(recordWhole(tracer, script)));

      // Forked shells keep different names at one address. Each writes its file's name into it.
      String forks =
          "for f in a bb ccc; do (for i in $(seq 50); do printf $f >>$f; done) & done; wait";
      List<FileCall> writes =
          recordWhole(tracer, forks).list().stream()
              .filter(c -> c.kind() == FileCall.Kind.WRITE)
              .toList();
      assertEquals(150, writes.size());
      writes.forEach(write -> assertEquals(write.length(), write.path().length()));
    }
  }

  @Test
  void shouldReadTheFlagsOfAPausedOpenat2() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/perl")), "SKIPPED: perl is not installed");
    Files.writeString(folder.resolve("f"), "old");
    String script =
        "perl -e 'syscall 437, -100, $f = q(f), $how = pack(q(Q3), $_), 24 for 1, 01001'";
    try (CallTracer tracer = new CallTracer(true)) {
      assertEquals(List.of("TRUNCATE f"), texts(recordWhole(tracer, script)));
    }
  }

  @Test
  void shouldRemoveAnInstanceWhenItsOwnerIsGone() throws Exception {
    Path instance = tracefs.newInstance();
    InstanceRemover.start(instance).orElseThrow().dismiss();
    Process shell = InstanceRemover.start(instance).orElseThrow().shell();
    assertTrue(Files.exists(instance));
    shell.getOutputStream().close(); // as the kernel does for a killed process
    shell.waitFor();
    assertFalse(Files.exists(instance));
  }

  @Test
  void shouldKeepWrittenBytesOutOfTheKernelsBuffersAndCountWhatDidNotFit() throws Exception {
    List<Path> before = ownInstances();
    try (TraceInstance instance = new TraceInstance(tracefs, CallResolver.calls())) {
      Path own = ownInstances().stream().filter(p -> !before.contains(p)).findFirst().orElseThrow();
      instance.start();
      sh(folder, "printf %s > visible-name".formatted(SECRET));
      instance.stop();
      String text = Files.readString(own.resolve("trace"), ISO_8859_1);
      assertTrue(text.contains("sys_write"), text);
      assertEquals(tracefs.showsPaths(), text.contains("visible-name"), text);
      assertFalse(text.contains(SECRET) || text.contains("73:33:63:72"), text); // or in hex
      assertEquals(0, instance.buffers().lostEvents());

      Files.writeString(own.resolve("buffer_size_kb"), "8");
      instance.start();
      sh(folder, "dd if=/dev/zero of=/dev/null bs=1 count=100000");
      instance.stop();
      long read = instance.buffers().takeBefore(Long.MAX_VALUE).size();
      long lost = instance.buffers().lostEvents();
      assertTrue(lost > 0 && read + lost >= 400_000, read + " read, " + lost + " lost");
    }
  }
}
