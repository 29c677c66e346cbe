package org.ackmark.wal.schedules;

import static java.lang.foreign.ValueLayout.JAVA_LONG_UNALIGNED;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.ackmark.wal.Level;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.ForwardingFile;
import org.ackmark.wal.io.LogFile;

/** Knows without asking the log how far each record has come, and which files are in use. */
final class WatchedDisk extends ForwardingDisk {
  /** Begins a record; its number is in the low bits. */
  private static final long STAMP = 0x7ac4_5eed_0000_0000L;

  private final BitSet written = new BitSet(); // by the numbers of records
  private final BitSet synced = new BitSet();
  private final Map<String, BitSet> writtenTo = new HashMap<>();
  private int openFiles;
  private int callsInFlight;
  private boolean failsBesideOthers;
  private int callsBeforeFailure = -1; // below 0: none fails

  WatchedDisk(Disk below) {
    super(below);
  }

  static ByteBuffer record(int number, int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.nativeOrder()).putLong(0, STAMP | number);
  }

  static int number(ByteBuffer record) {
    return (int) record.duplicate().order(ByteOrder.nativeOrder()).getLong();
  }

  /** Lets so many writes and syncs of the log's own files begin, and fails the next one. */
  void failAfter(int calls) {
    callsBeforeFailure = calls;
  }

  /** Makes the device slow, and fails each write and sync that begins during another one. */
  void failBesideOthers() {
    failsBesideOthers = true;
  }

  boolean has(int number, Level level) {
    return level == Level.RECEIVED || (level == Level.SYNCED ? synced : written).get(number);
  }

  void requireUnused() {
    if (openFiles > 0 || callsInFlight > 0) {
      throw new AssertionError(
          "closed, with openFiles=" + openFiles + " writes and syncs in flight=" + callsInFlight);
    }
  }

  @Override
  protected LogFile wrap(LogFile file, String name, FileMethod method) {
    openFiles++;
    return new WatchedFile(file, name, method);
  }

  private interface Call {
    void run() throws IOException;
  }

  private final class WatchedFile extends ForwardingFile {
    private final BitSet own;
    private final boolean isSegment;
    private final FileMethod method;
    private boolean closed;

    WatchedFile(LogFile below, String name, FileMethod method) {
      super(below);
      this.own = writtenTo.computeIfAbsent(name, _ -> new BitSet());
      this.isSegment = name.startsWith("segment-");
      this.method = method;
    }

    @Override
    public void write(MemorySegment source, long sourceOffset, long lengthBytes, long fileOffset)
        throws IOException {
      onDevice(() -> super.write(source, sourceOffset, lengthBytes, fileOffset));
      for (long at = 0; isSegment && at + Long.BYTES <= lengthBytes; at += Long.BYTES) {
        long word = source.get(JAVA_LONG_UNALIGNED, sourceOffset + at);
        if (word >>> Integer.SIZE == STAMP >>> Integer.SIZE) {
          written.set((int) word);
          (method.syncsOnWrite() ? synced : own).set((int) word);
        }
      }
    }

    @Override
    public void sync() throws IOException {
      BitSet before = (BitSet) own.clone();
      onDevice(super::sync);
      synced.or(before);
    }

    private void onDevice(Call call) throws IOException {
      boolean fails =
          isSegment && (callsBeforeFailure-- == 0 || failsBesideOthers && callsInFlight > 0);
      callsInFlight++;
      try {
        StallingScheduler.device(failsBesideOthers && !fails);
        if (fails) {
          throw new IOException("Input/output error (planned)");
        }
        call.run();
      } finally {
        callsInFlight--;
      }
    }

    @Override
    public long read(MemorySegment target, long targetOffset, long lengthBytes, long fileOffset)
        throws IOException {
      StallingScheduler.device(false);
      return super.read(target, targetOffset, lengthBytes, fileOffset);
    }

    @Override
    public void close() throws IOException {
      super.close();
      openFiles -= closed ? 0 : 1;
      closed = true;
    }
  }
}
