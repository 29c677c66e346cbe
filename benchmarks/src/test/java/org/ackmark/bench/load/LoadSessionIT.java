package org.ackmark.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.engine.LoadMain;
import org.ackmark.bench.engine.LoadResult;
import org.ackmark.bench.measure.Assignment;
import org.ackmark.bench.measure.TrialRules;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.measure.Worker;
import org.ackmark.bench.measure.open.Arrival;
import org.ackmark.bench.measure.open.OpenLoad;
import org.ackmark.bench.objective.SloParser;
import org.ackmark.bench.process.Interruption;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.LoadSubjects;
import org.ackmark.bench.profile.Parameter;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.run.DiskFolder;
import org.ackmark.bench.session.RecordedSession;
import org.ackmark.bench.session.RecordedSession.Recorded;
import org.ackmark.bench.session.RunConsole;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.results.judge.answer.LoadAnswer;
import org.ackmark.results.judge.load.RateTrial;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Slo;
import org.ackmark.results.model.Status;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.show.report.Printout;
import org.ackmark.results.show.table.ResultTable;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.results.store.latency.HistogramFiles;
import org.ackmark.results.store.latency.LatencyInterval;
import org.ackmark.results.store.latency.Timing;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LoadSessionIT {
  private static final long MS = 1_000_000;

  /** So long that a disk acknowledges something in it, however busy the machine is. */
  private static final long WINDOW_NS = 1_500 * MS;

  /** So low that no machine falls behind, and high enough for a median. */
  private static final long RATE = 40;

  private static void assertMeasured(Path out, Observation observation, long rate) {
    assertTrue(
        List.of(Status.OK, Status.DISTURBED, Status.MISSED).contains(observation.status()),
        observation::why);
    assertEquals("load", observation.point().benchmark());
    assertEquals(ThreadKind.CALLBACKS, observation.point().threadKind());
    assertEquals(Optional.of(rate), observation.point().params().value("ratePerSecond"));
    assertTrue(observation.cost().commits() > 0);
    assertTrue(
        observation
            .metrics()
            .keySet()
            .containsAll(
                List.of(
                    "fastestResponseNs",
                    "responseP50Ns",
                    "responseMaxNs",
                    "achievedPerSecond",
                    "blockedSends",
                    "clampedValues")));
    List<LatencyInterval> intervals =
        HistogramFiles.readLog(out.resolve("histograms/" + observation.histogram() + ".hlog"));
    long responses = LatencyInterval.merged(intervals, Timing.RESPONSE).count();
    assertEquals(responses, LatencyInterval.merged(intervals, Timing.SERVICE).count());
    double offered = observation.metrics().get("offeredPerSecond") * observation.durationNs() / 1e9;
    assertEquals(Math.round(offered), responses, "every record that was due was timed");
  }

  @Test
  void shouldMarkWhatWasLoadedOnSeveralReplicas() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      Path data = Files.createDirectory(folder.path().resolve("data"));
      Path out = folder.path().resolve("out");
      List<String> replicated = List.of("workloads.quorum=3/2/2", "workloads.level=written,synced");
      LoadPlan plan =
          plan(data, out, List.of("group"), List.of(RATE), SloParser.parse("max<1h"), replicated);
      Loaded outcome = run(plan);

      assertEquals(RunStatus.COMPLETE, outcome.run().status());
      assertEquals(outcome.observations(), RunDirectory.open(out).observations().all());
      assertEquals(2, outcome.observations().size());
      Observation written = outcome.observations().getFirst();
      Observation synced = outcome.observations().getLast();
      outcome.observations().forEach(observation -> assertMeasured(out, observation, RATE));
      assertEquals("3/2/2 WRITTEN", Replication.of(written.point()).orElseThrow().label());
      assertEquals("3/2/2 SYNCED", Replication.of(synced.point()).orElseThrow().label());
      assertEquals(Guarantee.PROCESS_CRASH, written.point().guarantee());
      assertEquals(Guarantee.POWER_LOSS, synced.point().guarantee());
      assertTrue(synced.cost().syncsPerCommit() > 0, synced::toString);
      assertTrue(
          written.cost().bytesPerCommit() > 2 * 1000, "those of all replicas: " + written.cost());
      String table = ResultTable.of(outcome.observations()).render(TableStyle.plain());
      assertTrue(table.contains("2 of 3  written") && table.contains("2 of 3  synced"), table);
      assertTrue(table.contains("ratePerSecond " + RATE), table);
      String text = Printout.read(out, false).document().render(TableStyle.plain().ascii());
      assertTrue(text.contains("group 2 of 3 synced: survives power loss"), text);
      assertTrue(
          text.contains("group 2 of 3 written meets the response time objective max<1h"), text);
    }
  }

  @Test
  void shouldSayWhyReplicasCanNotBeLoaded() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      Path data = Files.createDirectory(folder.path().resolve("data"));
      Path out = folder.path().resolve("out");
      LoadPlan plan =
          plan(
              data,
              out,
              List.of("group"),
              List.of(400L),
              null,
              List.of("workloads.quorum=3/2/2", "workloads.placement=processes"));
      LogSpec subject = plan.subjects().getFirst();
      Path file = Files.writeString(folder.path().resolve("file"), "no folder");
      LoadResult result = failed(MeasuredLog.of(subject, file, 1000, null, null, "broken"));
      assertTrue(result.failure().contains("file"), result.failure());
    }
  }

  @Test
  void shouldSayWhyNoResultCouldBeWritten() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      Path file = Files.writeString(folder.path().resolve("file"), "no folder");
      LoadPlan plan = plan(folder.path(), folder.path(), List.of("group"), List.of(1L), null);
      LoadResult result =
          failed(
              MeasuredLog.of(plan.subjects().getFirst(), folder.path(), 1000, null, file, "full"));
      assertTrue(result.failure().contains(file.toString()), result.failure());
    }
  }

  @Test
  void shouldKeepWhyALoadFailed() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      Path data = Files.createDirectory(folder.path().resolve("data"));
      Path out = folder.path().resolve("out");
      LoadPlan plan = plan(data, out, List.of("group"), List.of(500L), null);

      Path file = Files.writeString(folder.path().resolve("file"), "no folder");
      LoadResult result =
          failed(MeasuredLog.of(plan.subjects().getFirst(), file, 1000, null, null, "broken"));
      assertTrue(result.failure().contains("file"), result.failure());
      Observation observation = OpenLoops.observed(plan, plan.rows().getFirst().at(500), 0, result);
      assertEquals(Status.FAILED, observation.status());
      assertEquals(result.failure(), observation.reason());
    }
  }

  private static LoadResult failed(MeasuredLog log) throws Exception {
    OpenLoad.Offer offer =
        new OpenLoad.Offer(ThreadKind.CALLBACKS, 8, Arrival.CONSTANT, 100, 1, null);
    LoadMain.Request request =
        new LoadMain.Request(
            Assignment.ofCommits(log, 8).withRules(TrialRules.of(WarmUp.NONE, true)),
            offer,
            /* puts= */ false,
            100 * MS,
            0,
            /* newFiles= */ false,
            /* mayRepeat= */ false,
            /* settles= */ false,
            /* leadsIn= */ false);
    try (Worker worker = Worker.of(LoadMain.class)) {
      return LoadResult.failed(worker.call(request, 0).failure());
    }
  }

  @Test
  void shouldTryOnlyTheRatesThatAStoppedLoadHasLeft() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      Path data = Files.createDirectory(folder.path().resolve("data"));
      Path out = folder.path().resolve("out");
      LoadPlan plan =
          plan(data, out, List.of("group"), List.of(300L, 500L), SloParser.parse("max<1h"));
      Observation kept = run(plan).observations().getFirst();
      RunDirectory results = RunDirectory.reopen(out, Redactor.none());
      results.write(results.run().ended(RunStatus.INTERRUPTED, "stopped", Instant.now()));
      Path file = out.resolve(RunDirectory.OBSERVATIONS);
      Files.writeString(file, Files.readAllLines(file).getFirst() + "\n");

      Loaded outcome = run(resumed(plan, data, out));
      assertEquals(2, outcome.observations().size());
      assertEquals(kept, outcome.observations().getFirst());
      assertEquals(List.of(300L, 500L), rates(outcome));
      assertEquals(outcome.observations(), results.observations().all());
      String text = Printout.read(out, false).document().render(TableStyle.plain());
      assertTrue(text.contains(" 300 ") && text.contains(" 500 "), text);
    }
  }

  @Test
  void shouldAlternateTheRowsAndResumeWithinABlock() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      Path data = Files.createDirectory(folder.path().resolve("data"));
      Path out = folder.path().resolve("out");
      LoadPlan plan =
          plan(data, out, List.of("buffered"), List.of(RATE), null)
              .withWindowNs(200 * MS)
              .withBlocks(2);
      Point row = plan.rows().getFirst();
      plan = plan.withRows(List.of(row.with(Parameter.RECORD_BYTES, 100), row));
      List<Observation> kept = run(plan).observations().subList(0, 3);
      RunDirectory results = RunDirectory.reopen(out, Redactor.none());
      results.write(results.run().ended(RunStatus.INTERRUPTED, "stopped", Instant.now()));
      Path file = out.resolve(RunDirectory.OBSERVATIONS);
      Files.write(file, Files.readAllLines(file).subList(0, 3));

      List<Observation> all = run(resumed(plan, data, out)).observations();
      assertEquals(
          List.of(100, 1000, 1000, 100), all.stream().map(it -> it.point().recordBytes()).toList());
      assertEquals(kept.getLast().startedAt(), all.get(2).startedAt());
      assertTrue(all.getLast().cost().bytesPerCommit() < 1000, all.getLast()::toString);
      assertTrue(all.get(2).cost().bytesPerCommit() > 500, all.get(2)::toString);
    }
  }

  @Test
  @Tag("deep")
  void shouldMeasureACurveAtCommonRatesAndResumeIt() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      Path data = Files.createDirectory(folder.path().resolve("data"));
      Path out = folder.path().resolve("out");
      LoadPlan plan =
          plan(data, out, List.of("sync", "mmap"), List.of(), null)
              .withWindowNs(100 * MS)
              .withBlocks(2);
      List<Observation> all = run(plan).observations();
      RunDirectory results = RunDirectory.reopen(out, Redactor.none());
      results.write(results.run().ended(RunStatus.INTERRUPTED, "stopped", Instant.now()));
      Path file = out.resolve(RunDirectory.OBSERVATIONS);
      Files.write(file, Files.readAllLines(file).subList(0, all.size() - 1));

      Loaded outcome = run(resumed(plan, data, out));

      List<Observation> again = outcome.observations();
      // A failure ends its row, which goes on if the repetition succeeds.
      long compared = all.getLast().status() == Status.FAILED ? all.size() : Long.MAX_VALUE;
      assertEquals(
          all.stream().map(Observation::point).toList(),
          again.stream().limit(compared).map(Observation::point).toList(),
          () -> all.getLast().status() + ": " + all.getLast().why());
      assertEquals(all.get(all.size() - 2).startedAt(), again.get(all.size() - 2).startedAt());
      assertEquals(all.get(0).point().params(), all.get(1).point().params());
      double warmUpMs = all.get(1).metrics().get("warmUpNs") / MS;
      assertTrue(warmUpMs < 120_000, "the last sync was timed by another clock: " + warmUpMs);
      String text = Printout.read(out, false).document().render(TableStyle.plain());
      assertTrue(text.contains("median of 2 blocks") && text.contains("highest rate"), text);
    }
  }

  private static List<Long> rates(Loaded outcome) {
    return outcome.variants().getFirst().trials().stream().map(RateTrial::ratePerSecond).toList();
  }

  private static LoadPlan resumed(LoadPlan plan, Path data, Path out) {
    SessionOptions session =
        SessionOptions.in(data).withResume(Optional.of(out)).withAllowBusy(true);
    return plan.withSession(session);
  }

  @Test
  void shouldMissARateThatNoLogCanHold() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      Path data = Files.createDirectory(folder.path().resolve("data"));
      Loaded outcome =
          run(data, folder.path().resolve("out"), List.of("sync"), List.of(1_000_000L), "p99<1h");
      Observation observation = outcome.observations().getFirst();
      assertEquals(Status.MISSED, observation.status());
      assertTrue(observation.reason().contains("the final backlog was"), observation.reason());
      assertTrue(observation.metrics().get("recordsGivenUp") > 0);
      assertTrue(outcome.answer().missedGivenRate());
      assertEquals(
          Outcome.NOT_MET, outcome.answer().outcome(List.of()), "a missed rate meets no objective");
      String text = Printout.read(outcome.results(), false).document().render(TableStyle.plain());
      assertTrue(text.contains("1,000,000/s missed its rate"), text);
    }
  }

  private static LoadPlan plan(
      Path data, Path out, List<String> variants, List<Long> rates, Slo slo) {
    return plan(data, out, variants, rates, slo, List.of());
  }

  private static LoadPlan plan(
      Path data,
      Path out,
      List<String> variants,
      List<Long> rates,
      Slo slo,
      List<String> replication) {
    return new LoadPlan(
        SessionOptions.in(data)
            .withOut(Optional.of(out))
            .withAllowBusy(true)
            .withCommand(List.of("load")),
        OpenLoops.rows(
            LoadSubjects.named(
                variants,
                Change.parse(List.of("log.segmentBytes=1MiB")),
                Change.parse(replication),
                List.of(),
                Optional.empty()),
            Arrival.POISSON,
            64,
            1000),
        List.of("log.segmentBytes=1MiB"),
        rates,
        Optional.ofNullable(slo),
        WINDOW_NS,
        /* lengthens= */ false,
        WarmUp.fixed(100 * MS),
        1,
        /* cleansAll= */ true,
        /* blocks= */ 1);
  }

  private static Loaded run(
      Path data, Path out, List<String> variants, List<Long> rates, String slo) throws Exception {
    return run(plan(data, out, variants, rates, SloParser.parse(slo)));
  }

  private record Loaded(
      Run run, Path results, List<Observation> observations, List<VariantOutcome> variants) {
    LoadAnswer answer() {
      return LoadAnswer.of(run, observations);
    }
  }

  private static Loaded run(LoadPlan plan) throws Exception {
    ByteArrayOutputStream notes = new ByteArrayOutputStream();
    try (PrintStream stream = new PrintStream(notes, true, StandardCharsets.UTF_8);
        Interruption interruption = new Interruption()) {
      LoadSession load = new LoadSession(plan);
      Recorded recorded =
          RecordedSession.run(plan.session(), load, new RunConsole(stream, false), interruption)
              .orElseThrow(() -> new AssertionError(notes.toString(StandardCharsets.UTF_8)));
      return new Loaded(
          recorded.run(),
          recorded.results().path(),
          recorded.observations(),
          load.outcome().variants());
    }
  }
}
