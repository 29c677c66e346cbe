package org.ackmark.bench.machine.probe;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.machine.probe.ProbeMethod.Layout;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForeignFunctions;
import org.ackmark.wal.io.LogFile;

/**
 * The files that a probe writes: one zero-filled file for all slices, and a new file for each slice
 * that needs one. Deletes them together at the end, because deleting keeps the disk busy.
 */
final class ProbeFiles implements AutoCloseable {
  private static final String PREFIX = "probe-";
  private static final String ZEROED = PREFIX + "zeroed";

  private final Disk disk;
  private final ProbePlan plan;
  private int fresh;

  /** Creates the zero-filled file, and deletes the files of an earlier probe. */
  ProbeFiles(Disk disk, ProbePlan plan) throws IOException {
    this.disk = disk;
    this.plan = plan;
    deleteAll();
    try {
      ZeroedFile.create(disk, ZEROED, plan.fileBytes());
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

  LogFile open(ProbeMethod method) throws IOException, UnavailableException {
    if (method.fileMethod().missing().isPresent()) {
      throw new UnavailableException(method.fileMethod().missing().get());
    }
    return switch (method.layout()) {
      case ZEROED -> openZeroed(method.fileMethod());
      case GROWING -> disk.create(freshName(), method.fileMethod());
      case UNWRITTEN -> {
        String name = freshName();
        reserve(name);
        yield disk.open(name, method.fileMethod());
      }
    };
  }

  /** Reserves the blocks as a log does; where the file system can't, the file is sparse. */
  private void reserve(String name) throws IOException, UnavailableException {
    Optional<String> missing = ForeignFunctions.missing();
    if (missing.isPresent()) {
      throw new UnavailableException("fallocate can't be called: " + missing.get());
    }
    try (LogFile file = disk.create(name, FileMethod.FDATASYNC)) {
      try {
        file.reserve(plan.sliceBytes());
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
      return disk.open(ZEROED, method);
    }
    try {
      return disk.open(ZEROED, method);
    } catch (IOException | RuntimeException | LinkageError e) {
      throw new UnavailableException("the file could not be mapped: " + e);
    }
  }

  long limitBytes(ProbeMethod method) {
    return method.layout() == Layout.ZEROED ? plan.fileBytes() : plan.sliceBytes();
  }

  private String freshName() {
    fresh++;
    return PREFIX + "fresh-" + fresh;
  }

  private void deleteAll() throws IOException {
    List<String> ours = new ArrayList<>(disk.list());
    ours.removeIf(name -> !name.startsWith(PREFIX));
    for (String name : ours) {
      disk.delete(name);
    }
    disk.sync();
  }

  @Override
  public void close() throws IOException {
    deleteAll();
  }
}
