package org.ackmark.bench.load;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.ackmark.bench.engine.LoadMetrics;
import org.ackmark.bench.engine.LoadResult;
import org.ackmark.bench.engine.PlannedObservation;
import org.ackmark.bench.measure.open.Arrival;
import org.ackmark.bench.profile.Benchmark;
import org.ackmark.bench.profile.Parameter;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.session.Floors;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ThreadKind;

/** Makes the rows and the attempts of open loops, for tests. */
public final class OpenLoops {
  private OpenLoops() {}

  static List<Point> rows(List<LogSpec> logs, Arrival arrival, long writers, long... recordBytes) {
    return LoadPlan.rows(
        LongStream.of(recordBytes)
            .mapToObj(bytes ->
                new Point(
                    logs.getFirst(),
                    Benchmark.COMMIT,
                    ThreadKind.CALLBACKS,
                    Map.of(Parameter.WRITERS, writers, Parameter.RECORD_BYTES, bytes),
                    BackgroundPlace.ALONE,
                    new Point.Offer(arrival, 0)))
            .toList(),
        logs);
  }

  static Observation observed(LoadPlan plan, Point point, long capacity, LoadResult result) {
    PlannedObservation subject = new PlannedObservation(0, 0, point, null);
    return new LoadMetrics(subject, point.log(), plan.slo(), capacity, Instant.EPOCH, result)
        .observation(Floors.NONE, null);
  }

  /** Returns for each row whether its log is never cleaned. */
  public static List<Boolean> grow(LoadPlan plan) {
    return plan.rows().stream().map(it -> new LoadSpace(plan, it).grows()).toList();
  }
}
