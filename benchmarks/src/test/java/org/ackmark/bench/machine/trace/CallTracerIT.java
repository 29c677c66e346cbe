package org.ackmark.bench.machine.trace;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.device.MountOwner;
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
      tracefs.requirePaths();
    } catch (NoTraceException e) {
      abort("SKIPPED: " + e.getMessage());
    }
  }

  private static void sh(Path directory, String script) throws IOException, InterruptedException {
    Process process = new ProcessBuilder("sh", "-ec", script).directory(directory.toFile()).start();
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
      assertEquals(before.size() + 1, ownInstances().size());
    }
    assertEquals(before, ownInstances());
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
      assertTrue(text.contains("visible-name") && text.contains("sys_write"), text);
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
