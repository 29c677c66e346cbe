package org.ackmark.bench.machine.probe;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.machine.PageCache;
import org.ackmark.bench.machine.probe.ProbeMethod.Layout;
import org.ackmark.results.model.Reason;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;

/**
 * Manages the disk probe's test files. Overwrite tests share one zero-filled file. Tests that
 * append or write to preallocated space get a new file for each measurement period. No file is
 * deleted until the probe ends, because deletion causes disk I/O that would disturb the
 * measurement.
 */
final class ProbeFiles implements AutoCloseable {
  private static final String PREFIX = "probe-";

  private final Disk disk;
  private final String prefix;
  private final String zeroed;
  private final long zeroedBytes;
  private final long freshBytes;
  private int fresh;

  /** Creates the zero-filled file, and deletes the files of an earlier probe. */
  ProbeFiles(Disk disk, ProbePlan plan) throws IOException {
    this(disk, "", plan.fileBytes(), plan.sliceBytes());
  }

  /**
   * Creates the files of one of several writers in a directory.
   *
   * @param writer file name prefix; must not be a prefix of another writer's
   */
  ProbeFiles(Disk disk, String writer, long zeroedBytes, long freshBytes) throws IOException {
    this.disk = disk;
    this.prefix = PREFIX + writer;
    this.zeroed = prefix + "zeroed";
    this.zeroedBytes = zeroedBytes;
    this.freshBytes = freshBytes;
    deleteAll();
    try {
      ZeroedFile.create(disk, zeroed, zeroedBytes);
    } catch (IOException e) {
      try (ProbeFiles _ = this) {
        throw e;
      }
    }
  }

  /** Returns the block size: direct writes must be a multiple of it. */
  int blockBytes() {
    return disk.blockBytes();
  }

  LogFile open(FileMethod method, Layout layout) throws IOException, UnavailableException {
    if (method.missing().isPresent()) {
      throw new UnavailableException(method.missing().get());
    }
    return switch (layout) {
      case ZEROED -> openZeroed(method);
      case GROWING -> disk.create(freshName(), method);
      case UNWRITTEN -> {
        String name = freshName();
        reserve(name);
        yield disk.open(name, method);
      }
    };
  }

  /** Reserves the blocks as a log does; where the file system can't, the file is sparse. */
  private void reserve(String name) throws IOException, UnavailableException {
    Optional<String> missing = FileMethod.DSYNC.missing();
    if (missing.isPresent()) {
      throw new UnavailableException("fallocate can't be called: " + missing.get());
    }
    try (LogFile file = disk.create(name, FileMethod.FDATASYNC)) {
      try {
        file.reserve(freshBytes);
      } catch (IOException e) {
        throw new UnavailableException("fallocate refused by the file system: " + e.getMessage());
      }
      file.sync();
    }
  }

  /**
   * Opens the zero-filled file. A failure to map it is no sign of a bad device, because mapping
   * needs a library that may be missing or disabled.
   */
  private LogFile openZeroed(FileMethod method) throws IOException, UnavailableException {
    if (method != FileMethod.MAPPED) {
      return disk.open(zeroed, method);
    }
    try {
      return disk.open(zeroed, method);
    } catch (IOException | RuntimeException | LinkageError e) {
      throw new UnavailableException("the file could not be mapped: " + Reason.of(e));
    }
  }

  /** Starts the write-back of the file that was opened last with this layout. */
  void startWriteBack(Layout layout) throws IOException {
    PageCache.startWriteBack(
        Path.of(disk.toString(), layout == Layout.ZEROED ? zeroed : newestName()));
  }

  long limitBytes(ProbeMethod method) {
    return method.layout() == Layout.ZEROED ? zeroedBytes : freshBytes;
  }

  private String freshName() {
    fresh++;
    return newestName();
  }

  private String newestName() {
    return prefix + "fresh-" + fresh;
  }

  /** Deletes the new file that was opened last, for a writer that needs new ones without end. */
  void deleteNewest() throws IOException {
    disk.delete(newestName());
  }

  private void deleteAll() throws IOException {
    for (String name : disk.list().stream().filter(each -> each.startsWith(prefix)).toList()) {
      disk.delete(name);
    }
    disk.sync();
  }

  @Override
  public void close() throws IOException {
    deleteAll();
  }
}
