package org.ackmark.bench.run;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.load.LoadPlan;
import org.ackmark.bench.measure.open.Arrival;
import org.ackmark.bench.profile.Benchmark;
import org.ackmark.bench.profile.Limits;
import org.ackmark.bench.profile.Parameter;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.answer.ThirdPartyComparison;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.store.json.Redactor;

/**
 * Plans the open-loop load test that runs after Ackmark's logs have been compared with third-party
 * logs. The results of the load test are saved as a separate run.
 */
final class RaceLoad {
  /** The subdirectory of the comparison run that holds the load test's results. */
  static final String FOLDER = "open-load";

  private static final long MAX_IN_FLIGHT = 4096;

  private RaceLoad() {}

  /**
   * Returns a load on the logs that were compared at the highest rate of a third-party log, each
   * once in each block; empty if the profile asks for none, or no other log was measured.
   *
   * @param results the directory of the race
   */
  static Optional<LoadPlan> after(RunPlan race, ThirdPartyComparison rivals, Path results) {
    List<Integer> percents = race.profile().openLoadPercents();
    return rivals
        .peak()
        .filter(_ -> !percents.isEmpty())
        .map(peak -> plan(race, peak, percents, results));
  }

  static LoadPlan plan(
      RunPlan race, ThirdPartyComparison.Peak peak, List<Integer> percents, Path results) {
    List<LogSpec> logs =
        race.profile().logs().stream().filter(log -> peak.logs().contains(log.label())).toList();
    Limits limits = race.profile().limits();
    Point workload =
        new Point(
            logs.getFirst(),
            Benchmark.COMMIT,
            ThreadKind.CALLBACKS,
            Map.of(
                Parameter.WRITERS,
                MAX_IN_FLIGHT,
                Parameter.RECORD_BYTES,
                (long) peak.recordBytes()),
            BackgroundPlace.ALONE,
            new Point.Offer(Arrival.POISSON, 0));
    return LoadPlan.on(inFolder(race.session(), results), workload, logs)
        .blocks(race.profile().blocks())
        .ratesPerSecond(
            percents.stream()
                .map(percent -> LoadPlan.roundedRate(peak.perSecond() * percent / 100))
                .distinct()
                .toList())
        .slo(Optional.empty())
        .windowNs(limits.timeNs())
        .warmUp(limits.warmUp())
        .seed(race.schedule().seed())
        .build();
  }

  /** The disk may still be busy with the files that the race has just deleted. */
  private static SessionOptions inFolder(SessionOptions race, Path results) {
    // The new run would hide only its own directory, and the command names that of the race.
    Redactor redactor =
        results.isAbsolute() ? Redactor.standard().hiding(results, "out") : Redactor.none();
    return SessionOptions.in(race.directory())
        .withOut(Optional.of(results.resolve(FOLDER)))
        .withAllowBusy(true)
        .withPrivateOptions(race.privateOptions())
        .withCommand(race.command().stream().map(redactor::redact).toList());
  }
}
