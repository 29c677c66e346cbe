package org.ackmark.bench.crash.catalogue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * Sparse segments that have their full size from the start, for one writing thread. Recovery leaves
 * a torn end as it is and starts a new segment, so no stale record behind the tear can come back.
 */
final class PresizedSegments implements AutoCloseable {
  private final SegmentFolder folder;
  private final Flaw flaw;
  private FileChannel file;
  private int number;
  private long end;

  PresizedSegments(SegmentFolder folder, Flaw flaw) throws IOException {
    this.folder = folder;
    this.flaw = flaw;
    number = folder.lastNumber();
    if (number > 0) {
      recover();
    }
    startNext();
  }

  private void recover() throws IOException {
    if (flaw == Flaw.REFUSED_TEAR && Frames.scan(folder.file(number), 0, _ -> {}).torn()) {
      throw new IOException(folder.file(number) + " has a wrong checksum");
    }
    try (FileChannel last = folder.open(number)) {
      last.force(false); // a kill may have left records only in the page cache
    }
  }

  private void startNext() throws IOException {
    try (RandomAccessFile next = new RandomAccessFile(folder.file(++number).toFile(), "rw")) {
      next.setLength(folder.segmentBytes());
    }
    file = folder.open(number);
    end = 0;
  }

  int number() {
    return number;
  }

  void write(ByteBuffer frame) throws IOException {
    if (end > 0 && end + frame.remaining() > folder.segmentBytes()) {
      sync();
      file.close();
      startNext();
    }
    end = Frames.write(file, end, frame);
  }

  void sync() throws IOException {
    file.force(false);
  }

  void scan(Frames.Sink sink) throws IOException {
    for (int each : folder.numbers()) {
      if (Frames.scan(folder.file(each), 0, sink).torn() && flaw == Flaw.HIDDEN_SEGMENTS) {
        return;
      }
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
