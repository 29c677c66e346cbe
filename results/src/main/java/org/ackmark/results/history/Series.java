package org.ackmark.results.history;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.ackmark.results.Point;
import org.ackmark.results.stats.ChangePoint;
import org.ackmark.results.stats.ChangePoints;

/**
 * A time series that tracks one benchmark metric from run to run. All runs in the series have the
 * same machine, measurement method and profile. Immutable.
 *
 * @param profileName the name of the profile in the latest run
 * @param sessions the runs, oldest first
 * @param changes the change points, oldest first; empty if there are too few runs
 * @param annotations the annotations dated after the last run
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
    List<Annotation> annotations)
    implements SeriesBuilder.With {
  /**
   * The minimum number of runs for change detection. With three before and three after, Student's t
   * detects a change of seven standard deviations; with two and three it needs twelve.
   */
  public static final int MIN_RUNS = 6;

  public Series {
    sessions = List.copyOf(sessions);
    changes = List.copyOf(changes);
    annotations = List.copyOf(annotations);
  }

  /** Returns the valid sessions, which are the ones searched for changes. */
  public List<Session> validSessions() {
    return sessions.stream().filter(session -> !session.doubtful()).toList();
  }

  /** Returns the first and the last session, those beside a change, and the annotated ones. */
  List<Session> landmarks() {
    Set<String> runs = new HashSet<>(List.of(sessions.getFirst().run(), sessions.getLast().run()));
    changes.forEach(change -> runs.addAll(List.of(change.runBefore(), change.runAfter())));
    return sessions.stream()
        .filter(it -> runs.contains(it.run()) || !it.annotations().isEmpty())
        .toList();
  }

  public boolean enough() {
    return validSessions().size() >= MIN_RUNS;
  }

  /**
   * Returns a copy with the change points above a relative size: 0.05 is 5 %.
   *
   * @param gated where the gate's losses began; each replaces a loss that is found next to it
   */
  Series searched(double maxPValue, double minMagnitude, NavigableSet<Integer> gated) {
    if (!enough()) {
      return this;
    }
    List<Session> valid = validSessions();
    double[] values = valid.stream().mapToDouble(Session::value).toArray();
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
      annotated.add(session.annotated(notes));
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
