package org.ackmark.bench.crash.power;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import org.ackmark.results.crash.CrashClass;

/**
 * Selects the crash states of a tape that are worth mounting. All have different contents. They
 * cover the whole run, with more states where much data is at risk at a time: when segments change,
 * snapshots are written and the log is truncated, because then the file system writes its journal.
 * Pure.
 */
final class StateSelection {
  private static final int MAX_AFTER_ACKNOWLEDGEMENTS = 8;

  private StateSelection() {}

  record Chosen(CrashState state, long fingerprint) {}

  /** Returns these states with their hashes. They must be in the order of their cuts. */
  static List<Chosen> these(DeviceTape tape, List<CrashState> states) {
    Fingerprint fingerprint = new Fingerprint(tape);
    return states.stream().map(state -> new Chosen(state, key(fingerprint, state))).toList();
  }

  /** Returns at most {@code count} states, in the order of their cuts. */
  static List<Chosen> of(DeviceTape tape, int count, long seed) {
    List<FlushEpoch> epochs = FlushEpoch.of(tape);
    long all = epochs.stream().mapToLong(epoch -> epoch.states(seed).size()).sum();
    Fingerprint fingerprint = new Fingerprint(tape);
    Set<Long> seen = new HashSet<>();
    List<Chosen> chosen = new ArrayList<>();
    double due = 0;
    for (FlushEpoch epoch : epochs) {
      List<CrashState> states = epoch.states(seed);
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
   * Returns crashes that lose all that was not flushed, each soon after an acknowledgement. They
   * are spread over the run. The last two are at its end, because the data of a subject that never
   * syncs may not have reached the device at all.
   *
   * @param acknowledgedAt how much was acknowledged at a time
   */
  static List<CrashState> afterAcknowledgements(DeviceTape tape, LongUnaryOperator acknowledgedAt) {
    List<CrashState> after = new ArrayList<>();
    long before = 0;
    for (FlushEpoch epoch : FlushEpoch.of(tape)) {
      long acknowledged = acknowledgedAt.applyAsLong(tape.atNs(epoch.cut()));
      if (acknowledged > before) {
        after.add(epoch.dropped());
      }
      before = acknowledged;
    }
    int count = Math.min(MAX_AFTER_ACKNOWLEDGEMENTS, after.size());
    List<CrashState> chosen = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      chosen.add(after.get(after.size() * i / count));
    }
    CrashState last = new FlushEpoch(tape, tape.events().size() - 1).dropped();
    chosen.add(new CrashState(CrashState.Shape.KEPT, last.from(), last.cut(), List.of()));
    chosen.add(last);
    return chosen;
  }

  /** The same content can be two states: of a device that lost data, and of one that did not. */
  private static long key(Fingerprint fingerprint, CrashState state) {
    long content = fingerprint.of(state);
    return state.crashClass() == CrashClass.POWER ? content : ~content;
  }
}
