package org.ackmark.wal.segment;

import java.lang.foreign.MemorySegment;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A pool of direct memory for reading segments. Only a garbage collection frees a direct buffer,
 * and reading causes hardly any, so a buffer that is dropped after each read piles up. The pool
 * allocates a buffer only when all of that size are in use.
 *
 * <p>Idle buffers are held weakly, apart from the first {@link #KEPT_BYTES}. They are reused as
 * long as they take memory, and the next collection frees what a burst of readers has left.
 * Thread-safe.
 */
final class ReadBuffers {
  /** Enough for a few short reads at a time, which then never wait for an allocation. */
  private static final int KEPT_BYTES = 1 << 20;

  // guarded by this
  private final Map<Long, Deque<WeakReference<MemorySegment>>> idle = new HashMap<>(); // by size
  private final List<MemorySegment> kept = new ArrayList<>();
  private long keptBytes;

  /** Returns memory of exactly this size, with any content. Callers must use few sizes. */
  MemorySegment take(int bytes) {
    MemorySegment memory = takeIdle(bytes);
    if (memory == null) {
      // Not of an arena, because each checksum would first have to lock the arena.
      memory = MemorySegment.ofBuffer(ByteBuffer.allocateDirect(bytes));
      keepIfEarly(memory);
    }
    return memory;
  }

  private synchronized MemorySegment takeIdle(long bytes) {
    Deque<WeakReference<MemorySegment>> same = idle.get(bytes);
    MemorySegment memory = null;
    while (memory == null && same != null && !same.isEmpty()) {
      memory = same.pop().get();
    }
    return memory;
  }

  private synchronized void keepIfEarly(MemorySegment memory) {
    if (keptBytes + memory.byteSize() <= KEPT_BYTES) {
      kept.add(memory);
      keptBytes += memory.byteSize();
    }
  }

  /** Takes back memory that no thread uses any more; does nothing for null. */
  synchronized void give(MemorySegment memory) {
    if (memory != null) {
      idle.computeIfAbsent(memory.byteSize(), _ -> new ArrayDeque<>())
          .push(new WeakReference<>(memory));
    }
  }
}
