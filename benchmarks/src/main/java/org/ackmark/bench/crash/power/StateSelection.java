package org.ackmark.bench.crash.power;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.ackmark.results.judge.crash.CrashClass;

/**
 * Selects which of the possible post-crash disk states of a recorded run to test. The selected
 * states have distinct contents and are spread over the whole run. More states are selected at
 * points where many writes are unflushed. Such points occur when the log switches segments, takes a
 * snapshot or is truncated, because these actions cause extra writes to the file system journal.
 * Has no side effects.
 */
final class StateSelection {
  private static final int MAX_SUSPICIOUS = 8; // of each kind

  private StateSelection() {}

  record Chosen(CrashState state, long fingerprint) {}

  /** Returns these states with their hashes. They must be in the order of their cuts. */
  static List<Chosen> these(BlockTrace trace, List<CrashState> states) {
    Fingerprint fingerprint = new Fingerprint(trace);
    return states.stream().map(state -> new Chosen(state, key(fingerprint, state))).toList();
  }

  /** Returns at most {@code count} states, in the order of their cuts. */
  static List<Chosen> of(BlockTrace trace, int count, long seed) {
    return ofShapes(trace, count, seed, Set.of(CrashState.Shape.values()));
  }

  /** Like {@link #of}, but returns only states of these shapes. */
  static List<Chosen> ofShapes(
      BlockTrace trace, int count, long seed, Set<CrashState.Shape> shapes) {
    Function<FlushEpoch, List<CrashState>> candidates =
        epoch -> epoch.states(seed).stream().filter(it -> shapes.contains(it.shape())).toList();
    List<FlushEpoch> epochs = FlushEpoch.of(trace);
    long all = epochs.stream().mapToLong(epoch -> candidates.apply(epoch).size()).sum();
    Fingerprint fingerprint = new Fingerprint(trace);
    Set<Long> seen = new HashSet<>();
    List<Chosen> chosen = new ArrayList<>();
    double due = 0;
    for (FlushEpoch epoch : epochs) {
      List<CrashState> states = candidates.apply(epoch);
      due += (double) count * states.size() / Math.max(count, all);
      for (CrashState state : states) {
        if (due < 1) {
          break;
        }
        long key = key(fingerprint, state);
        if (seen.add(key)) {
          chosen.add(new Chosen(state, key));
          due--;
        }
      }
    }
    return chosen;
  }

  /**
   * Returns crashes that lose all unflushed writes, each soon after an acknowledgement. They are
   * spread over the run. The last two are at its end, because the data of a subject that never
   * syncs may not have reached the device at all.
   *
   * @param acknowledgedAt the number of acknowledgements by a given time
   */
  static List<CrashState> afterAcknowledgements(
      BlockTrace trace, LongUnaryOperator acknowledgedAt) {
    List<CrashState> after = new ArrayList<>();
    long before = 0;
    for (FlushEpoch epoch : FlushEpoch.of(trace)) {
      long acknowledged = acknowledgedAt.applyAsLong(trace.atNs(epoch.cut()));
      if (acknowledged > before) {
        after.add(epoch.dropped());
      }
      before = acknowledged;
    }
    List<CrashState> chosen = new ArrayList<>(spread(MAX_SUSPICIOUS, after));
    CrashState last = FlushEpoch.last(trace).dropped();
    chosen.add(last.asKernelCrash());
    chosen.add(last);
    return chosen;
  }

  /**
   * Returns crashes that lose all unflushed writes before the first acknowledgement, and then those
   * {@link #afterAcknowledgements}. A program's start is a small part of its run, but it creates or
   * replaces files then as it never does again.
   */
  static List<CrashState> atStartAndAfterAcknowledgements(
      BlockTrace trace, LongUnaryOperator acknowledgedAt) {
    int last = trace.events().size() - 1; // its crash comes anyway
    List<CrashState> starting =
        FlushEpoch.of(trace).stream()
            .takeWhile(epoch ->
                epoch.cut() < last && acknowledgedAt.applyAsLong(trace.atNs(epoch.cut())) == 0)
            .map(FlushEpoch::dropped)
            .toList();
    List<CrashState> chosen = new ArrayList<>(spread(MAX_SUSPICIOUS, starting));
    chosen.addAll(afterAcknowledgements(trace, acknowledgedAt));
    return chosen;
  }

  /** Returns at most {@code max} items, at even distances. */
  static <T> List<T> spread(int max, List<T> all) {
    int count = Math.min(max, all.size());
    return IntStream.range(0, count).mapToObj(i -> all.get(all.size() * i / count)).toList();
  }

  /**
   * Returns a hash that separates kernel crashes from power failures, even if their content is
   * equal.
   */
  private static long key(Fingerprint fingerprint, CrashState state) {
    long content = fingerprint.of(state);
    return state.crashClass() == CrashClass.POWER ? content : ~content;
  }
}
