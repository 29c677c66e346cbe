package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.bench.machine.device.BlockImage;
import org.ackmark.bench.machine.device.PagedImage;

/**
 * A virtual block device that records all writes and flushes in order. The device has a volatile
 * write cache.
 *
 * <p>Each request is timestamped before the device replies to the kernel. If a commit was
 * acknowledged before that timestamp, the commit cannot have waited for the request to complete.
 * The commit must therefore survive a crash just before the request.
 *
 * <p>As on a real device, a flush takes time and does not cover writes that arrive during the
 * flush. Tests can inject faults through a {@link Defect} or a {@link Gate}. Thread-safe.
 */
final class Recording implements BlockImage {
  /** The block request types other than reads. */
  enum Request {
    WRITE,
    FLUSH
  }

  /** Sees each request before the device does, and may delay it or let it fail. Thread-safe. */
  @FunctionalInterface
  interface Gate {
    Gate OPEN = _ -> {};

    void admit(Request request) throws IOException;
  }

  /** A fault of a device, or of its file system, without a crash. */
  enum Defect {
    WRITE_FAILS_ONCE(1, 0),
    WRITES_FAIL(Integer.MAX_VALUE, 0),
    FLUSH_FAILS_ONCE(0, 1),
    FLUSHES_FAIL(0, Integer.MAX_VALUE),
    /** The file system has no space for another segment; the device works. */
    DISK_FULL(0, 0);

    private final int writes; // number that fail
    private final int flushes;

    Defect(int writes, int flushes) {
      this.writes = writes;
      this.flushes = flushes;
    }

    /** Returns the name in words, such as {@code writes fail}. */
    String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /**
   * The duration of a flush: like a fast device with a cache, yet long enough to reveal a log that
   * does not wait for it.
   */
  static final long FLUSH_NS = 200_000;

  private final PagedImage base;
  private final PagedImage current;
  private final long flushNs;
  private final List<DeviceEvent> events = new ArrayList<>(); // guarded by this
  private long heldBytes; // guarded by this
  private boolean cut; // guarded by this
  private volatile Gate gate = Gate.OPEN;

  /**
   * Creates a device with the content of {@code base}, which must not change from now on.
   *
   * @param flushNs shortest time of a flush
   */
  Recording(PagedImage base, long flushNs) {
    this.base = base;
    this.current = base.copy();
    this.flushNs = flushNs;
  }

  void begin(Defect defect) {
    AtomicInteger writes = new AtomicInteger(defect.writes);
    AtomicInteger flushes = new AtomicInteger(defect.flushes);
    pass(request -> failIfDue(request == Request.WRITE ? writes : flushes));
  }

  /** Passes all requests through a gate from now on. */
  void pass(Gate gate) {
    this.gate = gate;
  }

  /** Ends the fault, so that the file system can be unmounted. */
  void mend() {
    gate = Gate.OPEN;
  }

  private static void failIfDue(AtomicInteger failures) throws IOException {
    if (failures.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
      throw new IOException("injected device failure");
    }
  }

  @Override
  public long sizeBytes() {
    return current.sizeBytes();
  }

  @Override
  public void read(long offset, ByteBuffer target) {
    current.read(offset, target);
  }

  @Override
  public void write(long offset, ByteBuffer source) throws IOException {
    byte[] content = new byte[source.remaining()];
    source.get(content);
    if (isZeros(content)) {
      zero(offset, content.length); // uses no memory
      return;
    }
    gate.admit(Request.WRITE);
    synchronized (this) {
      add(new DeviceEvent.Write(System.nanoTime(), offset, content.length, content));
      current.share(offset, MemorySegment.ofArray(content));
      heldBytes += content.length;
    }
  }

  /** Returns whether all bytes are zero, by comparing the array with itself shifted by one. */
  private static boolean isZeros(byte[] bytes) {
    int last = bytes.length - 1;
    return bytes[0] == 0 && Arrays.equals(bytes, 0, last, bytes, 1, bytes.length);
  }

  @Override
  public void zero(long offset, long lengthBytes) throws IOException {
    gate.admit(Request.WRITE);
    synchronized (this) {
      add(
          new DeviceEvent.Write(
              System.nanoTime(), offset, Math.toIntExact(lengthBytes), new byte[0]));
      current.zero(offset, lengthBytes);
    }
  }

  @Override
  public void flush() throws IOException {
    gate.admit(Request.FLUSH);
    int covered = position();
    long deadline = System.nanoTime() + flushNs;
    for (long left = flushNs; left > 0; left = deadline - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
    synchronized (this) {
      add(new DeviceEvent.Flush(System.nanoTime(), covered));
    }
  }

  /** Returns the memory that the recorded writes take. */
  synchronized long heldBytes() {
    return heldBytes;
  }

  private synchronized int position() {
    return events.size();
  }

  private void add(DeviceEvent event) {
    if (!cut) {
      events.add(event);
    }
  }

  /**
   * Ends the recording as if the power were cut now. The device itself continues to work, so that
   * its file system can be unmounted.
   */
  synchronized BlockTrace cut() {
    if (!cut) {
      events.add(new DeviceEvent.Cut(System.nanoTime()));
      cut = true;
    }
    return new BlockTrace(base, events);
  }
}
