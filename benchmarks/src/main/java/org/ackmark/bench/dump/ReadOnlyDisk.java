package org.ackmark.bench.dump;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.PosixDisk;

/**
 * A disk implementation that opens files read-only. This allows reading log segments that belong to
 * another user or are on a read-only file system. If a thread is interrupted while reading a file,
 * that file is closed.
 */
final class ReadOnlyDisk extends ForwardingDisk {
  private final Path directory;

  ReadOnlyDisk(Path directory) throws IOException {
    super(new PosixDisk(directory));
    this.directory = directory;
  }

  @Override
  public LogFile open(String name, FileMethod method) throws IOException {
    return new ReadOnlyFile(FileChannel.open(directory.resolve(name), StandardOpenOption.READ));
  }

  private record ReadOnlyFile(FileChannel channel) implements LogFile {
    @Override
    public long read(MemorySegment target, long targetOffset, long lengthBytes, long fileOffset)
        throws IOException {
      ByteBuffer buffer = target.asSlice(targetOffset, lengthBytes).asByteBuffer();
      int bytes = 0;
      while (bytes >= 0 && buffer.hasRemaining()) {
        bytes = channel.read(buffer, fileOffset + buffer.position());
      }
      return buffer.position();
    }

    @Override
    public long sizeBytes() throws IOException {
      return channel.size();
    }

    @Override
    public void write(MemorySegment source, long sourceOffset, long lengthBytes, long fileOffset) {
      throw new UnsupportedOperationException("the file is open for reading only");
    }

    @Override
    public void sync() {
      write(null, 0, 0, 0);
    }

    @Override
    public void resize(long sizeBytes) {
      write(null, 0, 0, 0);
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
