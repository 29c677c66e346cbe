package org.ackmark.wal.store;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.PosixDisk;

/** Opens the files of a backup only for reading, because it may be write-protected. Thread-safe. */
final class BackupDirectory extends ForwardingDisk {
  private static final int READ_BYTES = 64 << 10;

  private final Path directory;

  BackupDirectory(Path directory) throws IOException {
    super(existing(directory));
    this.directory = directory;
  }

  private static PosixDisk existing(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      throw new NoSuchFileException(directory.toString(), null, "there is no such backup");
    }
    return new PosixDisk(directory);
  }

  /** No log is open in a directory without a lock file. */
  @Override
  public Closeable lockShared() throws IOException {
    Path file = directory.resolve(PosixDisk.LOCK_NAME);
    return Files.isReadable(file) ? super.lockShared() : () -> {};
  }

  @Override
  public LogFile open(String name, FileMethod method) throws IOException {
    return new ReadOnlyFile(new RandomAccessFile(directory.resolve(name).toFile(), "r"));
  }

  /** Not a channel, which an interrupt would close. */
  private record ReadOnlyFile(RandomAccessFile file) implements LogFile {
    @Override
    public synchronized long read(
        MemorySegment target, long targetOffset, long lengthBytes, long fileOffset)
        throws IOException {
      byte[] part = new byte[(int) Math.min(lengthBytes, READ_BYTES)];
      file.seek(fileOffset);
      long readBytes = 0;
      while (readBytes < lengthBytes) {
        int bytes = file.read(part, 0, (int) Math.min(part.length, lengthBytes - readBytes));
        if (bytes < 0) {
          break;
        }
        MemorySegment.copy(part, 0, target, ValueLayout.JAVA_BYTE, targetOffset + readBytes, bytes);
        readBytes += bytes;
      }
      return readBytes;
    }

    @Override
    public synchronized long sizeBytes() throws IOException {
      return file.length();
    }

    @Override
    public void write(MemorySegment source, long sourceOffset, long lengthBytes, long fileOffset) {
      throw readOnly();
    }

    @Override
    public void sync() {
      throw readOnly();
    }

    @Override
    public void resize(long sizeBytes) {
      throw readOnly();
    }

    private static UnsupportedOperationException readOnly() {
      return new UnsupportedOperationException("the file is open for reading only");
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
