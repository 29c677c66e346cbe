package org.ackmark.results.judge.limit;

import static java.util.stream.Collectors.joining;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import org.ackmark.results.model.Quantities;

/**
 * The slowest commits of a load test, counted by cause of delay. Immutable.
 *
 * <p>During the test, each slow commit is recorded as a time interval. The interval's {@code note}
 * field holds the number of records queued ahead of the commit, or {@link #SENT_LATE} if the load
 * generator sent the commit late.
 *
 * @param fromNs the response time at or above which a commit counts as slow
 */
public record SlowCommits(long fromNs, Map<Wait, Long> byWait) {
  /** The note of a commit that waited longer for its sender than for the log. */
  public static final long SENT_LATE = -1;

  public SlowCommits {
    byWait = Map.copyOf(byWait);
  }

  /** Adds the commits of another shard. */
  public SlowCommits plus(SlowCommits other) {
    Map<Wait, Long> sum = new HashMap<>(byWait);
    other.byWait.forEach((wait, count) -> sum.merge(wait, count, Long::sum));
    return new SlowCommits(Math.max(fromNs, other.fromNs), sum);
  }

  public long count() {
    return byWait.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns the number of all slow commits and of each kind, by the names of their metrics. */
  public Map<String, Long> metrics() {
    Map<String, Long> counts = new HashMap<>();
    counts.put("slowCommits", count());
    for (Wait wait : Wait.values()) {
      counts.put(wait.metric(), count(wait));
    }
    return counts;
  }

  long count(Wait wait) {
    return byWait.getOrDefault(wait, 0L);
  }

  /** Returns a copy in which a wait behind other records counts as unknown. */
  SlowCommits withoutQueue() {
    Map<Wait, Long> counts = new HashMap<>(byWait);
    counts.remove(Wait.QUEUE);
    counts.put(Wait.UNKNOWN, count(Wait.UNKNOWN) + count(Wait.QUEUE));
    return new SlowCommits(fromNs, counts);
  }

  /** Returns the cause of at least two thirds of the commits; unknown if there is none. */
  Wait majority() {
    return Arrays.stream(Wait.values())
        .filter(wait -> 3 * count(wait) >= 2 * count())
        .findFirst()
        .orElse(Wait.UNKNOWN);
  }

  /** Returns {@code device 40, queue 7}: the most frequent first, and none that did not occur. */
  public String breakdown() {
    return Arrays.stream(Wait.values())
        .filter(wait -> count(wait) > 0)
        .sorted(Comparator.comparingLong(wait -> -count(wait)))
        .map(wait -> wait.words() + " " + Quantities.number(count(wait)))
        .collect(joining(", "));
  }
}
