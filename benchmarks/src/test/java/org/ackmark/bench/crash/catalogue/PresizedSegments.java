package org.ackmark.bench.crash.catalogue;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/**
 * Sparse segments that have their full size from the start, for one writing thread. Recovery leaves
 * a torn end as it is and starts a new segment, so no stale record behind the tear can come back.
 */
final class PresizedSegments implements AutoCloseable {
  private static final int CHUNK_BYTES = 32 << 10;

  private final SegmentFolder folder;
  private final Set<Flaw> flaws;
  private FileChannel file;
  private int number;
  private long end;

  PresizedSegments(SegmentFolder folder, Set<Flaw> flaws) throws IOException {
    this.folder = folder;
    this.flaws = flaws;
    number = folder.lastNumber();
    if (number > 0) {
      recover();
    }
    startNext();
    if (flaws.contains(Flaw.RELOGGED_RECOVERY) && number > 1) {
      relogIfTorn(folder.file(number - 1));
    }
  }

  private void relogIfTorn(Path old) throws IOException {
    if (Frames.scan(old, 0, _ -> {}).torn()) {
      Frames.scan(old, 0, record -> write(Frames.of(record)));
      sync();
      Files.delete(old);
      folder.sync();
    }
  }

  private void recover() throws IOException {
    if (flaws.contains(Flaw.REFUSED_TEAR) && Frames.scan(folder.file(number), 0, _ -> {}).torn()) {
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
    if (flaws.contains(Flaw.STALE_CHUNK)) {
      scanThroughBuffer(sink);
      return;
    }
    for (int each : folder.numbers()) {
      if (Frames.scan(folder.file(each), 0, sink).torn() && flaws.contains(Flaw.HIDDEN_SEGMENTS)) {
        return;
      }
    }
  }

  private void scanThroughBuffer(Frames.Sink sink) throws IOException {
    ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    Frames.Sink buffered =
        record -> {
          buffer.write(record.array(), record.arrayOffset(), record.remaining());
          sink.accept(ByteBuffer.wrap(buffer.toByteArray()));
          buffer.reset();
        };
    for (int each : folder.numbers()) {
      Frames.End last = Frames.scan(folder.file(each), 0, buffered);
      if (last.torn()) {
        try (DataInputStream in = new DataInputStream(Files.newInputStream(folder.file(each)))) {
          in.skipNBytes(last.offset());
          if (in.readInt() > CHUNK_BYTES) {
            in.skipNBytes(Integer.BYTES);
            buffer.writeBytes(in.readNBytes(CHUNK_BYTES));
          }
        }
      }
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
