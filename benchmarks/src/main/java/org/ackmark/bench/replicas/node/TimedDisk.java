package org.ackmark.bench.replicas.node;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.atomic.LongAdder;
import org.ackmark.wal.format.SegmentName;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.ForwardingFile;
import org.ackmark.wal.io.LogFile;

/**
 * A disk that adds up the time of the writes and syncs of a log's segments. Costs two clock
 * readings for each call. As thread-safe as the disk below.
 */
public final class TimedDisk extends ForwardingDisk {
  private final LongAdder syncs = new LongAdder();
  private final LongAdder syncNs = new LongAdder();
  private final LongAdder writeNs = new LongAdder();

  private final boolean timesAllWrites;

  public TimedDisk(Disk below) {
    this(below, true);
  }

  private TimedDisk(Disk below, boolean timesAllWrites) {
    super(below);
    this.timesAllWrites = timesAllWrites;
  }

  /** Leaves out writes to the page cache, which take hardly longer than reading the clock. */
  public static TimedDisk ofDeviceCalls(Disk below) {
    return new TimedDisk(below, false);
  }

  /** The sums of the calls that have ended. A write that is durable on return counts as a sync. */
  public record Times(long syncs, long syncNs, long writeNs) {
    public static final Times NONE = new Times(0, 0, 0);
  }

  public Times times() {
    return new Times(syncs.sum(), syncNs.sum(), writeNs.sum());
  }

  private void add(boolean sync, long startNs) {
    (sync ? syncNs : writeNs).add(System.nanoTime() - startNs);
    syncs.add(sync ? 1 : 0);
  }

  @Override
  protected LogFile wrap(LogFile file, String name, FileMethod method) {
    if (SegmentName.segmentNumber(name).isEmpty()) {
      return file;
    }
    boolean timesWrites = timesAllWrites || method.direct() || method.syncsOnWrite();
    return new ForwardingFile(file) {
      @Override
      public void write(MemorySegment source, long sourceOffset, long lengthBytes, long fileOffset)
          throws IOException {
        long startNs = timesWrites ? System.nanoTime() : 0;
        super.write(source, sourceOffset, lengthBytes, fileOffset);
        if (timesWrites) {
          add(method.syncsOnWrite(), startNs);
        }
      }

      @Override
      public void sync() throws IOException {
        long startNs = System.nanoTime();
        super.sync();
        add(!method.syncsOnWrite(), startNs);
      }
    };
  }
}
