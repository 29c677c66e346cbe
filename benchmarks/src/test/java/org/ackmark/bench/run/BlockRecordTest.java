package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.engine.ClosedLoopBottleneck;
import org.ackmark.bench.engine.ObservationAttempt;
import org.ackmark.bench.engine.PlannedObservation;
import org.ackmark.bench.machine.WriteCaps;
import org.ackmark.bench.measure.TrialResult;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.profile.ProfileReader;
import org.ackmark.bench.session.BlockRecord;
import org.ackmark.bench.session.Floors;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Readings;
import org.ackmark.results.show.table.ResultTable;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlockRecordTest {
  private static final Floors FLOORS = Floors.NONE;
  private static final long USUAL_NS = 200_000;

  @TempDir Path directory;

  /** Another process wrote during the observation of {@code group} with one writer in block 1. */
  @Test
  void shouldMarkOnlyTheDisturbedRow() {
    String table = table(1);
    List<String> marked = table.lines().filter(line -> line.startsWith("~ ")).toList();
    assertEquals(2, marked.size(), table); // the row, and why
    assertTrue(marked.getFirst().startsWith("~ group  "), table);
    assertTrue(marked.getLast().contains("the disk did 500 syncs/s before the measurement"), table);
    assertTrue(table.contains("varied between 500 and 5,000 syncs/s during the run."), table);
  }

  @Test
  void shouldShowTheBlockCountOfARowWithADisturbedBlock() {
    String table = table(2);
    assertEquals(0, table.lines().filter(line -> line.startsWith("~ ")).count(), table);
    assertTrue(
        table.contains("based on 1 of 2 blocks (disturbed blocks excluded): group (writers 1)"),
        table);
  }

  private String table(int blocks) {
    Profile profile = ProfileReader.read("quick", List.of("blocks=" + blocks));
    RunDirectory results = RunDirectory.createAt(directory.resolve("run"), Redactor.none());
    BlockRecord record = new BlockRecord(results.observationLog(), List.of());
    List<PlannedObservation> planned = Schedule.of(profile, 1).observations();
    for (int block = 0; block < blocks; block++) {
      record.begin(FLOORS);
      for (PlannedObservation each : planned) {
        if (each.block() == block) {
          record.add(attempt(each));
        }
      }
      record.end(FLOORS);
    }
    return ResultTable.of(record.observations()).render(TableStyle.plain().withWidth(120));
  }

  private static ObservationAttempt attempt(PlannedObservation subject) {
    boolean disturbed =
        subject.fileName().startsWith("group_commit_platform-1_") && subject.block() == 0;
    boolean syncs = subject.log().syncs();
    Map<Metric, Double> metrics =
        Map.of(
            Metric.STARTED_AT_MS, 1e12,
            Metric.ACTIVE_NS, 1e9,
            Metric.COMMITS, 5_000.0,
            Metric.WRITES, 5_000.0,
            Metric.SYNCS, syncs ? 5_000.0 : 0,
            Metric.WRITTEN_BYTES, 5e6);
    return new ObservationAttempt(
        subject,
        subject.log(),
        Instant.EPOCH,
        new TrialResult(
            null, new Readings(metrics), Latency.none(), null, List.of(), Breakdown.NONE),
        syncs ? Long.valueOf(disturbed ? 10 * USUAL_NS : USUAL_NS) : null,
        syncs ? Long.valueOf(USUAL_NS) : null,
        new ClosedLoopBottleneck(2, null, new WriteCaps(null, null), false));
  }
}
