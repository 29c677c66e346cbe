package org.ackmark.bench.run;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.profile.Limits;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Observation;

/**
 * How long the windows of a store last. Short ones vary little more than long ones, because most
 * noise is the machine's drift. But they overrate a disk whose bandwidth is the limit, since it may
 * save up credits between them.
 */
enum WindowLength {
  SHORT,
  WHOLE;

  /** A shorter window sees a burst, not the device. */
  private static final long SHORT_NS = 200_000_000;

  /** Longer windows, such as those of a long {@code --time}, are meant to show what lasts. */
  private static final long LONGEST_SHORTENED_NS = 500_000_000;

  /** A second of credits lasts about this long at four times the disk's steady rate. */
  private static final long CREDITS_NS = 350_000_000;

  /** The bandwidth counts as a limit if one in so many windows names it. */
  private static final int WINDOWS_PER_LIMITED = 4;

  /**
   * Returns the length after these windows. A log that waits for large syncs often names the
   * bandwidth of a disk that has more, so such logs decide only if there are no others.
   */
  static WindowLength after(List<Observation> earlier) {
    List<Observation> loaded =
        earlier.stream()
            .filter(it -> it.point().writers() > 1 && it.limit() != null)
            .filter(it -> it.limit().cause() != Limit.Cause.COMPILER)
            .toList();
    List<Observation> unsynced =
        loaded.stream().filter(it -> it.point().guarantee() != Guarantee.POWER_LOSS).toList();
    List<Observation> telling = unsynced.isEmpty() ? loaded : unsynced;
    long limited = telling.stream().filter(WindowLength::fillsDisk).count();
    return limited > 0 && WINDOWS_PER_LIMITED * limited >= telling.size() ? WHOLE : SHORT;
  }

  private static boolean fillsDisk(Observation window) {
    return !Collections.disjoint(
        window.limit().causes(), List.of(Limit.Cause.BANDWIDTH, Limit.Cause.SHARED_DISK));
  }

  /**
   * Returns the warm-up of a window in a JVM that has rehearsed. It only has to fill the queues of
   * a new log, but before a long window it also uses up the credits that the disk has saved.
   */
  static WarmUp warmUp(Limits limits, Point point) {
    long windowNs = limits.timeNs();
    long leastNs = limits.sustains(point) ? Math.min(windowNs, CREDITS_NS) : 0;
    return WarmUp.fixed(windowNs <= SHORT_NS ? windowNs / 10 : Math.max(windowNs / 4, leastNs));
  }

  /**
   * Returns whether a window of this length may have run on saved credits. The rehearsal can't
   * always tell, because the JIT compiler may be the limit of all its windows.
   */
  boolean overrates(Profile profile, Point point, Observation window, List<Observation> earlier) {
    return shortens(profile, point)
        && after(Stream.concat(earlier.stream(), Stream.of(window)).toList()) == WHOLE;
  }

  /**
   * Returns the limits of a point. A sustained run is halved if its windows are shortened. A length
   * that the user has set stays as it is.
   */
  Limits of(Profile profile, Point point) {
    Limits limits = profile.limitsOf(point);
    long sustainNs = limits.sustainNs() / (profile.chosenLimits().contains("sustain") ? 1 : 2);
    return shortens(profile, point) ? limits.withTimeNs(SHORT_NS).withSustainNs(sustainNs) : limits;
  }

  private boolean shortens(Profile profile, Point point) {
    Limits limits = profile.limitsOf(point);
    return this == SHORT
        && limits.sustains(point)
        && !profile.chosenLimits().contains("time")
        && !point.hasFault()
        && point.scenario().background() == null
        && limits.timeNs() > SHORT_NS
        && limits.timeNs() <= LONGEST_SHORTENED_NS;
  }
}
