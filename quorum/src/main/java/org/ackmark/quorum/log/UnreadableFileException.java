package org.ackmark.quorum.log;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.ForwardingFile;
import org.ackmark.wal.io.LogFile;

/**
 * An open file can't be read. That speaks against the file, whereas a failure to open it, as for
 * lack of file descriptors, does not.
 */
final class UnreadableFileException extends IOException {
  private static final long serialVersionUID = 1L;

  private UnreadableFileException(IOException cause) {
    super(cause.getMessage(), cause);
  }

  /** Returns the same directory, in which a failed read throws this exception. */
  static Disk thrownBy(Disk disk) {
    return new ForwardingDisk(disk) {
      @Override
      protected LogFile wrap(LogFile file, String name, FileMethod method) {
        return new ForwardingFile(file) {
          @Override
          public long read(MemorySegment target, long at, long bytes, long offset)
              throws IOException {
            try {
              return super.read(target, at, bytes, offset);
            } catch (IOException e) {
              throw new UnreadableFileException(e);
            }
          }
        };
      }
    };
  }
}
