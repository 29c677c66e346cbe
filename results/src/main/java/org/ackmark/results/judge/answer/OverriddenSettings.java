package org.ackmark.results.judge.answer;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;

/** Names the limits that keep a log from doing what its interval or its group delay says. Pure. */
public final class OverriddenSettings {
  /** The default, with which the default limits are meant to share the work. */
  private static final long USUAL_INTERVAL_NS = 10_000_000;

  /** A limit sets the pace if it starts a sync within this share of the interval. */
  private static final double MUCH_SOONER = 0.75;

  private static final String SYNCED_REPLICAS =
      "At level synced, each commit waits until the replicas have synced it, whatever the log does"
          + " alone; --level own lets them acknowledge as that log does";

  private static final int MAX_NAMED = 4;

  // The libraries' constants, which results do not store.
  private static final long MAX_UNSYNCED_SEGMENTS = 64;
  private static final long SNAPSHOT_BYTES = 64 << 20;

  private OverriddenSettings() {}

  private record Limit(String words, double periodNs) {}

  /**
   * Returns a sentence for each limit; none if the settings apply, or are the defaults.
   *
   * @param variantOf returns the variant behind a log's label, or a text that begins with it
   */
  public static List<String> of(List<Observation> observations, UnaryOperator<String> variantOf) {
    Map<String, Set<String>> rowsByCause = new TreeMap<>();
    boolean chosen =
        observations.stream()
            .anyMatch(
                it -> knob(it, "intervalNs") > 0 && knob(it, "intervalNs") != USUAL_INTERVAL_NS);
    for (List<Observation> own : Groups.by(observations, Observation::point).values()) {
      Summary row = Summary.of(own).getFirst();
      String variant = variantOf.apply(row.point().variant());
      if (row.cost().bytesPerCommit() == null) {
        continue; // not a built-in log, or not measured
      }
      Observation settings = Summary.used(own).getFirst();
      Optional<String> cause =
          variant.matches("(mmap-)?async.*|(mmap|buffered)(-\\d.*)?")
                  && syncsOnReplicas(row.point())
              ? Optional.of(SYNCED_REPLICAS)
              : variant.matches("(mmap-)?async.*") && chosen
                  ? ofInterval(settings, row)
                  : variant.matches("(mmap-)?group.*") ? ofDelay(settings, row) : Optional.empty();
      cause.ifPresent(
          it -> rowsByCause.computeIfAbsent(it, _ -> new TreeSet<>()).add(row.point().variant()));
    }
    return rowsByCause.entrySet().stream()
        .map(it ->
            "%s. This affects %s."
                .formatted(it.getKey(), Phrases.first(MAX_NAMED, ", ", List.copyOf(it.getValue()))))
        .toList();
  }

  private static boolean syncsOnReplicas(Point point) {
    return point.guarantee() == Guarantee.POWER_LOSS && Replication.of(point).isPresent();
  }

  private static Optional<String> ofInterval(Observation settings, Summary row) {
    int logs = logs(row);
    double bytesPerNs = bytesPerNs(row);
    long intervalNs = knob(settings, "intervalNs");
    long lagNs = knob(settings, "lagNs");
    long lagBytes = knob(settings, "lagBytes");
    long segmentBytes = knob(settings, "segmentBytes");
    boolean snapshots =
        row.point().usesStore() && row.cost().syncsPerSecond() / logs * intervalNs > 2e9;
    Limit first =
        Stream.of(
                new Limit(
                    "async.maxLag, at half of its " + Quantities.exactTime(lagNs), lagNs / 2.0),
                new Limit(
                    "async.maxLagBytes, at half of its " + Quantities.size(lagBytes),
                    lagBytes / 2.0 / bytesPerNs),
                new Limit(
                    "a log keeps at most %s unsynced segments of %s (log.segmentBytes)"
                        .formatted(MAX_UNSYNCED_SEGMENTS, Quantities.size(segmentBytes)),
                    MAX_UNSYNCED_SEGMENTS * segmentBytes / bytesPerNs),
                new Limit(
                    "each snapshot of the store syncs its log",
                    snapshots
                        ? SNAPSHOT_BYTES / bytesPerNs / row.point().shards()
                        : Double.MAX_VALUE))
            .min(Comparator.comparingDouble(Limit::periodNs))
            .orElseThrow();
    if (first.periodNs < MUCH_SOONER * intervalNs && first.periodNs < settings.durationNs()) {
      return Optional.of("Syncs start before async.interval is over: " + first.words);
    }
    if (settings.durationNs() < intervalNs) {
      return Optional.of(
          "A measurement is shorter than async.interval, so its latency misses the periodic sync");
    }
    return Optional.of(
            "There are several syncs in each interval, one for each segment that was written")
        .filter(_ -> bytesPerNs * intervalNs > 2.0 * segmentBytes);
  }

  private static Optional<String> ofDelay(Observation settings, Summary row) {
    long siblings = knob(settings, "groupSiblings");
    long delayNs = knob(settings, "groupDelayNs");
    if (delayNs > 0 && settings.point().writers() / settings.point().shards() < siblings) {
      return Optional.of(
          "group.maxDelay has no effect with fewer than %s writers%s (group.siblings)"
              .formatted(siblings, settings.point().shards() > 1 ? " per shard" : ""));
    }
    if (delayNs > 0 && row.point().guarantee() != Guarantee.POWER_LOSS) {
      return Optional.of("group.maxDelay has no effect unless commits wait for a sync");
    }
    long capBytes = knob(settings, "groupCapBytes");
    boolean fills = capBytes > 0 && bytesPerNs(row) * delayNs >= capBytes;
    return Optional.of(
            "Groups are full before group.maxDelay is over: group.maxBytes is "
                + Quantities.size(capBytes))
        .filter(_ -> fills);
  }

  private static int logs(Summary row) {
    return Replication.of(row.point()).map(Replication::replicas).orElse(row.point().shards());
  }

  /** What each log writes. */
  private static double bytesPerNs(Summary row) {
    return row.cost().bytesPerCommit() * row.cost().commitsPerSecond() / logs(row) / 1e9;
  }

  private static long knob(Observation observation, String name) {
    return observation.knobs().number(name).orElse(0L);
  }
}
