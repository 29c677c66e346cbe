package org.ackmark.wal.commit;

import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.zip.CRC32C;
import org.ackmark.wal.format.EntryHeader;
import org.ackmark.wal.format.EntryType;

/**
 * The log's ring buffer, which passes records from appending threads to the writing thread. An
 * appending thread claims an LSN and space under a spin lock that it holds for a few instructions.
 * It then copies and checksums its record in parallel with others, and publishes it. The writing
 * thread takes the published records in LSN order and releases their space.
 *
 * <p>Any number of threads may append; only the thread that holds the log's I/O lock may drain the
 * buffer. Records too large for the ring get a separate buffer.
 *
 * <p>If an exception prevents a thread from publishing a record after it has claimed the LSN, no
 * later record can be written. The ring buffer therefore reports a {@link Fault}, which marks the
 * log as permanently failed.
 */
final class AppendRing {
  private static final VarHandle SLOT = MethodHandles.arrayElementVarHandle(long[].class);

  private static final int PAGE_BYTES = 4096;

  /** A small part of a processor's own cache. */
  private static final int CACHED_BYTES = 64 << 10;

  /** Short compared with the time a group spends on the device, long compared with a claim. */
  private static final int SPINS_BEFORE_YIELD = 100;

  /** The maximum memory that oversized records may use at a time: enough for two of the largest. */
  private static final long MAX_OVERSIZED_BYTES = 2L * EntryHeader.MAX_PAYLOAD_BYTES + PAGE_BYTES;

  /** Set in a slot whose record has memory of its own; positions are multiples of 8. */
  private static final long OVERSIZED = 1;

  private final Fault fault = new Fault();
  private ByteBuffer bytes; // null once it is freed, like the next field
  private MemorySegment memory;
  private final int capacity;
  private final int oversizedFrom;
  private final long[] slots; // by LSN: position of a published record
  private final int slotMask;
  private final ConcurrentMap<Long, MemorySegment> oversized = new ConcurrentHashMap<>();
  private final AtomicLong oversizedBytes = new AtomicLong(); // raised under the spin lock
  private final IntFunction<ByteBuffer> oversizedMemory;

  private final PaddedLong claiming = new PaddedLong(); // 1 while a thread claims

  // written under the spin lock
  private final PaddedLong tail = new PaddedLong();
  private final PaddedLong appendedLsn = new PaddedLong();
  private volatile boolean closed;
  private long origin; // a position at index 0; only the draining thread changes it

  // written by the draining thread
  private final PaddedLong head = new PaddedLong();
  private final PaddedLong releasedLsn = new PaddedLong();
  private final PaddedLong cursor = new PaddedLong();
  private final PaddedLong cursorLsn = new PaddedLong();

  /** {@code capacity} is in bytes and a power of two; {@code lastLsn} precedes the first LSN. */
  AppendRing(int capacity, long lastLsn) {
    this(capacity, lastLsn, ByteBuffer::allocateDirect);
  }

  AppendRing(int capacity, long lastLsn, IntFunction<ByteBuffer> oversizedMemory) {
    this.capacity = capacity;
    this.oversizedMemory = oversizedMemory;
    this.oversizedFrom = capacity / 4;
    this.bytes = ByteBuffer.allocateDirect(capacity + PAGE_BYTES).alignedSlice(PAGE_BYTES);
    this.memory = MemorySegment.ofBuffer(bytes);
    this.slots = new long[Math.max(64, capacity / 64)];
    this.slotMask = slots.length - 1;
    restartAfter(lastLsn);
  }

  Fault fault() {
    return fault;
  }

  /** Drops everything; the next record gets {@code lastLsn + 1}. No thread may be appending. */
  void restartAfter(long lastLsn) {
    Arrays.fill(slots, -1);
    oversized.clear();
    oversizedBytes.set(0);
    origin = 0;
    tail.set(0);
    head.set(0);
    cursor.set(0);
    cursorLsn.set(lastLsn + 1);
    releasedLsn.set(lastLsn);
    appendedLsn.set(lastLsn);
  }

  /** Accepts no records from now on, so {@link #appendedLsn} no longer changes. */
  void close() {
    closed = true;
    try {
      if (lock()) { // waits for a claim that has begun
        unlock();
      }
    } catch (Throwable e) {
      fault.thrown = e;
      throw e;
    }
  }

  /** Releases the memory of a closed ring; no thread may drain it any more. */
  void free() {
    bytes = null;
    memory = null;
    oversized.clear();
  }

  /**
   * Returns the LSN; 0 when there is no space or the ring is closed. If it throws, it has either
   * taken no LSN or reported a fault.
   */
  long offer(ByteBuffer record) {
    int length = record.remaining();
    record.get(record.position()); // throws if its memory is closed or belongs to another thread
    int entryBytes = EntryHeader.entryBytes(length);
    return entryBytes < oversizedFrom
        ? offerInRing(record, length, entryBytes)
        : offerOversized(record, length, entryBytes);
  }

  private long offerInRing(ByteBuffer record, int length, int entryBytes) {
    MemorySegment target = memory;
    ByteBuffer shared = bytes;
    if (shared == null || target == null) {
      return 0;
    }
    // Not kept for the thread, which would keep the ring; the compiler removes both allocations.
    ByteBuffer view = shared.duplicate();
    CRC32C crc = new CRC32C();
    try {
      if (!lock()) {
        return 0;
      }
      long position = tail.plain();
      int index = index(position);
      if (index + entryBytes > capacity) { // does not fit before the end: continues at 0
        position += capacity - index;
        index = 0;
      }
      long lsn = claimAndUnlock(position + entryBytes);
      if (lsn != 0) {
        int payloadAt = index + EntryHeader.BYTES;
        shared.put(payloadAt, record, record.position(), length);
        crc.update(view.limit(payloadAt + length).position(payloadAt));
        EntryHeader.begin(target, index, EntryType.RECORD, lsn, length, (int) crc.getValue());
        SLOT.setRelease(slots, (int) lsn & slotMask, position);
      }
      return lsn;
    } catch (Throwable e) {
      fault.thrown = e;
      throw e;
    }
  }

  private int index(long position) {
    return (int) ((position - origin) & (capacity - 1));
  }

  /** Returns the LSN for a record that ends at {@code end}; 0 when the ring does not accept it. */
  private long claimAndUnlock(long end) {
    long lsn = appendedLsn.plain() + 1;
    boolean room = hasRoom(end, lsn);
    if (room) {
      tail.setRelease(end);
      appendedLsn.setRelease(lsn);
    }
    unlock();
    return room ? lsn : 0;
  }

  /** Whether the ring accepts a record that ends at {@code end}; the caller holds the spin lock. */
  private boolean hasRoom(long end, long lsn) {
    return !closed && end - head.get() <= capacity && lsn - releasedLsn.get() <= slots.length;
  }

  private long offerOversized(ByteBuffer record, int length, int entryBytes) {
    if (!reserveOversized(entryBytes)) {
      return 0;
    }
    long lsn = 0;
    try {
      lsn = addOversized(copy(record, length, entryBytes), length);
    } finally {
      if (lsn == 0) {
        oversizedBytes.addAndGet(-entryBytes);
      }
    }
    return lsn;
  }

  private long addOversized(MemorySegment own, int length) {
    CRC32C crc = new CRC32C();
    crc.update(own.asSlice(EntryHeader.BYTES, length).asByteBuffer());
    try {
      if (!lock()) {
        return 0;
      }
      long position = tail.plain();
      long lsn = claimAndUnlock(position + EntryHeader.ALIGNMENT_BYTES); // no two slots are equal
      if (lsn != 0) {
        EntryHeader.begin(own, 0, EntryType.RECORD, lsn, length, (int) crc.getValue());
        oversized.put(lsn, own);
        SLOT.setRelease(slots, (int) lsn & slotMask, position | OVERSIZED);
      }
      return lsn;
    } catch (Throwable e) {
      fault.thrown = e;
      throw e;
    }
  }

  /** Also returns false while the ring is full, because the record would be copied in vain. */
  private boolean reserveOversized(int entryBytes) {
    try {
      if (!lock()) {
        return false;
      }
      boolean room =
          oversizedBytes.get() + entryBytes <= MAX_OVERSIZED_BYTES
              && hasRoom(tail.plain() + EntryHeader.ALIGNMENT_BYTES, appendedLsn.plain() + 1);
      if (room) {
        oversizedBytes.addAndGet(entryBytes);
      }
      unlock();
      return room;
    } catch (Throwable e) {
      fault.thrown = e;
      throw e;
    }
  }

  private MemorySegment copy(ByteBuffer record, int length, int entryBytes) {
    ByteBuffer own = oversizedMemory.apply(entryBytes);
    own.put(EntryHeader.BYTES, record, record.position(), length);
    return MemorySegment.ofBuffer(own);
  }

  /** Returns false after a fault, which may have left the lock held. */
  private boolean lock() {
    int spins = 0;
    while (!claiming.compareAndSet(0, 1)) {
      if (++spins % SPINS_BEFORE_YIELD != 0) {
        Thread.onSpinWait();
      } else if (fault.thrown == null) {
        Thread.yield();
      } else {
        return false;
      }
    }
    return true;
  }

  private void unlock() {
    claiming.setRelease(0);
  }

  /** LSN of the last claimed record; it may not be published yet. */
  long appendedLsn() {
    return appendedLsn.get();
  }

  /** Whether a claimed record is not drained yet; it may not be published yet. */
  boolean hasClaimed() {
    return cursorLsn.get() <= appendedLsn.get();
  }

  /** Approximate number of bytes that are not drained yet. */
  long pendingBytes() {
    return tail.get() - cursor.plain();
  }

  /** The bytes of the records that have memory of their own, and are not released yet. */
  long oversizedBytes() {
    return oversizedBytes.get();
  }

  // The methods below are for the draining thread only.

  /** LSN of the next record to drain; {@link #advance} moves past it. */
  long nextLsn() {
    return cursorLsn.plain();
  }

  /** Whether the next record is published. */
  boolean hasNext() {
    return slot(cursorLsn.plain()) >= cursor.plain();
  }

  private long slot(long lsn) {
    return (long) SLOT.getAcquire(slots, (int) lsn & slotMask);
  }

  MemorySegment memory() {
    return nextIsOversized() ? oversized.get(cursorLsn.plain()) : memory;
  }

  /** Whether the next record can be written with the one before, which ended at {@code end}. */
  boolean nextFollows(boolean afterOversized, int end) {
    return !afterOversized && !nextIsOversized() && offset() == end;
  }

  boolean nextIsOversized() {
    return (slot(cursorLsn.plain()) & OVERSIZED) != 0;
  }

  int offset() {
    return nextIsOversized() ? 0 : index(slot(cursorLsn.plain()));
  }

  /** Moves past the next record; its space stays in use until {@link #release}. */
  void advance(int entryBytes) {
    long slot = slot(cursorLsn.plain());
    cursor.setPlain(
        (slot & OVERSIZED) != 0
            ? (slot & ~OVERSIZED) + EntryHeader.ALIGNMENT_BYTES
            : slot + entryBytes);
    cursorLsn.setPlain(cursorLsn.plain() + 1);
  }

  void release() {
    if (!oversized.isEmpty()) {
      releaseOversized();
    }
    releasedLsn.setRelease(cursorLsn.plain() - 1);
    head.setRelease(cursor.plain());
    if (index(cursor.plain()) >= CACHED_BYTES) {
      rewindIfEmpty();
    }
  }

  /** If the log keeps up, its records then pass through the same memory, which stays cached. */
  private void rewindIfEmpty() {
    if (!hasClaimed() && claiming.compareAndSet(0, 1)) {
      if (!hasClaimed()) {
        origin = cursor.plain();
      }
      unlock();
    }
  }

  private void releaseOversized() {
    long freed = 0;
    for (Long lsn : oversized.keySet()) {
      if (lsn < cursorLsn.plain()) {
        freed += oversized.remove(lsn).byteSize();
      }
    }
    oversizedBytes.addAndGet(-freed);
  }
}
