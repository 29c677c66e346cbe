package org.ackmark.bench.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.cli.Program;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.replicas.TwoNodes;
import org.ackmark.bench.run.DiskFolder;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Status;
import org.ackmark.results.store.RunDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that a run which loses a replica ends, keeps its results, and names the replica. */
@Timeout(300)
class LostReplicaIT {
  /** JMH's output at the start of the measurement, after the warm-up. */
  private static final String MEASURES = "\nIteration   1:";

  private static final String FILLER = "filler";

  private static final String WORKLOAD =
      """
      - benchmark: commit
        threadKind: callbacks
        writers: 8
        recordBytes: 1KiB
        quorum: [%s]
        placement: %s
      """;

  private DiskFolder folder;

  @BeforeEach
  void make() throws IOException {
    folder = new DiskFolder();
  }

  @AfterEach
  void delete() throws IOException {
    folder.close();
  }

  @Test
  void shouldKeepTheResultsWhenAReplicaIsKilled() throws Exception {
    String profile = folder.profile("group", WORKLOAD.formatted("3/2/2, 3/1/3", "processes"));
    Invocation run = struck(List.of("3-2-2", "3-1-3"), () -> node(2).destroyForcibly(), profile);
    assertEquals(ExitCode.FAILED.code(), run.code(), run.err());
    Observation enoughLeft = observation(2);
    assertEquals(Status.DISTURBED, enoughLeft.status(), enoughLeft::toString);
    assertTrue(enoughLeft.cost().commits() > 0, enoughLeft::toString);
    double wireBytes = enoughLeft.metrics().get(Metric.WIRE_BYTES_PER_COMMIT.label());
    assertTrue(wireBytes > 1024, "each record has reached a follower: " + wireBytes);
    String lost = "the process of node cyrene at ";
    assertTrue(enoughLeft.reason().startsWith(lost), enoughLeft.reason());
    assertTrue(enoughLeft.reason().contains("exited with code 137"), enoughLeft.reason());
    assertTrue(run.out().replaceAll("\\s+", " ").contains(lost), run.out());
    Observation tooFewLeft = observation(3);
    assertEquals(Status.FAILED, tooFewLeft.status(), tooFewLeft::toString);
    assertTrue(
        tooFewLeft.reason().contains("fewer than w=3 of n=3 replicas: cyrene: no answer for "),
        tooFewLeft.reason());
    assertFalse((run.out() + run.err()).contains("\tat "), run.err());
  }

  @Test
  void shouldReportTheFullDiskOfOneReplica() throws Exception {
    Path small = Files.createDirectory(folder.path().resolve("small"));
    mount(small);
    try (TwoNodes nodes = TwoNodes.start(folder.path().resolve("one"), small, null)) {
      String profile = folder.profile("group", WORKLOAD.formatted("3/2/2", "hosts"));
      Path hosts = nodes.hosts(folder.path().resolve("hosts.yaml"), null);
      Files.writeString(hosts, Files.readString(hosts).replace("patience: 1s", "patience: 20s"));
      Invocation run =
          struck(
              List.of("3-2-2"),
              () -> fill(small),
              profile,
              "-p",
              "log.preallocation=append",
              "--quorum",
              "3/2/2",
              "--hosts",
              hosts.toString());
      assertEquals(ExitCode.OK.code(), run.code(), run.err());
      Observation observation = observation(2);
      assertEquals(Status.DISTURBED, observation.status(), observation::toString);
      assertTrue(observation.cost().commits() > 0, observation::toString);
      assertTrue(observation.reason().startsWith("cyrene failed: "), observation.reason());
      assertTrue(observation.reason().contains("No space left"), observation.reason());
    } finally {
      assertEquals(0, new ProcessBuilder("umount", small.toString()).start().waitFor());
    }
  }

  /** Starts a run, and applies the fault to each quorum while it is measured. */
  private Invocation struck(List<String> quorums, Callable<?> strike, String... words)
      throws Exception {
    AtomicBoolean late = new AtomicBoolean();
    Invocation run = struck(quorums, strike, late, words);
    while (late.getAndSet(false)) { // this machine is busy
      try (Stream<Path> files = Files.walk(out())) {
        files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
      }
      Files.deleteIfExists(folder.path().resolve("small").resolve(FILLER));
      run = struck(quorums, strike, late, words);
    }
    return run;
  }

  private Invocation struck(
      List<String> quorums, Callable<?> strike, AtomicBoolean late, String... words)
      throws Exception {
    List<String> all = new ArrayList<>(List.of("quorum", "run"));
    all.addAll(List.of(words));
    all.addAll(
        List.of("--allow-busy", "-p", "observation.time=2s", "-p", "observation.warmUp=50ms"));
    all.addAll(List.of("--out", out().toString()));
    all.addAll(List.of("--dir", Files.createDirectories(folder.path().resolve("data")).toString()));
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<Invocation> run = threads.submit(() -> Invocation.of(all.toArray(String[]::new)));
      List<Future<?>> strikes = new ArrayList<>();
      for (String quorum : quorums) {
        strikes.add(
            threads.submit(() -> {
              while (!run.isDone() && said(quorum).isEmpty()) {
                Thread.sleep(10);
              }
              boolean began = !said(quorum).isEmpty();
              if (!began || isMeasured(quorum)) {
                strike.call();
              }
              late.compareAndSet(false, began && !isMeasured(quorum));
              return null;
            }));
      }
      Invocation ended = run.get();
      for (Future<?> each : strikes) {
        each.get();
      }
      return ended;
    }
  }

  private Path out() {
    return folder.path().resolve("out");
  }

  /** JMH ends the line when the measurement ends. */
  private boolean isMeasured(String quorum) throws IOException {
    String said = said(quorum);
    return !said.isEmpty() && !said.contains("\n");
  }

  /** Returns JMH's output since the start of the measurement. */
  private String said(String quorum) throws IOException {
    Path parts = ownParts().orElse(null);
    if (parts == null) {
      return "";
    }
    try (var files = Files.newDirectoryStream(parts, "*_log-" + quorum + "-*.txt")) {
      for (Path file : files) {
        String all = Files.readString(file);
        return all.contains(MEASURES) ? all.substring(all.indexOf(MEASURES) + 1) : "";
      }
    }
    return "";
  }

  private Observation observation(long writeQuorum) {
    return RunDirectory.open(out()).observations().all().stream()
        .filter(each -> each.point().params().values().get("writeQuorum").equals(writeQuorum))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the replica's process. Its command line is longer than the JDK reports. */
  private static ProcessHandle node(int id) {
    return ProcessHandle.current()
        .descendants()
        .filter(process -> words(process).contains("\0quorum\0node\0--id\0" + id + "\0"))
        .findFirst()
        .orElseThrow();
  }

  private static String words(ProcessHandle process) {
    try {
      return Files.readString(
          Path.of("/proc", Long.toString(process.pid()), "cmdline"), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return ""; // it has ended
    }
  }

  /** The doctor refuses a follower in memory, so this is a sparse image. */
  private static void mount(Path directory) throws Exception {
    String script = "mkfs.ext4 -q -m 0 \"$0.image\" 512M && mount -o loop \"$0.image\" \"$0\"";
    Process mount =
        new ProcessBuilder("sh", "-c", script, directory.toString())
            .redirectErrorStream(true)
            .start();
    String said = Program.rest(mount);
    Assumptions.assumeTrue(mount.waitFor() == 0, "FULL DISK SKIPPED: it takes root: " + said);
  }

  /** Leaves no room for another byte. */
  private static Void fill(Path directory) throws Exception {
    Path filler = directory.resolve(FILLER);
    // It takes all that there is before it fails, and writes nothing.
    new ProcessBuilder("fallocate", "-l", "512M", filler.toString()).start().waitFor();
    try (var file = Files.newOutputStream(filler, StandardOpenOption.APPEND)) {
      byte[] page = new byte[4096];
      while (true) {
        file.write(page);
      }
    } catch (IOException e) {
      assertTrue(e.getMessage().contains("No space left"), e::toString);
      return null;
    }
  }

  /** Returns the directory into which JMH writes for a run of this JVM. */
  private static Optional<Path> ownParts() throws IOException {
    String prefix = "ackmark-parts-" + ProcessHandle.current().pid() + "-";
    try (Stream<Path> all = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
      return all.filter(it -> it.getFileName().toString().startsWith(prefix)).findFirst();
    }
  }
}
