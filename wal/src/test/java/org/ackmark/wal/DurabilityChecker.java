package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.ackmark.wal.format.EntryHeader;
import org.ackmark.wal.format.EntryType;
import org.ackmark.wal.format.SegmentHeader;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.ForwardingFile;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;

/**
 * Checks what a log says of its durability against a simulated disk: every record and mark states
 * up to which LSN the log is durable, and a power cut at that moment must leave all of those
 * records, in whatever segment. Uses no code that recovers a log. Thread-safe.
 */
final class DurabilityChecker extends ForwardingDisk {
  /** Something that is done to the log. */
  @FunctionalInterface
  interface Action {
    void run() throws IOException, InterruptedException;
  }

  private final SimDisk disk;
  private final AtomicReference<Action> inNextSync = new AtomicReference<>(() -> {});
  private final TreeMap<Long, ByteBuffer> records; // by LSN; guarded by this, as is all below
  private final Map<EntryType, Integer> claims = new EnumMap<>(EntryType.class);
  private long provenLsn;
  private String firstLie = "none";

  /** Watches an empty disk. */
  DurabilityChecker(SimDisk disk) {
    this(disk, new TreeMap<>());
  }

  private DurabilityChecker(SimDisk disk, TreeMap<Long, ByteBuffer> records) {
    super(disk);
    this.disk = disk;
    this.records = records;
  }

  /** Watches the disk as it is found after the process was killed. */
  synchronized DurabilityChecker afterKill() {
    return new DurabilityChecker(disk.crash(CrashClass.PROCESS, 0), new TreeMap<>(records));
  }

  @Override
  protected LogFile wrap(LogFile file, String name, FileMethod method) {
    return !name.startsWith("segment-")
        ? file
        : new ForwardingFile(file) {
          @Override
          public void write(MemorySegment source, long at, long lengthBytes, long fileOffset)
              throws IOException {
            if (fileOffset >= SegmentHeader.BYTES) {
              check(source.asSlice(at, lengthBytes));
            }
            super.write(source, at, lengthBytes, fileOffset);
          }

          @Override
          public void sync() throws IOException {
            super.sync();
            runInSync();
          }
        };
  }

  /** Runs once, when the device is done with the next sync of a segment and nobody knows it yet. */
  void inNextSync(Action action) {
    inNextSync.set(action);
  }

  private void runInSync() throws IOException {
    try {
      inNextSync.getAndSet(() -> {}).run();
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  /**
   * The entries that begin in those bytes, by offset; whatever else stands there is passed over.
   */
  private static List<Long> entries(MemorySegment bytes) {
    List<Long> offsets = new ArrayList<>();
    long at = 0;
    while (at + EntryHeader.BYTES <= bytes.byteSize()) {
      int payloadBytes = EntryHeader.payloadBytes(bytes, at);
      boolean fits = payloadBytes >= 0 && payloadBytes <= bytes.byteSize() - at - EntryHeader.BYTES;
      if (EntryHeader.type(bytes, at) != null && fits) {
        offsets.add(at);
        at += EntryHeader.entryBytes(payloadBytes);
      } else {
        at += EntryHeader.ALIGNMENT_BYTES;
      }
    }
    return offsets;
  }

  private static ByteBuffer payload(MemorySegment bytes, long entry) {
    int length = EntryHeader.payloadBytes(bytes, entry);
    return bytes.asSlice(entry + EntryHeader.BYTES, length).asByteBuffer();
  }

  private synchronized void check(MemorySegment written) throws IOException {
    for (long entry : entries(written)) {
      EntryType type = EntryHeader.type(written, entry);
      long lsn = EntryHeader.lsn(written, entry);
      long durableLsn = EntryHeader.durableLsn(written, entry);
      claims.merge(type, 1, Integer::sum);
      if (firstLie.equals("none") && !isDurable(durableLsn)) {
        firstLie = type + " of lsn=" + lsn + " claims durableLsn=" + durableLsn;
      }
      if (type == EntryType.RECORD) {
        ByteBuffer payload = payload(written, entry);
        records.put(lsn, ByteBuffer.allocate(payload.remaining()).put(payload).flip());
      }
    }
  }

  /** Whether a power cut now would leave every record up to {@code lsn}. */
  synchronized boolean isDurable(long lsn) throws IOException {
    if (lsn > provenLsn) {
      Set<Long> found = found(disk.crashLosingAll(CrashClass.POWER));
      while (provenLsn < lsn && found.contains(provenLsn + 1)) {
        provenLsn++;
      }
    }
    return lsn <= provenLsn;
  }

  /** The LSNs whose records are in some segment, byte for byte. */
  private Set<Long> found(SimDisk crashed) throws IOException {
    Set<Long> found = new HashSet<>();
    for (String name : crashed.list()) {
      if (name.startsWith("segment-")) {
        MemorySegment bytes = MemorySegment.ofArray(crashed.contents(name));
        for (long entry : entries(bytes)) {
          long lsn = EntryHeader.lsn(bytes, entry);
          if (EntryHeader.type(bytes, entry) == EntryType.RECORD
              && payload(bytes, entry).equals(records.get(lsn))) {
            found.add(lsn);
          }
        }
      }
    }
    return found;
  }

  /** The records above {@code lsn} are no longer meant: their LSNs may be given out again. */
  synchronized void cutAfter(long lsn) {
    records.tailMap(lsn, false).clear();
    provenLsn = Math.min(provenLsn, lsn);
  }

  /** How many entries of that type have said how far the log is durable. */
  synchronized int claims(EntryType type) {
    return claims.getOrDefault(type, 0);
  }

  synchronized void requireNoLie() {
    assertTrue(firstLie.equals("none"), firstLie);
  }
}
