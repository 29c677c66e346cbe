package org.ackmark.results.judge.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.results.judge.baseline.Baseline;
import org.ackmark.results.judge.baseline.JudgedSeries;
import org.ackmark.results.judge.compare.Acceptance;
import org.ackmark.results.judge.compare.GateReplay;
import org.ackmark.results.judge.compare.RunLabel;
import org.ackmark.results.judge.compare.SeriesNotes;
import org.ackmark.results.judge.compare.SetupChange;
import org.ackmark.results.judge.compare.Slowdown;
import org.ackmark.results.judge.gate.GateResult;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quartiles;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Status;
import org.ackmark.results.stats.Standing;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.jmh.JmhSettings;

/** Turns the runs of one baseline into a time series for each benchmark. */
final class SeriesReader {
  private final Baseline baseline;
  private final Metric asked; // null for the one that the profile declares
  private final List<RunLabel> labels;
  private final boolean ended;
  private final Map<Point, String> failures = new HashMap<>();
  private final GateReplay gate;
  private final List<SequencedMap<Point, List<Observation>>> blocksByRun;
  private final List<String> setupChanges; // null for a run without any

  private record Read(Series series, List<LeftOut> leftOut) {}

  /**
   * Takes a distinct label for each run.
   *
   * @param result the verdict on the last run; null if the job has gone on in another series
   */
  SeriesReader(JudgedSeries judged, List<RunLabel> labels, Metric asked, GateResult result) {
    this.baseline = judged.series();
    this.gate = judged.replay();
    this.labels = labels;
    this.asked = asked;
    this.ended = result == null;
    Stream.ofNullable(result)
        .flatMap(it -> it.comparisons().stream())
        .flatMap(it -> it.judged().stream())
        .filter(it -> it.failure() != null)
        .forEach(it -> failures.put(withPackage(it.point()), it.failure()));
    this.blocksByRun =
        baseline.runs().parallelStream()
            .map(run ->
                Groups.by(
                    run.observations().stream().filter(o -> o.arm() == null).toList(),
                    Observation::point))
            .toList();
    this.setupChanges = IntStream.range(0, labels.size()).mapToObj(this::setupChange).toList();
  }

  /** A comparison adds the package to the names of benchmarks that it could not tell apart. */
  private static Point withPackage(Point point) {
    return point.jmhMode().isPresent() ? point.withJmhPackage() : point;
  }

  /** Returns the series. The name is that of a stored baseline, or null. */
  List<Series> read(String name, Consumer<LeftOut> leftOut) {
    List<Point> points =
        blocksByRun.stream().flatMap(it -> it.keySet().stream()).distinct().toList();
    List<Read> all = points.parallelStream().map(it -> read(it, name)).toList();
    all.forEach(it -> it.leftOut.forEach(leftOut));
    return all.stream().map(Read::series).filter(it -> !it.sessions().isEmpty()).toList();
  }

  private Read read(Point point, String name) {
    Metric metric = asked != null ? asked : primary(point);
    List<LeftOut> leftOut = new ArrayList<>();
    List<Session> sessions = sessions(point, metric, leftOut::add);
    boolean measured = blocksByRun.getLast().containsKey(point);
    String failure = failures.get(withPackage(point));
    Optional<SeriesNotes> notes =
        gate.notes(point, labels::get).filter(_ -> metric == primary(point));
    List<Slowdown> steps =
        notes.filter(_ -> measured && !ended).map(SeriesNotes::steps).orElse(List.of());
    return new Read(
        new Series(
            baseline.fingerprint(),
            baseline.methodVersion(),
            baseline.runs().getLast().run().profileName(),
            baseline.profileHash(),
            point,
            metric.label(),
            metric.higherIsBetter(),
            sessions,
            List.of(),
            List.of(),
            name,
            steps.isEmpty() ? null : steps.getFirst().firstBad().name(),
            steps,
            notes.stream()
                .flatMap(it -> Stream.of(it.relapse(), it.movedReference(), it.widenedLimit()))
                .flatMap(Optional::stream)
                .toList(),
            failure,
            ended || (!measured && failure == null),
            cpu(baseline.runs().getLast())),
        leftOut);
  }

  /** Returns the model of a run's CPU; null for a file of JMH. */
  static String cpu(StoredRun run) {
    return run.fromJmh() ? null : run.environment().cpu().model();
  }

  private Metric primary(Point point) {
    return baseline.runs().getLast().run().primaryMetric(point);
  }

  private String setupChange(int index) {
    StoredRun run = baseline.runs().get(index);
    return index == 0 || run.fromJmh()
        ? null
        : SetupChange.sentence("the run before", baseline.runs().get(index - 1), run).orElse(null);
  }

  private List<Session> sessions(Point point, Metric metric, Consumer<LeftOut> leftOut) {
    IntFunction<Optional<Standing>> standings =
        metric == primary(point) ? gate.standings(point) : _ -> Optional.empty();
    Set<Integer> accepted =
        baseline.accepted().stream()
            .filter(it -> it.covers(point))
            .map(Acceptance::run)
            .collect(Collectors.toSet());
    boolean jmh = point.jmhMode().isPresent();
    List<Session> sessions = new ArrayList<>();
    Parameters settings = null; // of the run before
    for (int i = 0; i < labels.size(); i++) {
      List<Observation> blocks = blocksByRun.get(i).get(point);
      if (blocks == null) {
        continue;
      }
      List<Observation> used = Summary.used(blocks);
      OptionalDouble value =
          gate.tableRate(i, point, metric)
              .map(OptionalDouble::of)
              .orElseGet(() -> value(blocks, used, metric));
      if (value.isEmpty()) {
        leftOut.accept(
            new LeftOut(
                labels.get(i).name(), point.title(), why(Summary.of(blocks).getFirst(), metric)));
        continue;
      }
      Run run = baseline.runs().get(i).run();
      boolean doubtful = used.getFirst().status() != Status.OK;
      String note =
          jmh ? changedSettings(settings, blocks.getFirst().knobs()) : note(run, blocks, doubtful);
      settings = blocks.getFirst().knobs();
      sessions.add(
          new Session(
              labels.get(i).name(),
              run.startedAt(),
              labels.get(i).commit(),
              value.getAsDouble(),
              used.size(),
              doubtful,
              note,
              List.of(),
              standings.apply(i).map(it -> mark(it, GateReplay.sign(metric))).orElse(null),
              accepted.contains(i) ? Boolean.TRUE : null,
              jmh ? note : setupChanges.get(i)));
    }
    return sessions;
  }

  /** A summary of all metrics would take most of a large history's time. */
  private static OptionalDouble value(
      List<Observation> blocks, List<Observation> used, Metric metric) {
    if (metric.further() || metric == Metric.COMMITS_PER_SECOND) {
      double[] values =
          used.stream()
              .mapToDouble(it -> metric.of(it).orElse(Double.NaN))
              .filter(Double::isFinite)
              .toArray();
      if (values.length > 0 && values.length == used.size()) {
        return OptionalDouble.of(Quartiles.of(values).median());
      }
    }
    Summary summary = Summary.of(blocks).getFirst();
    return metric.of(summary.cost(), summary.latency(), summary.metrics());
  }

  private GateMark mark(Standing standing, int sign) {
    return new GateMark(
        standing.state(),
        Math.exp(sign * standing.level()),
        Math.exp(sign * (standing.level() + standing.limit())),
        standing.state().isOpen() ? labels.get(standing.firstBad()).name() : null);
  }

  /** Returns what has changed since the last run of a JMH benchmark, such as the JDK; or null. */
  private static String changedSettings(Parameters before, Parameters now) {
    List<String> changes =
        before == null || before.equals(now) ? List.of() : JmhSettings.changes(before, now);
    return changes.isEmpty() ? null : String.join("; ", changes);
  }

  /**
   * Returns the caveat for a session, or null. The points that a failed run did measure are used.
   */
  private static String note(Run run, List<Observation> blocks, boolean doubtful) {
    if (doubtful) {
      return String.join("; ", Summary.of(blocks).getFirst().reasons());
    }
    return run.status() == RunStatus.FAILED ? "the run failed: " + run.reason() : null;
  }

  private static String why(Summary summary, Metric metric) {
    return summary.measured()
        ? metric.label() + " was not measured"
        : "nothing was measured: " + String.join("; ", summary.reasons());
  }
}
