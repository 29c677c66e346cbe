package org.ackmark.bench.crash.cause;

import static org.ackmark.bench.crash.cause.Snapshot.SECTOR_BYTES;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Records, for each disk sector, the time of the last write that survived a crash. Immutable. */
final class KeptWrites {
  private final Map<Long, Long> bySector = new HashMap<>();
  private final long lastNs;

  KeptWrites(List<Crash.Write> writes) {
    for (Crash.Write write : writes) {
      LostChanges.sectors(write.offset(), write.offset() + write.lengthBytes())
          .forEach(sector -> bySector.put(sector, write.atNs()));
    }
    lastNs = writes.isEmpty() ? 0 : writes.getLast().atNs();
  }

  /** Returns when a byte of the device was last written; 0 if that was before the run. */
  long writtenNs(long deviceOffset) {
    return bySector.getOrDefault(deviceOffset / SECTOR_BYTES, 0L);
  }

  /** Returns the time of the last write, after which no call can have left a trace. */
  long lastNs() {
    return lastNs;
  }
}
