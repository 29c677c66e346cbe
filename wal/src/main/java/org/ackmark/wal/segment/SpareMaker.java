package org.ackmark.wal.segment;

import java.io.IOException;
import java.util.regex.Pattern;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.directory.WholeFile;
import org.ackmark.wal.format.SegmentName;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.NoSpaceException;

/**
 * Creates spare segment files in advance for {@link Preallocation#PREPARED}. Each file is filled
 * under a temporary name, and is renamed for use as a spare only after its blocks are durable.
 * Blocks on disk I/O. Thread-safe; its lock is taken before that of {@link SegmentFiles}.
 */
final class SpareMaker {
  /** No segment has this number. */
  private static final String UNFINISHED = SegmentName.unfinished(0);

  // Not the names of retired segments, whose numbers decide those of later segments.
  private static final String PREFIX = "prepared-";
  private static final Pattern NAME = Pattern.compile(PREFIX + "\\d{1,9}");

  private final SegmentFiles files;
  private boolean begun;

  SpareMaker(SegmentFiles files) {
    this.files = files;
  }

  /** Whether this is the name of a spare that was created in advance. */
  static boolean hasMade(String name) {
    return NAME.matcher(name).matches();
  }

  /** Makes all missing spares, or as many as the disk holds. */
  synchronized void makeAll() throws IOException {
    try {
      while (files.lacksSpares()) {
        WholeFile.begin(files.disk, UNFINISHED);
        finish();
      }
    } catch (NoSpaceException e) {
      // a log on a full disk must open, so that it can be read and cleaned
    }
  }

  /** Fills the next part of one spare. After an exception the next step begins a new file. */
  synchronized void step() throws IOException {
    if (files.sparesAreReleased()) {
      return; // since the caller found that one is missing
    }
    if (!begun) {
      WholeFile.begin(files.disk, UNFINISHED);
    }
    try (LogFile file = files.disk.open(UNFINISHED, FileMethod.FDATASYNC)) {
      begun = files.fillsWithZeros() && files.fillNext(file);
    } catch (IOException e) {
      begun = false;
      WholeFile.deleteAfter(e, files.disk, UNFINISHED);
      throw e;
    }
    if (!begun) {
      finish();
    }
  }

  /** Deletes a spare that is partly filled, because another file needs its space. */
  synchronized void abandon() throws IOException {
    if (begun) {
      begun = false;
      SegmentFiles.deleteSpare(files.disk, UNFINISHED);
    }
  }

  private void finish() throws IOException {
    String name = files.freeSpareName(PREFIX);
    WholeFile.finish(
        files.disk, UNFINISHED, name, file -> files.allocate(file, files.segmentBytes()));
    files.addSpare(name);
  }
}
