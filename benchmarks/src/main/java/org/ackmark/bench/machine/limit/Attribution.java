package org.ackmark.bench.machine.limit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.judge.limit.SlowCommits;
import org.ackmark.results.judge.limit.Wait;
import org.ackmark.results.stats.Bisection;

/**
 * Attributes each slow commit to a cause, such as a process pause, a log segment switch or disk
 * I/O. A cause is chosen if it accounts for at least half of the commit's latency, measured from
 * the scheduled start to the acknowledgement. Immutable.
 *
 * <p>Causes can overlap. Time during which the process was paused counts only as a pause, even if a
 * sync was in progress. Time spent waiting for the disk during a segment switch counts as part of
 * the switch.
 *
 * <p>If no such cause accounts for half of the latency, two more causes are considered: the load
 * generator sent the commit late, or the commit was queued behind other records. If neither
 * explains the delay, the cause is reported as unknown.
 */
final class Attribution {
  /** A commit that spans many more calls than this waited for the records in front of it. */
  private static final int MAX_CALLS_PER_COMMIT = 20;

  private final Map<Wait, Coverage> pauses = new EnumMap<>(Wait.class);
  private final List<Span> allPauses;
  private final Coverage rollsAndPauses;
  private final List<Span> calls;

  /** Takes the pauses by kind, the segment switches, and the longest calls to the device. */
  Attribution(Map<Wait, List<Span>> pauses, List<Span> rolls, List<Span> calls) {
    Wait.PAUSES.forEach(
        kind -> this.pauses.put(kind, new Coverage(pauses.getOrDefault(kind, List.of()))));
    this.allPauses = pauses.values().stream().flatMap(List::stream).toList();
    this.rollsAndPauses = withPauses(rolls.stream());
    this.calls = List.copyOf(calls);
  }

  /**
   * Counts the commits that took at least {@code fromNs}. The note of a commit is the number of
   * records in front of it, or {@link SlowCommits#SENT_LATE}.
   */
  SlowCommits of(List<Span> commits, long fromNs) {
    Coverage device =
        withPauses(calls.stream().filter(call -> MAX_CALLS_PER_COMMIT * call.lengthNs() >= fromNs));
    return new SlowCommits(
        fromNs,
        commits.stream()
            .filter(commit -> commit.lengthNs() >= fromNs)
            .collect(
                Collectors.groupingBy(commit -> cause(commit, device), Collectors.counting())));
  }

  private Coverage withPauses(Stream<Span> spans) {
    return new Coverage(Stream.concat(spans, allPauses.stream()).toList());
  }

  private Wait cause(Span commit, Coverage callsAndPauses) {
    long pausedNs = pauses.values().stream().mapToLong(kind -> kind.coveredNs(commit)).sum();
    if (isHalf(pausedNs, commit)) {
      return Wait.PAUSES.stream()
          .max(Comparator.comparingLong(kind -> pauses.get(kind).coveredNs(commit)))
          .orElseThrow();
    }
    if (isHalf(rollsAndPauses.coveredNs(commit) - pausedNs, commit)) {
      return Wait.ROLL;
    }
    if (isHalf(callsAndPauses.coveredNs(commit) - pausedNs, commit)) {
      return Wait.DEVICE;
    }
    if (commit.note() == SlowCommits.SENT_LATE) {
      return Wait.SENDER;
    }
    boolean mixed = isHalf(2 * pausedNs, commit); // then the rest is not all queue either
    return commit.note() > 0 && !mixed ? Wait.QUEUE : Wait.UNKNOWN;
  }

  private static boolean isHalf(long ns, Span commit) {
    return ns > 0 && 2 * ns >= commit.lengthNs();
  }

  /** A union of time spans. Immutable. */
  private static final class Coverage {
    private final List<Span> apart = new ArrayList<>(); // ascending and disjoint

    Coverage(List<Span> spans) {
      for (Span span : spans.stream().sorted(Comparator.comparingLong(Span::startNs)).toList()) {
        Span last = apart.isEmpty() ? null : apart.getLast();
        if (last == null || span.startNs() > last.endNs()) {
          apart.add(span);
        } else if (span.endNs() > last.endNs()) {
          apart.set(apart.size() - 1, Span.of(last.startNs(), span.endNs()));
        }
      }
    }

    long coveredNs(Span stretch) {
      long covered = 0;
      int first = Bisection.first(0, apart.size(), i -> apart.get(i).endNs() > stretch.startNs());
      for (int i = first; i < apart.size() && apart.get(i).startNs() < stretch.endNs(); i++) {
        Span span = apart.get(i);
        covered +=
            Math.min(stretch.endNs(), span.endNs()) - Math.max(stretch.startNs(), span.startNs());
      }
      return covered;
    }
  }
}
