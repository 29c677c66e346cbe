package org.ackmark.bench.crash.catalogue;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Segments that begin with a header and grow with each write. Thread-safe, but only one thread may
 * sync at a time. Writes go on during a sync.
 */
final class GrowingSegments implements AutoCloseable {
  private static final long MAGIC = 0x5345474d454e5431L;
  private static final int HEADER_BYTES = Long.BYTES;

  private final SegmentFolder folder;
  private final Set<Flaw> flaws;
  private final FailStop failStop = new FailStop();
  private final List<FileChannel> full = new ArrayList<>(); // a sync may still be using one
  private final Object syncLock = new Object(); // of two syncs at once, only one learns of an error
  private FileChannel file;
  private int number;
  private long end;

  GrowingSegments(SegmentFolder folder, Set<Flaw> flaws) throws IOException {
    this.folder = folder;
    this.flaws = flaws;
    number = Math.max(1, folder.lastNumber());
    file = folder.open(number);
    try {
      recover();
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  private void recover() throws IOException {
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
    if (file.read(header, 0) == HEADER_BYTES && header.getLong(0) == MAGIC) {
      end = findEnd();
      Frames.cut(file, end);
      if (flaws.contains(Flaw.UNLINKED_SEGMENT) && end == HEADER_BYTES) {
        Files.delete(folder.file(number));
      }
    } else if (flaws.contains(Flaw.HEADERLESS_SEGMENT) && number > 1) {
      throw new IOException(folder.file(number) + " has no header");
    } else {
      writeHeader();
    }
  }

  private long findEnd() throws IOException {
    if (flaws.contains(Flaw.KEPT_CLEAN_MARK)
        && Files.exists(cleanMark())
        && Files.size(cleanMark()) > 0) {
      return Long.parseLong(Files.readString(cleanMark()));
    }
    return flaws.contains(Flaw.KEPT_TEAR)
        ? file.size()
        : Frames.scan(folder.file(number), HEADER_BYTES, _ -> {}).offset();
  }

  /** Holds the segment's end at a clean close, which saves recovery the scan. */
  private Path cleanMark() {
    return folder.path().resolve(number + ".clean");
  }

  private void writeHeader() throws IOException {
    end = Frames.write(file, 0, ByteBuffer.allocate(HEADER_BYTES).putLong(0, MAGIC));
    force(file);
  }

  /** Returns the token of the record, which is not yet durable. */
  synchronized long write(ByteBuffer record) throws IOException {
    ByteBuffer frame = Frames.of(record);
    failStop.attempt(() -> {
      if (end + frame.remaining() > folder.segmentBytes()) {
        roll();
      }
      // In two writes, so that a kill can tear a record too.
      end = Frames.write(file, end, frame.slice(0, Frames.HEADER_BYTES));
      end = Frames.write(file, end, frame.position(Frames.HEADER_BYTES));
    });
    return SegmentFolder.token(number, end);
  }

  /** Goes on in a segment without records, and returns its number. */
  synchronized int roll() throws IOException {
    if (end > HEADER_BYTES) {
      if (!flaws.contains(Flaw.UNSYNCED_ROLL)) {
        force(file);
      }
      full.add(file);
      file = folder.open(++number);
      writeHeader();
    }
    return number;
  }

  /** Returns the token up to which records are now durable. */
  long sync() throws IOException {
    FileChannel current;
    long token;
    synchronized (this) {
      closeFull();
      current = file;
      token = SegmentFolder.token(number, end);
    }
    force(current);
    return token;
  }

  private void force(FileChannel segment) throws IOException {
    synchronized (syncLock) {
      failStop.attempt(() -> segment.force(false));
    }
  }

  synchronized void scan(Frames.Sink sink) throws IOException {
    for (int each : folder.numbers()) {
      Frames.scan(folder.file(each), HEADER_BYTES, sink);
    }
  }

  private void closeFull() throws IOException {
    while (!full.isEmpty()) {
      full.removeLast().close();
    }
  }

  @Override
  public synchronized void close() throws IOException {
    closeFull();
    try (FileChannel last = file) {
      if (flaws.contains(Flaw.KEPT_CLEAN_MARK) && last.isOpen()) {
        force(last);
        Files.writeString(cleanMark(), Long.toString(end), CREATE, DSYNC);
        folder.sync();
      }
    }
  }
}
