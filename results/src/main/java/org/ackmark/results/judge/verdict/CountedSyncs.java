package org.ackmark.results.judge.verdict;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;

/**
 * Checks a log's guarantee against the syncs that the kernel counted at the disk. One sync covers
 * at most the commits in flight, so a log that acknowledges more can't survive a power loss. The
 * counts do not show whether each acknowledgement waited for its own sync; only a crash test does.
 * Pure.
 */
public final class CountedSyncs {

  /** The metric with a driver's concurrency, which its point does not state. */
  public static final String MAX_IN_FLIGHT = "maxInFlight";

  /** The kernel may count a request just after it has woken the writer. */
  private static final double MIN_SHARE = 0.9;

  private enum Needed implements Evidence {
    COUNTS,
    OWN_SYNCS
  }

  private CountedSyncs() {}

  /** Returns whether each commit of a point needs a sync on the measured disk. */
  public static boolean applyTo(Point point) {
    return point.guarantee() == Guarantee.POWER_LOSS
        && List.of("commit", "store-put", "load").contains(point.benchmark())
        && Replication.of(point).isEmpty();
  }

  /**
   * Judges an observation of a point that the counts {@linkplain #applyTo apply to}, as one of
   * {@code all} of its build.
   */
  public static Verdict of(Observation observation, List<Observation> all) {
    return violation(observation)
        .<Verdict>map(Verdict.Failed::new)
        .orElseGet(() ->
            Verdict.passIf(
                Needed.class,
                needed ->
                    switch (needed) {
                      case COUNTS ->
                          Gap.unless(
                              Metric.DEVICE_SYNCS_PER_COMMIT.of(observation).isPresent(),
                              "the run has no count of the disk's syncs",
                              "measure in a directory that ackmark doctor calls fit, or add a power"
                                  + " loss test with --crashes");
                      case OWN_SYNCS ->
                          Gap.unless(
                              mostlyOwn(observation.point(), all),
                              "the disk's counts may be another process's syncs, or plain writes",
                              "check that the log syncs and the disk is otherwise idle, or add a"
                                  + " power loss test with --crashes");
                    },
                "the kernel counted enough syncs for all commits"));
  }

  /** Returns whether this many of some commits are nearly all. */
  public static boolean suffice(long synced, int commits) {
    return synced >= MIN_SHARE * commits;
  }

  /** A burst of another process may spoil a block. Built-in logs and older runs have no flag. */
  private static boolean mostlyOwn(Point point, List<Observation> all) {
    return all.stream()
            .filter(it -> it.point().equals(point))
            .flatMapToDouble(it -> Metric.OWN_SYNCS.of(it).stream())
            .average()
            .orElse(1)
        > 0.5;
  }

  /** Returns the first contradiction of each log that has one, by the log's name. */
  public static Map<String, String> violations(List<Observation> observations) {
    Map<String, String> byLog = new TreeMap<>();
    observations.forEach(
        it -> violation(it).ifPresent(why -> byLog.putIfAbsent(it.point().variant(), why)));
    return byLog;
  }

  /** Returns how the counts contradict the guarantee; empty if they don't, or there are none. */
  public static Optional<String> violation(Observation observation) {
    if (!applyTo(observation.point())) {
      return Optional.empty();
    }
    Double perCommit = observation.metrics().get(Metric.DEVICE_SYNCS_PER_COMMIT.label());
    Double loneShare = observation.metrics().get(Metric.LONE_SYNCED_SHARE.label());
    int inFlight =
        observation
            .metrics()
            .getOrDefault(MAX_IN_FLIGHT, (double) observation.point().writers())
            .intValue();
    String start = "it guarantees to survive a power loss, but ";
    if (perCommit != null && perCommit * inFlight < MIN_SHARE) {
      return Optional.of(start + tooFew(perCommit, inFlight));
    }
    if (loneShare != null && loneShare < MIN_SHARE) {
      return Optional.of(
          start
              + String.format(
                  Locale.ROOT,
                  "acknowledged %.0f %% of single commits without a sync of the disk",
                  100 * (1 - loneShare)));
    }
    return Optional.empty();
  }

  private static String tooFew(double syncsPerCommit, int inFlight) {
    return syncsPerCommit == 0
        ? "the disk completed no sync while it acknowledged commits"
        : "acknowledged %s for each sync of the disk, with only %s in flight"
            .formatted(Quantities.count((long) Math.ceil(1 / syncsPerCommit), "commit"), inFlight);
  }
}
