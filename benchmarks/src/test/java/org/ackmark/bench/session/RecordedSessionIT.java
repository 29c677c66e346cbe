package org.ackmark.bench.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.DirectoryLock;
import org.ackmark.bench.process.Interruption;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.store.DurableFile;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordedSessionIT {
  private static final int OBSERVATIONS = 3;

  @TempDir Path folder;
  private Path out;

  @BeforeEach
  void chooseResults() {
    out = folder.resolve("out");
  }

  /** Makes three equal observations; the disk fails after a given number. */
  private record Counting(int methodVersion, String asked, long seed, int failsAfter)
      implements Experiment {
    @Override
    public Identity identity() {
      return new Identity(methodVersion, "counting", Map.of("asked", asked), seed);
    }

    @Override
    public long neededBytes() {
      return 1;
    }

    @Override
    public List<String> announcement() {
      return List.of();
    }

    @Override
    public boolean isTimed() {
      return false;
    }

    @Override
    public ExperimentEnd measure(Recording recording) throws IOException {
      assertTrue(Files.isDirectory(recording.folder("work")));
      BlockRecord record =
          new BlockRecord(recording.results().observationLog(), recording.observed());
      record.begin(Floors.NONE);
      while (record.size() < OBSERVATIONS) {
        if (record.size() == failsAfter) {
          throw new IOException("the disk is gone");
        }
        Observation observation = observation(record.size());
        record.add((before, after) -> observation);
        record.end(record.before());
      }
      return ExperimentEnd.of(record.observations());
    }

    private static Observation observation(int block) {
      Point point =
          new Point(
              "commit",
              "group",
              Guarantee.POWER_LOSS,
              1,
              ThreadKind.PLATFORM,
              1024,
              Parameters.none());
      return Observation.of(point, block, 0).time(Instant.now(), 0).skipped("not measured");
    }
  }

  private RunStatus run(Experiment experiment, boolean resumes) throws Exception {
    SessionOptions options =
        SessionOptions.in(folder.resolve("data"))
            .withOut(resumes ? Optional.empty() : Optional.of(out))
            .withResume(resumes ? Optional.of(out) : Optional.empty())
            .withCommand(List.of("count"));
    PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
    try (Interruption interruption = new Interruption()) {
      return RecordedSession.run(options, experiment, new RunConsole(nowhere, false), interruption)
          .orElseThrow()
          .run()
          .status();
    }
  }

  @Test
  void shouldMeasureOnlyTheRestWhenResumed() throws Exception {
    assertThrows(IOException.class, () -> run(new Counting(1, "a", 7, 2), false));
    RunDirectory results = RunDirectory.open(out);
    assertEquals(RunStatus.FAILED, results.run().status());
    assertTrue(results.run().reason().contains("the disk is gone"), results.run().reason());
    List<Observation> before = results.observations().all();
    assertEquals(2, before.size());
    assertFalse(Files.exists(folder.resolve("data").resolve("work")), "its folder is left");

    assertEquals(RunStatus.COMPLETE, run(new Counting(1, "a", 7, -1), true));
    List<Observation> after = results.observations().all();
    assertEquals(OBSERVATIONS, after.size());
    assertEquals(before, after.subList(0, 2));
    assertEquals(RunStatus.COMPLETE, results.run().status());
  }

  @Test
  void shouldDropAPartialLineWhenResumed() throws Exception {
    RunDirectory results = RunDirectory.createAt(out, Redactor.none());
    Files.writeString(out.resolve(RunDirectory.OBSERVATIONS), "{\"benchmark\":\"com");
    BlockRecord record = new BlockRecord(results.observationLog(), List.of());
    record.begin(Floors.NONE);
    record.add((before, after) -> Counting.observation(0));
    assertEquals(1, results.completeObservations().size());
  }

  @Test
  void shouldNotResumeADifferentRun() throws Exception {
    assertThrows(IOException.class, () -> run(new Counting(1, "a", 7, 1), false));
    assertRefused("with method version 1, not 2", new Counting(2, "a", 7, -1));
    assertRefused("with the profile", new Counting(1, "b", 7, -1));
    assertRefused("with seed 7, not 8", new Counting(1, "a", 8, -1));
    assertEquals(1, RunDirectory.open(out).observations().all().size());
  }

  private void assertRefused(String why, Experiment other) {
    UsageException refusal = assertThrows(UsageException.class, () -> run(other, true));
    assertTrue(refusal.getMessage().contains(why), refusal.getMessage());
  }

  @Test
  void shouldNotResumeARunThatIsStillRunning() throws Exception {
    assertThrows(IOException.class, () -> run(new Counting(1, "a", 7, 1), false));
    try (DirectoryLock _ = DirectoryLock.take(out).orElseThrow()) {
      assertRefused("still running", new Counting(1, "a", 7, -1));
    }
    assertEquals(RunStatus.COMPLETE, run(new Counting(1, "a", 7, -1), true));
    assertFalse(Files.exists(out.resolve(DirectoryLock.FILE)));
  }

  @Test
  void shouldNotRefuseARunThatWasKilledBeforeItsFirstFilesWereWritten() throws Exception {
    Path left = Files.createDirectory(out).resolve(DurableFile.TEMPORARY + "1-1.tmp");
    Files.writeString(left, "{\"schemaVer");
    assertThrows(IOException.class, () -> run(new Counting(1, "a", 7, 0), false));
    assertFalse(Files.exists(left));

    Files.delete(out.resolve(RunDirectory.OBSERVATIONS));
    Files.delete(out.resolve(RunDirectory.ENVIRONMENT));
    assertEquals(RunStatus.COMPLETE, run(new Counting(1, "a", 7, -1), true));
    assertEquals(1, RunDirectory.open(out).environment().targets().size());
  }

  @Test
  void shouldMixNoResults() throws Exception {
    run(new Counting(1, "a", 7, -1), false);
    assertThrows(ResultsException.class, () -> run(new Counting(1, "a", 7, -1), false));
    assertEquals(OBSERVATIONS, RunDirectory.open(out).observations().all().size());
  }
}
