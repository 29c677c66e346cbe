package org.ackmark.bench.run;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.ackmark.bench.engine.Attempt;
import org.ackmark.bench.engine.PlannedObservation;
import org.ackmark.bench.measure.TrialResult;
import org.ackmark.bench.profile.Limits;
import org.ackmark.bench.profile.Parameter;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.session.Floors;
import org.ackmark.bench.session.Recording;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Quantities;

/**
 * Warms up a new JVM once for all its measurements: it runs their points unrecorded, round after
 * round, until each has left the JIT compiler at rest or the time is over. A log that first ran in
 * the middle of a block would make the JVM discard code there. Not thread-safe.
 */
final class Rehearsal {
  /**
   * A failure ends its JVM. After more than these, the measurements are left to be marked as cold.
   */
  private static final int MAX_STARTS = 3;

  /** One in so many windows of a run may be repeated. */
  private static final int SHARE = 4;

  /** The compiler gains more from another round than from a longer window. */
  private static final long MAX_REHEARSED_NS = 200_000_000;

  /** Such records make too few commits for the compiler, so small ones are rehearsed first. */
  private static final long LARGE_RECORD_BYTES = 32 << 10;

  private static final long BESIDE_WINDOW_NS = 250_000_000;

  private final RunWindows windows;
  private final Deadline deadline;
  private final Floors floors;
  private final JvmReuse reuse;
  private final Recording recording;
  private final Map<String, Integer> starts = new HashMap<>();
  private final Set<Point> failed = new HashSet<>(); // or can't run here

  private final Map<Point, Observation> lastWindows = new HashMap<>();
  private final List<Observation> tooShort = new ArrayList<>();
  private long repeatsLeft;

  Rehearsal(RunWindows windows, Floors floors, Deadline deadline) {
    this.deadline = deadline;
    this.floors = floors;
    this.windows = windows;
    this.reuse = windows.arms().reuse();
    this.recording = windows.recording();
    // A run of few windows may repeat them for about as long as it rehearsed.
    long planned = (long) windows.profile().points().size() * windows.profile().blocks();
    this.repeatsLeft =
        Math.max(
            planned / SHARE,
            reuse.rehearsalNs() / (BESIDE_WINDOW_NS + windows.profile().limits().timeNs()));
    windows.profile().points().stream()
        .filter(it -> floors.obstacle(it.log()).isPresent())
        .forEach(failed::add);
  }

  /** Returns the limits of a rehearsed window, which lasts twice their time. */
  static Limits limits(Limits measured) {
    return measured.withTimeNs(Math.min(MAX_REHEARSED_NS, measured.timeNs()));
  }

  /** Leaves out the points that run the code of another one, only on more replicas in its JVM. */
  static List<Point> essential(List<Point> points) {
    return Groups.by(points, Rehearsal::code).values().stream()
        .flatMap(same -> {
          int fewest = same.stream().mapToInt(it -> it.log().replicas()).min().orElseThrow();
          return same.stream().filter(it -> it.log().replicas() == fewest);
        })
        .toList();
  }

  private static List<Object> code(Point point) {
    boolean oneJvm = point.log().replication().stream().allMatch(it -> it.placement().sharesJvm());
    return List.of(
        oneJvm ? 1 : point.log().replicas(),
        point.log().name(),
        point.log().level(),
        point.log().replication().map(Replication::protocol),
        point.log().replicas() > 1,
        point.benchmark(),
        point.threadKind());
  }

  /** Rehearses if the JVM of this observation needs it. Blocks for at least one round then. */
  void precede(PlannedObservation next) throws IOException, InterruptedException {
    String jvm = reuse.jvm(next.point());
    while (reuse.rehearses(next.point())
        && !failed.contains(next.point())
        && windows.arms().of(next).isFresh()
        && starts.merge(jvm, 1, Integer::sum) <= MAX_STARTS) {
      run(
          windows.profile().points().stream()
              .filter(
                  it -> reuse.rehearses(it) && reuse.jvm(it).equals(jvm) && !failed.contains(it))
              .toList());
    }
  }

  /**
   * Returns whether a window is measured again, and counts as further rehearsal. That is so if it
   * shows that it was too short for this disk. It is also so if the compiler worked in it, because
   * leaving it out would widen its row's interval.
   *
   * @param stored the run's observations before this window
   */
  boolean repeats(Point point, Observation window, List<Observation> stored) {
    if (lengthAfter(stored).overrates(windows.profile(), point, window, evidence(stored))) {
      tooShort.add(window);
      return true;
    }
    return reuse.rehearses(point) && window.cold() && repeatsLeft-- > 0;
  }

  /** Returns whether a window must not be stored, even if there is no time to repeat it. */
  boolean wasTooShort(Observation window) {
    return tooShort.contains(window);
  }

  /** Returns the length of the next window, to judge by the rehearsal and by these stored ones. */
  WindowLength lengthAfter(List<Observation> stored) {
    return WindowLength.after(evidence(stored));
  }

  private List<Observation> evidence(List<Observation> stored) {
    return Stream.of(lastWindows.values(), tooShort, stored).flatMap(Collection::stream).toList();
  }

  private void run(List<Point> points) throws IOException, InterruptedException {
    recording
        .console()
        .progress("warming up the JVM, usually for " + Quantities.duration(reuse.rehearsalNs()));
    long endNs = System.nanoTime() + reuse.rehearsalNs();
    if (points.stream().noneMatch(Rehearsal::hasLargeRecords)
        || rounds(points, Rehearsal::withSmallRecords, endNs - reuse.rehearsalNs() / 3)) {
      var _ = rounds(points, UnaryOperator.identity(), endNs);
    }
  }

  private static boolean hasLargeRecords(Point point) {
    return point.recordBytes() >= LARGE_RECORD_BYTES && point.scenario().sizes() == null;
  }

  private static Point withSmallRecords(Point point) {
    return hasLargeRecords(point)
        ? point.with(Parameter.RECORD_BYTES, Parameter.RECORD_BYTES.defaultValue())
        : point;
  }

  /** Returns false if a point has failed. The {@link #essential} ones run at least once. */
  private boolean rounds(List<Point> points, UnaryOperator<Point> change, long endNs)
      throws IOException, InterruptedException {
    Queue<Point> cold = new ArrayDeque<>(essential(points));
    int least = cold.size();
    points.stream().filter(it -> !cold.contains(it)).forEach(cold::add);
    for (int i = 0;
        deadline.allows(0) && !cold.isEmpty() && (i < least || System.nanoTime() - endNs < 0);
        i++) {
      Point point = cold.remove();
      PlannedObservation subject = new PlannedObservation(0, 0, change.apply(point), null);
      recording.console().overwrite("warming up: " + subject.title());
      Attempt attempt = windows.unrecorded(subject);
      TrialResult result = attempt.result();
      recording.throwIfStopped();
      if (result.failure() != null) {
        failed.add(point);
        recording
            .console()
            .notes()
            .println("the warm-up of " + subject.title() + " failed: " + result.failure());
        return false;
      }
      lastWindows.put(point, attempt.observation(floors, null));
      if (!result.warmedUp()) {
        cold.add(point);
      }
    }
    return true;
  }
}
