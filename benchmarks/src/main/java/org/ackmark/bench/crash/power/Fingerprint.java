package org.ackmark.bench.crash.power;

import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntFunction;
import org.ackmark.bench.machine.device.PagedImage;

/**
 * Computes a hash of the disk contents after a simulated crash. The hash is derived from the block
 * I/O trace, without building the disk image. The hash is a sum of sector hashes, each mixed with
 * the sector's position. Crashes must be hashed in chronological order. Not thread-safe.
 */
final class Fingerprint {
  static final int SECTOR_BYTES = 512;

  private static final int PAGE_SECTORS = PagedImage.PAGE_BYTES / SECTOR_BYTES;
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long MIX = 0x9E3779B97F4A7C15L;

  private final BlockTrace trace;
  private final Map<Integer, long[]> medium = new HashMap<>(); // sector hashes, by page
  private final Map<Integer, long[]> written =
      new HashMap<>(); // sector hashes of the pending writes, by event
  private final BitSet usedAtStart;
  private int played;
  private long sum;

  Fingerprint(BlockTrace trace) {
    this.trace = trace;
    this.usedAtStart = trace.base().used();
  }

  /** Returns a hash that is equal for equal contents, and almost never for different ones. */
  long of(CrashState state) {
    play(state.from());
    Map<Integer, long[]> changed = new HashMap<>();
    long result = sum;
    for (Fragment kept : trace.kept(state)) {
      result += put(kept, page -> changed.computeIfAbsent(page, _ -> held(page).clone()));
    }
    return result;
  }

  private void play(int events) {
    if (events < played) {
      throw new IllegalArgumentException("played=" + played + " events=" + events);
    }
    for (int event = played; event < events; event++) {
      if (trace.events().get(event) instanceof DeviceEvent.Write) {
        sum += put(trace.whole(event), this::held);
        written.remove(event);
      }
    }
    played = events;
  }

  /** Replaces the sector hashes in {@code pages}, and returns by how much their sum changes. */
  private long put(Fragment part, IntFunction<long[]> pages) {
    DeviceEvent.Write write = trace.write(part.event());
    long[] hashes = written.computeIfAbsent(part.event(), _ -> hashes(write.content()));
    long change = 0;
    long[] page = null;
    for (int i = part.from() / SECTOR_BYTES; i < part.to() / SECTOR_BYTES; i++) {
      long sector = write.offset() / SECTOR_BYTES + i;
      int slot = (int) (sector % PAGE_SECTORS);
      if (page == null || slot == 0) {
        page = pages.apply((int) (sector / PAGE_SECTORS));
      }
      long hash = write.zeros() ? 0 : hashes[i];
      change += weigh(sector, hash) - weigh(sector, page[slot]);
      page[slot] = hash;
    }
    return change;
  }

  private static long[] hashes(byte[] content) {
    long[] hashes = new long[content.length / SECTOR_BYTES];
    Arrays.setAll(hashes, i -> hash(content, i * SECTOR_BYTES));
    return hashes;
  }

  private long[] held(int page) {
    return medium.computeIfAbsent(
        page,
        _ ->
            usedAtStart.get(page)
                ? hashes(trace.base().page(page).toArray(ValueLayout.JAVA_BYTE))
                : new long[PAGE_SECTORS]);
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
