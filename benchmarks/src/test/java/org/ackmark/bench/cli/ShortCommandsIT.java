package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.ackmark.bench.run.DiskFolder;
import org.ackmark.results.model.Observation;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs commands from their arguments to their output, each as briefly as it allows. The remaining
 * commands have such a test in their own package, either as a unit test or tagged {@code quick}.
 */
@Tag("quick")
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ShortCommandsIT {
  @AutoClose private final DiskFolder folder;

  ShortCommandsIT() throws IOException {
    folder = new DiskFolder();
  }

  @Test
  void shouldMeasureALogAndWriteItsReport() throws IOException {
    String table = succeed("run PROFILE --allow-busy --dir DATA --out OUT");

    assertTrue(table.contains("commits/s"), table);
    assertTrue(observation().cost().syncsPerCommit() > 0, table);
    assertTrue(Files.readString(path("OUT").resolve("report.html")).contains("</html>"));
  }

  @Test
  void shouldMeasureAReplicatedLog() throws IOException {
    String table =
        succeed(
            "quorum run PROFILE --quorum 3/2/2 --level synced --allow-busy --dir DATA --out OUT");

    assertTrue(table.matches("(?s).*group +2 of 3 +synced .*"), table);
    assertTrue(observation().cost().syncsPerCommit() > 0, table);
  }

  @Test
  void shouldFindNoLossAfterKillingALog() throws IOException {
    Invocation ended =
        Invocation.of(
            arguments(
                "crash --class kill --variant group --states 2 --seed 1 --dir DATA --out OUT"));
    assertEquals(3, ended.code(), ended::toString);
    assertTrue(ended.out().matches("(?s)Inconclusive.*group +none +too few.*"), ended::toString);
  }

  @Test
  void shouldProbeTheDisk() throws IOException {
    String table = succeed("probe --time 1s --no-network --dir DATA");
    assertTrue(table.matches("(?s).*fdatasync.*\\d [µm]s.*"), table);
  }

  @Test
  void shouldDumpARecord() throws Exception {
    try (Wal log = Wal.open(path("DATA"), WalOptions.of(Variant.SYNC).withSegmentBytes(1 << 16))) {
      log.commit(log.append(ByteBuffer.allocate(123)));
    }
    try (Stream<Path> files = Files.list(path("DATA"))) {
      Path segment =
          files
              .filter(file -> file.getFileName().toString().startsWith("segment-"))
              .sorted()
              .findFirst()
              .orElseThrow();
      Invocation dump = Invocation.of("dump", segment.toString());
      assertTrue(dump.out().matches("(?s).*record .* 123 .*"), dump::toString);
    }
  }

  @Test
  void shouldRunABenchmarkThroughJmh() throws Exception {
    Process jmh =
        Program.start(
            arguments(
                "jmh LogBenchmark.commit -p variant=memory -f 0 -wi 0 -i 1 -r 100ms -foe true"));
    String output = Program.rest(jmh);

    assertEquals(0, jmh.waitFor(), output);
    assertTrue(output.matches("(?s).*\nLogBenchmark.commit .* ops/s.*"), output);
  }

  private Observation observation() {
    return RunDirectory.open(path("OUT")).observations().all().getFirst();
  }

  private String succeed(String command) throws IOException {
    Invocation ended = Invocation.of(arguments(command));
    assertEquals(0, ended.code(), ended::toString);
    return ended.out();
  }

  private String[] arguments(String command) throws IOException {
    Map<String, String> paths =
        Map.of(
            "PROFILE",
                folder.profile("group", "- {benchmark: commit, threadKind: callbacks, writers: 4}"),
            "DATA", path("DATA").toString(),
            "OUT", path("OUT").toString());
    return Stream.of(command.split(" "))
        .map(word -> paths.getOrDefault(word, word))
        .toArray(String[]::new);
  }

  private Path path(String name) {
    return folder.path().resolve(name);
  }

  @Test
  void shouldNotPassIfEveryBenchmarkOfJmhFails() throws Exception {
    Process jmh = Program.start(arguments("jmh LogBenchmark.commit -p variant=nosuch -f 0"));
    String output = Program.rest(jmh);

    assertEquals(1, jmh.waitFor(), output);
    assertTrue(output.contains("every benchmark failed"), output);
  }
}
