package org.ackmark.bench.crash.power;

import static org.ackmark.bench.crash.power.Fingerprint.SECTOR_BYTES;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.ackmark.bench.crash.power.CrashState.Shape;
import org.ackmark.bench.machine.device.PagedImage;

/**
 * Chooses crashes that leave a recovery something to repair, without knowing the program's format.
 * A small record changes few of the sectors that are written with it, so a random tear would mostly
 * keep or lose all of it.
 */
final class TornWrites {
  private static final int TEARS = 3;

  /** A write, and the offsets of the sectors that it changes. */
  private record Change(FlushEpoch epoch, int event, List<Integer> sectors) {
    CrashState torn(boolean keepsStart) {
      int middle = sectors.get(sectors.size() / 2);
      int end = epoch.trace().write(event).lengthBytes();
      Fragment lost =
          keepsStart ? new Fragment(event, middle, end) : new Fragment(event, 0, middle);
      return new CrashState(Shape.TORN_SECTORS, epoch.from(), epoch.cut(), List.of(lost));
    }
  }

  private TornWrites() {}

  /** Returns a few torn writes, and a random crash at the end, in the order of their cuts. */
  static List<CrashState> of(BlockTrace trace, SplittableRandom random) {
    List<Change> changes = changes(trace);
    List<CrashState> states = new ArrayList<>();
    for (int i = 0; i < TEARS && !changes.isEmpty(); i++) {
      states.add(changes.remove(random.nextInt(changes.size())).torn(i % 2 == 0));
    }
    states.add(FlushEpoch.last(trace).states(random.nextLong()).getFirst());
    states.sort(Comparator.comparingInt(CrashState::cut));
    return states;
  }

  private static List<Change> changes(BlockTrace trace) {
    TracePlayer player = new TracePlayer(trace);
    List<Change> changes = new ArrayList<>();
    for (FlushEpoch epoch : FlushEpoch.of(trace)) {
      PagedImage durable = player.medium(epoch.from());
      for (int event : epoch.pending()) {
        List<Integer> sectors = changedSectors(trace.write(event), durable);
        if (sectors.size() > 1) {
          changes.add(new Change(epoch, event, sectors));
        }
      }
    }
    return changes;
  }

  private static List<Integer> changedSectors(DeviceEvent.Write write, PagedImage before) {
    ByteBuffer old = ByteBuffer.allocate(write.content().length);
    before.read(write.offset(), old);
    ByteBuffer now = ByteBuffer.wrap(write.content());
    old.clear();
    return IntStream.iterate(0, at -> at + SECTOR_BYTES <= now.limit(), at -> at + SECTOR_BYTES)
        .filter(at -> !now.slice(at, SECTOR_BYTES).equals(old.slice(at, SECTOR_BYTES)))
        .boxed()
        .toList();
  }
}
