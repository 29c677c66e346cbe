package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import org.ackmark.bench.machine.trace.FileCall;
import org.ackmark.bench.machine.trace.FileCall.Flag;

/**
 * Finds unsynced direct writes that survive on the test device but could be lost on a device with
 * FUA (force unit access). The two devices differ in how they handle a direct {@code O_DSYNC} write
 * that changes no metadata. A device with FUA persists only that write. The test device (a loop
 * device) lacks FUA, so the kernel flushes the device's whole cache. That flush also persists
 * earlier writes that the program never synced. Not thread-safe.
 */
final class FuaCrashes {
  private static final int MAX_STATES = 3;

  private final BlockTrace trace;
  private final Map<Integer, FileCall> unsynced = new HashMap<>(); // by the write of the device
  private final Map<Integer, FileCall> forced = new HashMap<>(); // by the flush that stands for FUA

  /**
   * A state that a device with FUA could leave, and this one can't.
   *
   * @param control the same state with the writes that a flush saved here
   * @param lost the last of those writes
   * @param synced the write whose flush saved that one here
   */
  record Suspect(CrashState state, CrashState control, FileCall lost, FileCall synced) {
    String sentence() {
      return ("a device with FUA (force unit access) can lose the unsynced direct `%s` at offset %s"
              + " of `%s`; it survived this test only because the `O_DSYNC` write at offset %s"
              + " of `%s` flushed the whole device cache")
          .formatted(lost.name(), lost.offset(), lost.path(), synced.offset(), synced.path());
    }
  }

  FuaCrashes(BlockTrace trace, List<FileCall> calls) {
    this.trace = trace;
    for (FileCall call : calls) {
      if (call.kind() == FileCall.Kind.WRITE && call.has(Flag.DIRECT) && !call.failed()) {
        add(call);
      }
    }
  }

  private void add(FileCall call) {
    int from = trace.firstAfter(call.startNs());
    int end = trace.firstAfter(call.endNs());
    List<Integer> writes = trace.writes(from, end);
    if (trace.writtenBytes(from, end) != call.length()) {
      return; // the journal was written, too, or another thread wrote meanwhile
    }
    if (!call.has(Flag.SYNCED)) {
      writes.forEach(event -> unsynced.put(event, call));
    } else if (end - from == writes.size() + 1) {
      forced.put(end - 1, call);
    }
  }

  /**
   * Returns a few states that are spread over the run, each soon after an acknowledgement.
   *
   * @param acknowledgedAt the number of acknowledgements by a given time
   */
  List<Suspect> suspects(LongUnaryOperator acknowledgedAt) {
    record Place(int from, int cut, FileCall synced) {}
    List<Place> places = new ArrayList<>();
    int from = 0; // a device with FUA has flushed the events before this one
    int firstUnsynced = -1;
    int saving = -1;
    for (int i = 0; i < trace.events().size(); i++) {
      if (saving >= 0
          && acknowledgedAt.applyAsLong(trace.atNs(i))
              > acknowledgedAt.applyAsLong(trace.atNs(saving))) {
        places.add(new Place(from, i, forced.get(saving)));
        saving = -1;
      }
      if (trace.events().get(i) instanceof DeviceEvent.Flush flush && !forced.containsKey(i)) {
        from = Math.max(from, flush.covered());
        firstUnsynced = -1;
        saving = -1;
      } else if (forced.containsKey(i) && firstUnsynced >= 0 && saving < 0) {
        saving = i;
      } else if (unsynced.containsKey(i) && firstUnsynced < 0) {
        firstUnsynced = i;
      }
    }
    return StateSelection.spread(MAX_STATES, places).stream()
        .flatMap(place -> suspect(place.from, place.cut, place.synced).stream())
        .toList();
  }

  private Optional<Suspect> suspect(int from, int cut, FileCall synced) {
    List<Integer> lost =
        trace.writes(from, trace.durable(cut)).stream().filter(unsynced::containsKey).toList();
    if (lost.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Suspect(
            dropping(from, cut),
            dropping(trace.durable(cut), cut),
            unsynced.get(lost.getLast()),
            synced));
  }

  /** The writes after the last flush go, too: one of them may have replaced a lost write. */
  private CrashState dropping(int from, int cut) {
    List<Fragment> dropped =
        trace.writes(from, cut).stream().filter(unsynced::containsKey).map(trace::whole).toList();
    return new CrashState(CrashState.Shape.SUBSET, from, cut, dropped);
  }

  /**
   * Returns a warning if one of these states breaks the guarantee only because of the lost writes.
   */
  static Optional<String> warning(DriverRun run, RecoveryLane lane) throws IOException {
    FuaCrashes crashes = new FuaCrashes(run.trace(), run.calls().list());
    for (Suspect suspect : crashes.suspects(run.history()::acknowledged)) {
      LaneCrash crash = new LaneCrash(run, suspect.state, lane);
      if (!crash.mount(crash::passes).orElse(true)
          && new LaneCrash(run, suspect.control, lane).mount(crash::passes).orElse(false)) {
        return Optional.of(suspect.sentence());
      }
    }
    return Optional.empty();
  }
}
