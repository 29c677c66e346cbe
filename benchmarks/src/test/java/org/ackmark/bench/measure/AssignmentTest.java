package org.ackmark.bench.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.process.JvmAssignment;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.Logs;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.results.model.Breakdown;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AssignmentTest {
  @Test
  void knobThatIsLostOnItsWayIntoTheJvm() {
    Assignment assignment = Assignment.byHand("group", "none", "/data", 100, 8, 7, 3, 9);
    String argument = JvmAssignment.argument(assignment);
    String json = argument.substring(argument.indexOf('=') + 1);
    assertEquals(assignment, JvmAssignment.parse(json, Assignment.class));
  }

  @Test
  void shouldNotOpenAnotherLogThanWasAssigned() {
    LogSpec async = LogSpec.of(WalOptions.of(Variant.ASYNC));
    List<LogSpec> logs =
        List.of(
            async,
            async.on(Replication.labelled("log-3-2-2-synced-processes")),
            LogSpec.ofEngine(Replication.labelled("ratis-3-2-2-received").orElseThrow()),
            Logs.required("plain-file"),
            Logs.required("broken"));
    for (LogSpec log : logs) {
      MeasuredLog measured =
          MeasuredLog.of(log, Path.of("/data"), 1024, null, Path.of("/run"), "histogram");
      Assignment ours =
          new Assignment(
              log.name(), measured, 8, 1, 2, 3, 4, 5, 6, "turns", TrialRules.of(WarmUp.AUTO, true));
      String json = JvmAssignment.argument(ours).split("=", 2)[1];
      LogSpec read = JvmAssignment.parse(json, Assignment.class).log().spec();
      assertEquals(log.label(), read.label());
      assertEquals(log.options(), read.options());
    }
  }

  @Test
  void shouldNeitherLoseDetailsNorHandThemToTheNextTrial(@TempDir Path folder) throws IOException {
    Assignment assignment = Assignment.byHand("group", "none", folder.toString(), 1, 1, 1, 0, 0);
    Breakdown breakdown = new Breakdown(null, new Breakdown.Timeline(1, List.of(7L)), null);
    Assignment.Details details = new Assignment.Details(List.of(), breakdown);
    assignment.leave(details);
    assertEquals(details, assignment.takeDetails());
    assertEquals(new Assignment.Details(List.of(), Breakdown.NONE), assignment.takeDetails());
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
