package org.ackmark.quorum.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks whether every register of a history is linearizable. The check takes O(n log n) time,
 * which is seconds for millions of operations. Linearizability is local (Herlihy and Wing, 1990):
 * the store is linearizable if and only if every key is linearizable, so each key is checked
 * separately. The values must be unique among the writes of a key.
 *
 * <p>This class uses the zone algorithm of Gibbons and Korach ("Testing shared memories", SIAM J.
 * Comput. 26(4), 1997). For each value, take its write and the reads that returned it. Let f be the
 * earliest finish time and s the latest start time of these operations. Value 1 must be older than
 * value 2 exactly when f₁ &lt; s₂. Two values conflict if each must be older than the other. The
 * history is linearizable if no read ends before its write begins and no two values conflict.
 * Checking pairs is sufficient, because every longer cycle of values contains a conflicting pair.
 *
 * <p>The zone of a value is the time interval between f and s. A zone is called <em>forward</em> if
 * f &lt; s, and <em>backward</em> otherwise. Two values conflict in exactly these two cases:
 *
 * <pre>
 *   two forward zones overlap               a backward zone lies inside a forward one
 *      f1=========s1                           f1===============s1
 *            f2=========s2                          s2-----f2
 * </pre>
 *
 * <p>An indeterminate write (a write with an unknown outcome) is treated as ending at time +∞. If
 * its value was never read, it has no influence on the order. A failed write has not taken effect.
 * The initial value is treated as written at time −∞. Failed and indeterminate reads are ignored.
 *
 * <p>Immutable and thread-safe.
 */
public final class RegisterChecker {
  private final Set<Rule> rules;

  /** Creates a checker that applies all rules. */
  public RegisterChecker() {
    this(EnumSet.allOf(Rule.class));
  }

  /**
   * Creates a checker that applies only some rules and so accepts too much. Tests use it to show
   * why each rule is needed.
   */
  RegisterChecker(Set<Rule> rules) {
    this.rules = Set.copyOf(rules);
  }

  /**
   * Checks a history.
   *
   * @throws IllegalArgumentException when two writes of a key have the same value
   */
  public Verdict check(History history) {
    List<Violation> violations = new ArrayList<>();
    for (int[] operations : history.indexesByKey()) {
      violation(history, new Clusters(history, operations)).ifPresent(violations::add);
    }
    return new Verdict(history.size(), history.keys().size(), violations);
  }

  private Optional<Violation> violation(History history, Clusters clusters) {
    return impossibleRead(history, clusters)
        .or(() -> conflict(clusters).map(pair -> Conflict.explain(history, clusters, pair)));
  }

  private Optional<Violation> impossibleRead(History history, Clusters clusters) {
    if (rules.contains(Rule.NEVER_WRITTEN) && clusters.neverWritten != Clusters.NONE) {
      return Optional.of(neverWritten(history, clusters));
    }
    if (rules.contains(Rule.READ_BEFORE_WRITE) && clusters.beforeItsWrite != Clusters.NONE) {
      Operation read = history.operation(clusters.beforeItsWrite);
      Operation write = history.operation(clusters.write[clusters.of(read.value())]);
      return Optional.of(
          violation(
              Rule.READ_BEFORE_WRITE, read + " ended before " + write + " began", write, read));
    }
    return Optional.empty();
  }

  private static Violation neverWritten(History history, Clusters clusters) {
    Operation read = history.operation(clusters.neverWritten);
    int cluster = clusters.of(read.value());
    if (cluster == Clusters.NONE) {
      return violation(Rule.NEVER_WRITTEN, read + ", which was never written", read);
    }
    Operation write = history.operation(clusters.write[cluster]);
    return violation(Rule.NEVER_WRITTEN, read + ", but " + write + " did not happen", write, read);
  }

  private static Violation violation(Rule rule, String explanation, Operation... operations) {
    return new Violation(operations[0].key(), rule, List.of(operations), explanation);
  }

  private Optional<Pair> conflict(Clusters clusters) {
    ForwardZones forward = new ForwardZones(clusters);
    Optional<Pair> overlap =
        rules.contains(Rule.FORWARD_ZONES_OVERLAP) ? forward.overlap() : Optional.empty();
    return overlap.or(() -> inside(forward, clusters));
  }

  private Optional<Pair> inside(ForwardZones forward, Clusters clusters) {
    return IntStream.range(0, rules.contains(Rule.BACKWARD_ZONE_INSIDE) ? clusters.count : 0)
        .filter(c -> !clusters.isForward(c))
        .filter(c -> forward.around(c) != Clusters.NONE)
        .mapToObj(c -> new Pair(forward.around(c), c, Rule.BACKWARD_ZONE_INSIDE))
        .findFirst();
  }

  /** Two clusters that must each be older than the other. */
  private record Pair(int one, int other, Rule rule) {}

  /** The forward zones of one key, in the order of their beginnings. Immutable. */
  private static final class ForwardZones {
    private final Clusters clusters;
    private final Zone[] zones;
    private final long[] fromNs;

    ForwardZones(Clusters clusters) {
      this.clusters = clusters;
      zones =
          IntStream.range(0, clusters.count)
              .filter(clusters::isForward)
              .mapToObj(c -> new Zone(c, clusters.earliestEndNs[c], clusters.latestStartNs[c]))
              .sorted(Comparator.comparingLong(Zone::fromNs))
              .toArray(Zone[]::new);
      fromNs = Arrays.stream(zones).mapToLong(Zone::fromNs).toArray();
    }

    /** Returns two zones that overlap. If any two do, then two neighbours do. */
    Optional<Pair> overlap() {
      return IntStream.range(1, zones.length)
          .filter(i -> zones[i].fromNs < zones[i - 1].toNs)
          .mapToObj(
              i -> new Pair(zones[i - 1].cluster, zones[i].cluster, Rule.FORWARD_ZONES_OVERLAP))
          .findFirst();
    }

    /**
     * Returns the cluster whose zone contains the zone of the cluster {@code backward}; {@link
     * Clusters#NONE} when there is none. If no zones overlap, only the last one that begins before
     * it can contain it.
     */
    int around(int backward) {
      int last = Ranks.below(fromNs, clusters.latestStartNs[backward]) - 1;
      boolean holds = last >= 0 && clusters.earliestEndNs[backward] < zones[last].toNs;
      return holds ? zones[last].cluster : Clusters.NONE;
    }

    private record Zone(int cluster, long fromNs, long toNs) {}
  }

  /**
   * Two values that must each be older than the other, reduced to the operations that show it: at
   * most the two writes and three reads.
   */
  private record Conflict(List<Operation> first, List<Operation> second) {

    static Violation explain(History history, Clusters clusters, Pair pair) {
      Conflict conflict =
          new Conflict(
              evidence(history, clusters, pair.one), evidence(history, clusters, pair.other));
      conflict.reduce(conflict.first);
      conflict.reduce(conflict.second);
      List<Operation> operations =
          Stream.of(conflict.first, conflict.second).flatMap(List::stream).toList();
      String explanation =
          step(conflict.first, conflict.second)
              + ";\n  but "
              + step(conflict.second, conflict.first);
      return new Violation(operations.getFirst().key(), pair.rule, operations, explanation);
    }

    /** Returns the write and the operations that end first and begin last, each once. */
    private static List<Operation> evidence(History history, Clusters clusters, int cluster) {
      List<Operation> operations = new ArrayList<>();
      Stream.of(clusters.write[cluster], clusters.endsFirst[cluster], clusters.startsLast[cluster])
          .distinct()
          .filter(index -> index != Clusters.NONE)
          .forEach(index -> operations.add(history.operation(index)));
      return operations;
    }

    private void reduce(List<Operation> operations) {
      for (Operation read : operations.stream().filter(o -> !o.isWrite()).toList()) {
        int place = operations.indexOf(read);
        operations.remove(place);
        if (!(older(first, second) && older(second, first))) {
          operations.add(place, read);
        }
      }
    }

    private static boolean older(List<Operation> some, List<Operation> others) {
      Optional<Operation> start = startsLast(others);
      return start.isPresent() && (isInitial(some) || endsFirst(some).precedes(start.get()));
    }

    /**
     * Whether these are operations on the initial value, which is older than all others without any
     * evidence.
     */
    private static boolean isInitial(List<Operation> operations) {
      return operations.stream().noneMatch(Operation::isWrite);
    }

    private static Operation endsFirst(List<Operation> operations) {
      return operations.stream().min(Comparator.comparingLong(Operation::endNs)).orElseThrow();
    }

    private static Optional<Operation> startsLast(List<Operation> operations) {
      return operations.stream().max(Comparator.comparingLong(Operation::invokedNs));
    }

    private static String step(List<Operation> older, List<Operation> newer) {
      Operation start = startsLast(newer).orElseThrow();
      if (isInitial(older)) {
        return "the initial value (nothing) is older than " + start.value();
      }
      Operation end = endsFirst(older);
      return "%s ended before %s began, so %s is older than %s"
          .formatted(end, start, end.value(), Operation.valueName(start.value()));
    }
  }
}
