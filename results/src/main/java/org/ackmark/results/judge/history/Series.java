package org.ackmark.results.judge.history;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.ackmark.results.judge.baseline.BaselineGate;
import org.ackmark.results.judge.compare.Slowdown;
import org.ackmark.results.judge.summary.Work;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.stats.ChangePoint;
import org.ackmark.results.stats.ChangePoints;
import org.ackmark.results.stats.Nights;
import org.ackmark.results.stats.Spikes;
import org.ackmark.results.stats.Standing;

/**
 * A time series that tracks one benchmark metric from run to run. Like a baseline, it continues
 * across a change of machine or profile, and has the hashes of its latest run. Immutable.
 *
 * @param profileName the name of the profile in the latest run
 * @param sessions the runs, oldest first
 * @param changes the change points, oldest first; empty if there are too few runs
 * @param annotations the annotations dated after the last run
 * @param baseline the name of the stored baseline; absent for a directory of runs. Since 1.8
 * @param openSince the first bad run of a regression that is neither fixed nor accepted; otherwise
 *     absent. Since 1.8
 * @param steps the steps of that regression, oldest first. Since 1.9, like the next fields
 * @param notes whether it passed in between, how its reference has moved, and how its limit has
 *     widened
 * @param failure why the gate fails it for lack of results in the latest run; otherwise absent
 * @param removed whether it is no longer measured, and the gate no longer expects it
 * @param cpu the model of the latest run's CPU; absent if that is unknown. Since 1.10
 */
@RecordBuilder
public record Series(
    String fingerprint,
    int methodVersion,
    String profileName,
    String profileHash,
    @JsonUnwrapped Point point,
    String metric,
    boolean higherIsBetter,
    List<Session> sessions,
    List<Change> changes,
    List<Annotation> annotations,
    String baseline,
    String openSince,
    List<Slowdown> steps,
    List<String> notes,
    String failure,
    boolean removed,
    String cpu)
    implements SeriesBuilder.With {
  /** The metric of {@link PairedNights}, whose series have no machine. */
  static final String RATIO = "ratio to the accepted commit";

  /**
   * The minimum number of runs for change detection. With three before and three after, Student's t
   * detects a change of seven standard deviations; with two and three it needs twelve.
   */
  public static final int MIN_RUNS = 6;

  public Series {
    sessions = List.copyOf(sessions);
    changes = List.copyOf(changes);
    annotations = List.copyOf(annotations);
    steps = List.copyOf(steps);
    notes = List.copyOf(notes);
  }

  /** Returns the valid sessions, which are the ones searched for changes. */
  public List<Session> validSessions() {
    return sessions.stream().filter(session -> !session.doubtful()).toList();
  }

  /** Returns the first and the last session, those beside a change, and the annotated ones. */
  public List<Session> landmarks() {
    Set<String> runs = new HashSet<>(List.of(sessions.getFirst().run(), sessions.getLast().run()));
    changes.forEach(change -> runs.addAll(List.of(change.runBefore(), change.runAfter())));
    return sessions.stream()
        .filter(
            it -> runs.contains(it.run()) || !it.annotations().isEmpty() || it.accepted() != null)
        .toList();
  }

  /** Returns its name, which tells it from the other benchmarks of its runs. */
  public String title() {
    if (point.jmhMode().isPresent()) {
      return point.withJmhPackage().title();
    }
    return Phrases.joined(
        " · ",
        point.variant(),
        point.benchmark(),
        point.threadKind() == ThreadKind.PLATFORM
            ? Quantities.count(point.writers(), "writer")
            : point.writersLabel(),
        point.recordBytes() == 0 ? "" : Quantities.size(point.recordBytes()),
        new Work(point.benchmark(), 0, point.params()).settings(),
        point.guarantee().label());
  }

  /** Returns which runs it has; empty if there is nothing to say. */
  public String origin() {
    return Phrases.joined(
        ", ",
        baseline == null || baseline.equals(BaselineGate.MAIN) ? "" : "baseline " + baseline,
        cpu == null
            ? ""
            : "%s, profile %s (%s), machine %s, method %s"
                .formatted(cpu, profileName, profileHash, fingerprint, methodVersion));
  }

  /**
   * Returns the change of the last failed run from its reference, in percent; 0 without an open
   * regression.
   */
  public double openPercent() {
    if (!steps.isEmpty() && !recovers()) { // as the gate gives it, which may be a median
      return 100
          * (steps.stream().mapToDouble(it -> 1 + it.percent() / 100).reduce(1, (a, b) -> a * b)
              - 1);
    }
    return sessions.reversed().stream()
        .filter(it -> openSince != null && it.failed())
        .mapToDouble(it -> 100 * (it.value() / it.gate().reference() - 1))
        .findFirst()
        .orElse(0);
  }

  /** Returns whether its regression, or a step of it, has first failed in its last run. */
  public boolean failsAnew() {
    return sessions.getLast().failed() && steps.stream().anyMatch(Slowdown::isNew);
  }

  /** Describes its open regression; empty if it has none. */
  public Optional<String> regression() {
    return steps.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Phrases.joined(
                "; ",
                (failsAnew() ? "new, " : "") + Quantities.change(openPercent()),
                Slowdown.sentence(steps),
                recovers() ? "it may be recovering" : ""));
  }

  /** Returns whether its regression is still open, but did not fail the last valid run. */
  public boolean recovers() {
    return openSince != null && lastMark().orElseThrow().verdict() == Standing.State.RECOVERING;
  }

  /** Returns the gate's last verdict on it; empty if it never had one. */
  public Optional<GateMark> lastMark() {
    return sessions.reversed().stream().map(Session::gate).filter(Objects::nonNull).findFirst();
  }

  /** Returns the valid runs with which a regression began that lasted, or has not ended yet. */
  private NavigableSet<Integer> firstBadRuns(List<Session> valid) {
    List<String> names = valid.stream().map(Session::run).toList();
    NavigableSet<Integer> found = new TreeSet<>();
    for (int i = 0; i < valid.size(); i++) {
      int first = valid.get(i).failed() ? names.indexOf(valid.get(i).gate().firstBadRun()) : -1;
      if (first > 0 && (i - first + 1 >= Nights.LASTING || i == valid.size() - 1)) {
        found.add(first);
      }
    }
    return found;
  }

  public boolean enough() {
    return validSessions().size() >= MIN_RUNS;
  }

  /**
   * Returns a copy with the change points above a relative size: 0.05 is 5 %. The gate's first bad
   * run replaces a loss that is found next to it
   */
  Series searched(double maxPValue, double minMagnitude) {
    if (!enough()) {
      return this;
    }
    List<Session> valid = validSessions();
    NavigableSet<Integer> gated = firstBadRuns(valid);
    double[] values = Spikes.removed(valid.stream().mapToDouble(Session::value).toArray());
    List<ChangePoint> found = ChangePoints.of(values, ChangePoints.WINDOW, maxPValue, minMagnitude);
    NavigableSet<Integer> indexes = new TreeSet<>(gated);
    found.stream()
        .filter(it ->
            !change(valid, it).worse() || gated.subSet(it.index() - 2, it.index() + 3).isEmpty())
        .forEach(it -> indexes.add(it.index()));
    boolean agree = found.stream().map(ChangePoint::index).toList().containsAll(gated);
    return withChanges(
        (agree ? found : ChangePoints.at(values, indexes))
            .stream()
                .filter(it -> agree || it.magnitude() > minMagnitude)
                .map(it -> change(valid, it))
                .toList());
  }

  /** Returns a copy with each annotation attached to the first run that started at or after it. */
  Series annotated(List<Annotation> all) {
    List<Annotation> left =
        new ArrayList<>(all.stream().filter(note -> note.concerns(point.variant())).toList());
    List<Session> annotated = new ArrayList<>();
    for (Session session : sessions) {
      List<Annotation> notes =
          left.stream().filter(note -> !note.at().isAfter(session.startedAt())).toList();
      left.removeAll(notes);
      annotated.add(session.withAnnotations(notes));
    }
    return withSessions(annotated).withAnnotations(left);
  }

  private Change change(List<Session> valid, ChangePoint point) {
    double percent = point.changePercent();
    return new Change(
        valid.get(point.index() - 1).run(),
        valid.get(point.index()).run(),
        percent,
        point.meanBefore(),
        point.meanAfter(),
        point.pValue(),
        percent != 0 && (percent > 0) != higherIsBetter);
  }
}
