package org.ackmark.bench.measure;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.process.JvmAssignment;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.Logs;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class AssignmentTest {
  @Test
  void knobThatIsLostOnItsWayIntoTheJvm() {
    Assignment assignment = Assignment.byHand("group", "none", "/data", 100, 8, 7, 3, 9);
    String argument = JvmAssignment.argument(assignment);
    String json = argument.substring(argument.indexOf('=') + 1);
    assertEquals(assignment, JvmAssignment.parse(json, Assignment.class));
  }

  /** Its JSON is also read by released builds, which know no other fields. */
  @Test
  void fieldThatAReleasedBuildDoesNotFind() throws Exception {
    MeasuredLog log =
        new MeasuredLog(
            WalOptions.of(Variant.GROUP), "foreign", "/data", 1, null, null, "/run", "histogram");
    String argument =
        JvmAssignment.argument(new Assignment("label", log, 1, 0, 1, 50, 1, 1, 1, "turns"));
    Map<?, ?> fields =
        new JsonMapper().readValue(argument.substring(argument.indexOf('=') + 1), Map.class);
    assertEquals(
        "backgroundBytesPerSecond bytes directory foreignLog getPercent histogram keys label"
            + " logBytes options recordBytes runDirectory turns warmUpBytes writers",
        fields.keySet().stream().map(Object::toString).sorted().collect(joining(" ")));
    assertEquals("-Dackmark.assignment", argument.substring(0, argument.indexOf('=')));
  }

  @Test
  void shouldWriteAndReadEachKindOfLogLikeTheRelease() throws IOException {
    LogSpec async = LogSpec.of(WalOptions.of(Variant.ASYNC));
    List<LogSpec> logs =
        List.of(
            async,
            async.on(Replication.labelled("log-3-2-2-synced-processes")),
            LogSpec.ofEngine(Replication.labelled("ratis-3-2-2-received").orElseThrow()),
            Logs.required("plain-file"),
            Logs.required("broken"));
    List<String> released =
        Files.readAllLines(Path.of("src/test/resources/released/assignments.jsonl"));
    assertEquals(logs.size(), released.size());
    for (int i = 0; i < logs.size(); i++) {
      LogSpec log = logs.get(i);
      MeasuredLog measured =
          MeasuredLog.of(log, Path.of("/data"), 1024, null, Path.of("/run"), "histogram");
      Assignment ours = new Assignment(log.name(), measured, 8, 1, 2, 3, 4, 5, 6, "turns");
      assertEquals("-Dackmark.assignment=" + released.get(i), JvmAssignment.argument(ours));
      LogSpec read = JvmAssignment.parse(released.get(i), Assignment.class).log().spec();
      assertEquals(log.label(), read.label());
      assertEquals(log.options(), read.options());
    }
  }

  @Test
  void unknownVariantByHandThatIsTakenForAnother() {
    IllegalArgumentException e =
        assertThrows(
            IllegalArgumentException.class,
            () -> Assignment.byHand("grup", "none", "/data", 1, 1, 1, 0, 0));
    assertTrue(e.getMessage().contains("grup"), e.getMessage());
  }
}
