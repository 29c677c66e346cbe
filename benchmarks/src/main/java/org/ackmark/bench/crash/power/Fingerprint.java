package org.ackmark.bench.crash.power;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.Map;

/**
 * Computes a hash of the disk contents after a simulated crash. The hash is derived from the block
 * I/O trace, without building the disk image. The hash is a sum of sector hashes, each mixed with
 * the sector's position. Crashes must be hashed in chronological order. Not thread-safe.
 */
final class Fingerprint {
  static final int SECTOR_BYTES = 512;

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long MIX = 0x9E3779B97F4A7C15L;

  private final BlockTrace trace;
  private final Map<Long, Long> medium =
      new HashMap<>(); // hashes of the sectors that were ever written
  private final Map<Integer, long[]> written =
      new HashMap<>(); // sector hashes of the pending writes, by event
  private final byte[] sector = new byte[SECTOR_BYTES];
  private int played;
  private long sum;

  Fingerprint(BlockTrace trace) {
    this.trace = trace;
  }

  /** Returns a hash that is equal for equal contents, and almost never for different ones. */
  long of(CrashState state) {
    play(state.from());
    Map<Long, Long> changed = new HashMap<>();
    trace.kept(state).forEach(kept -> put(kept, changed));
    long result = sum;
    for (Map.Entry<Long, Long> sector : changed.entrySet()) {
      result += weigh(sector.getKey(), sector.getValue());
      result -= weigh(sector.getKey(), held(sector.getKey()));
    }
    return result;
  }

  private void play(int events) {
    if (events < played) {
      throw new IllegalArgumentException("played=" + played + " events=" + events);
    }
    Map<Long, Long> changed = new HashMap<>();
    for (int event = played; event < events; event++) {
      if (trace.events().get(event) instanceof DeviceEvent.Write) {
        put(trace.whole(event), changed);
        written.remove(event);
      }
    }
    for (Map.Entry<Long, Long> sector : changed.entrySet()) {
      sum +=
          weigh(sector.getKey(), sector.getValue()) - weigh(sector.getKey(), held(sector.getKey()));
      medium.put(sector.getKey(), sector.getValue());
    }
    played = events;
  }

  private void put(Fragment part, Map<Long, Long> sectors) {
    long first = trace.write(part.event()).offset() / SECTOR_BYTES;
    long[] hashes = written.computeIfAbsent(part.event(), this::hashes);
    for (int i = part.from() / SECTOR_BYTES; i < part.to() / SECTOR_BYTES; i++) {
      sectors.put(first + i, hashes[i]);
    }
  }

  private long[] hashes(int event) {
    DeviceEvent.Write write = trace.write(event);
    long[] hashes = new long[write.lengthBytes() / SECTOR_BYTES];
    for (int i = 0; i < hashes.length && !write.zeros(); i++) {
      hashes[i] = hash(write.content(), i * SECTOR_BYTES);
    }
    return hashes;
  }

  private long held(long number) {
    return medium.computeIfAbsent(
        number,
        n -> {
          trace.base().read(n * SECTOR_BYTES, ByteBuffer.wrap(sector));
          return hash(sector, 0);
        });
  }

  /** Returns a hash that is 0 for zeros. */
  private static long hash(byte[] bytes, int from) {
    long hash = 0;
    for (int at = from; at < from + SECTOR_BYTES; at += Long.BYTES) {
      hash = Long.rotateLeft((hash ^ (long) LONG.get(bytes, at)) * MIX, 29);
    }
    return hash;
  }

  private static long weigh(long sector, long hash) {
    long weighed = (hash ^ (sector * MIX)) * 0xBF58476D1CE4E5B9L;
    return (weighed ^ (weighed >>> 31)) * MIX;
  }
}
