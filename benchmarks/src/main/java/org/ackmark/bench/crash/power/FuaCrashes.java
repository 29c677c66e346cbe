package org.ackmark.bench.crash.power;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.bench.trace.FileCall.Flag;

/**
 * Builds the crashes that only a device with FUA (force unit access) can leave. The two devices
 * differ in how they handle a direct {@code O_DSYNC} write that changes no metadata. A device with
 * FUA persists only that write. The test device (a loop device) lacks FUA, so the kernel flushes
 * the device's whole cache. That flush also persists earlier writes that the program never synced.
 * Not thread-safe.
 */
final class FuaCrashes {
  private static final int MAX_STATES = 3;

  private final BlockTrace trace;
  private final Set<Integer> unsynced = new HashSet<>(); // writes of the device
  private final Set<Integer> forced = new HashSet<>(); // flushes that stand for FUA

  FuaCrashes(BlockTrace trace, List<FileCall> calls) {
    this.trace = trace;
    List<FileCall> syncs = calls.stream().filter(FuaCrashes::flushes).toList();
    for (FileCall call : calls) {
      if (call.kind() == FileCall.Kind.WRITE && call.has(Flag.DIRECT) && !call.failed()) {
        add(call, syncs);
      }
    }
  }

  private static boolean flushes(FileCall call) {
    return call.kind() == FileCall.Kind.SYNC
        || call.kind() == FileCall.Kind.SYNC_ALL
        || call.has(Flag.SYNCED);
  }

  private void add(FileCall call, List<FileCall> syncs) {
    int from = trace.firstAfter(call.startNs());
    int end = trace.firstAfter(call.endNs());
    List<Integer> writes = trace.writes(from, end);
    if (trace.writtenBytes(from, end) != call.length()) {
      return; // the journal was written, too, or another thread wrote meanwhile
    }
    if (!call.has(Flag.SYNCED)) {
      unsynced.addAll(writes);
    } else if (end - from == writes.size() + 1
        && !call.has(Flag.FLUSHES_CACHE)
        && syncs.stream().noneMatch(other -> mayShareAFlush(call, other))) {
      forced.add(end - 1);
    }
  }

  /** The kernel merges the flushes of concurrent calls. */
  private static boolean mayShareAFlush(FileCall call, FileCall other) {
    return other.thread() != call.thread()
        && other.startNs() - call.endNs() < 0
        && call.startNs() - other.endNs() < 0;
  }

  /**
   * Returns a few states that are spread over the run, each soon after an acknowledgement.
   *
   * @param acknowledgedAt the number of acknowledgements by a given time
   */
  List<CrashState> states(LongUnaryOperator acknowledgedAt) {
    record Place(int from, int cut) {}
    List<Place> places = new ArrayList<>();
    int from = 0; // a device with FUA has flushed the events before this one
    int firstUnsynced = -1;
    int saving = -1;
    for (int i = 0; i < trace.events().size(); i++) {
      if (saving >= 0
          && acknowledgedAt.applyAsLong(trace.atNs(i))
              > acknowledgedAt.applyAsLong(trace.atNs(saving))) {
        places.add(new Place(from, i));
        saving = -1;
      }
      if (trace.events().get(i) instanceof DeviceEvent.Flush flush && !forced.contains(i)) {
        from = Math.max(from, flush.covered());
        firstUnsynced = -1;
        saving = -1;
      } else if (forced.contains(i) && firstUnsynced >= 0 && saving < 0) {
        saving = i;
      } else if (unsynced.contains(i) && firstUnsynced < 0) {
        firstUnsynced = i;
      }
    }
    return StateSelection.spread(MAX_STATES, places).stream()
        .map(place -> dropping(place.from, place.cut))
        .filter(state -> needsFua(trace, state))
        .toList();
  }

  /** Returns whether a state lacks a write that the test device had flushed. */
  static boolean needsFua(BlockTrace trace, CrashState state) {
    return state.dropped().stream().anyMatch(part -> part.event() < trace.durable(state.cut()));
  }

  /** The writes after the last flush go, too: one of them may have replaced a lost write. */
  private CrashState dropping(int from, int cut) {
    List<Fragment> dropped =
        trace.writes(from, cut).stream().filter(unsynced::contains).map(trace::whole).toList();
    return new CrashState(CrashState.Shape.SUBSET, from, cut, dropped);
  }
}
