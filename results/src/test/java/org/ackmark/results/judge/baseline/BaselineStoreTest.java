package org.ackmark.results.judge.baseline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.ackmark.results.judge.compare.Runs;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Samples;
import org.ackmark.results.store.ObservationLog;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.json.Redactor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BaselineStoreTest {
  private static final Instant NOW = Samples.START.plus(Duration.ofDays(10));

  @TempDir private Path folder;

  @Test
  void shouldBecomeValidWithTheThirdRunAndOnlyMentionItsDates() {
    BaselineStore store = new BaselineStore(folder.resolve("baselines"));
    StoredRun first = run("a", 0);
    store.promote(first, "main");
    store.promote(run("b", 1), "main");
    assertFalse(store.of(first, "main").orElseThrow().isValid());
    store.promote(run("c", 2), "main");
    Baseline oneDay = store.of(first, "main").orElseThrow();
    assertTrue(oneDay.isValid() && oneDay.sentence(NOW).contains("from one day"));
    store.promote(run("d", 30), "main");

    Baseline valid = store.of(first, "main").orElseThrow();
    assertEquals("main is valid: 4 runs on 2 days", valid.sentence(NOW));
    assertEquals(
        List.of("a", "b", "c", "d"), valid.runs().stream().map(r -> r.run().id()).toList());
    String late = valid.sentence(NOW.plus(Duration.ofDays(100)));
    assertTrue(late.contains("the machine may have changed"), late);
  }

  @Test
  void shouldNeitherMixNorLoseRunsThatArePromotedAtOnce() throws Exception {
    Path root = folder.resolve("baselines");
    List<Callable<Path>> jobs = new ArrayList<>();
    for (int job = 0; job < 8; job++) {
      StoredRun made = Runs.single("out", Samples.START.plusSeconds(job), 3, 1e5 + job);
      StoredRun run = Night.written(made, folder.resolve("job-" + job));
      jobs.add(() -> new BaselineStore(root).promote(run, "main"));
    }
    try (ExecutorService threads = Executors.newFixedThreadPool(jobs.size())) {
      List<Future<Path>> copies = threads.invokeAll(jobs);
      for (int job = 0; job < jobs.size(); job++) {
        for (String file : List.of("run.json", "observations.jsonl")) {
          Path original = folder.resolve("job-" + job).resolve(file);
          assertEquals(-1, Files.mismatch(original, copies.get(job).get().resolve(file)));
        }
      }
    }
  }

  @Test
  void shouldKeepSeveralBaselinesOfOneMachineApart() {
    BaselineStore store = new BaselineStore(folder.resolve("baselines"));
    store.promote(run("a", 0), "main");
    store.promote(run("b", 1), "release-1.0");
    assertEquals(List.of("main", "release-1.0"), store.all().stream().map(Baseline::name).toList());
    assertFalse(store.of(run("x", 2), "other").isPresent());
  }

  @Test
  void shouldStoreARunOnlyOnceAndRejectOneThatIsNotComplete() {
    BaselineStore store = new BaselineStore(folder.resolve("baselines"));
    StoredRun run = run("a", 0);
    assertEquals(store.promote(run, "main"), store.promote(run, "main"));
    StoredRun stopped = written("b", Samples.START, RunStatus.INTERRUPTED);
    ResultsException e = assertThrows(ResultsException.class, () -> store.promote(stopped, "main"));
    assertTrue(e.getMessage().contains("not complete"), e::getMessage);
    assertThrows(IllegalArgumentException.class, () -> store.promote(run, "../x"));
  }

  @Test
  void shouldNotSkipAnUnreadableBaseline() throws Exception {
    BaselineStore store = new BaselineStore(folder.resolve("baselines"));
    StoredRun run = run("a", 0);
    Path copy = store.promote(run, "main");
    Files.writeString(copy.resolve("observations.jsonl"), "{\"broken\n{}\n");
    assertThrows(ResultsException.class, () -> store.of(run, "main"));
  }

  private StoredRun run(String id, int hours) {
    return written(id, Samples.START.plus(Duration.ofHours(hours)), RunStatus.COMPLETE);
  }

  private StoredRun written(String id, Instant startedAt, RunStatus status) {
    StoredRun made = Runs.single(id, startedAt, 3, 1e5);
    RunDirectory directory = RunDirectory.createAt(folder.resolve(id), Redactor.none());
    Run run = made.run();
    directory.write(run.ended(status, status == RunStatus.COMPLETE ? null : "x", startedAt));
    directory.write(made.environment());
    try (ObservationLog log = directory.observationLog()) {
      for (Observation observation : made.observations()) {
        log.append(observation);
      }
    }
    return StoredRun.read(directory.path());
  }
}
