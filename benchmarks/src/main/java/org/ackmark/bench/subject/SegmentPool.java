package org.ackmark.bench.subject;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.format.SegmentName;

/**
 * A pool of preallocated segment files that are reused from one measurement of a log to the next.
 * Before each measurement, all existing segments are made available for reuse, and more are created
 * if the log will need them. The log therefore never has to fill a new file with zeros while it is
 * being measured.
 *
 * <p>The pool never reads the files. As in production, their contents enter the page cache only by
 * being written.
 */
record SegmentPool(Path directory, WalOptions given, long logBytes) {
  /** The segment in use, the prepared one, one that is being recycled, and one in reserve. */
  private static final int SPARE_SEGMENTS = 4;

  /** Far above the numbers that a new log gives to its segments, so that names never collide. */
  private static final long FIRST_NUMBER = 900_000_000_000L;

  private static final int CHUNK_BYTES = 1 << 20;

  private static int fileCount(WalOptions options, long logBytes) {
    return Math.toIntExact(Math.ceilDiv(logBytes, options.segmentBytes())) + SPARE_SEGMENTS;
  }

  /**
   * Returns the disk space in bytes that a log with these options needs to write {@code logBytes}.
   */
  static long bytes(WalOptions options, long logBytes) {
    // A prepared log keeps its spares beside the segments that it has filled.
    long files = fileCount(options, logBytes);
    boolean prepared = options.preallocation() == Preallocation.PREPARED;
    long spares = prepared ? Math.max(files, options.spareSegments()) : 0;
    return (files + spares) * options.segmentBytes();
  }

  /** Returns the options with room for the spares; unchanged if the log keeps none. */
  WalOptions options() {
    int spares = Math.max(given.spareSegments(), fileCount(given, logBytes));
    return recycles() || given.preallocation() == Preallocation.PREPARED
        ? given.withPreallocation(given.preallocation(), spares)
        : given;
  }

  private boolean recycles() {
    return given.preallocation() == Preallocation.RECYCLED;
  }

  /** Prepares the directory for a new log. Its files are synced when this returns. */
  void prepare() throws IOException {
    Files.createDirectories(directory);
    List<Path> usable = new ArrayList<>();
    for (Path file : DirectoryTrees.entries(directory)) {
      if (recycles() && isSegment(file) && Files.size(file) == given.segmentBytes()) {
        usable.add(file);
      } else {
        Files.delete(file);
      }
    }
    rename(usable);
    for (int i = usable.size(); recycles() && i < fileCount(given, logBytes); i++) {
      fill(spare(i));
    }
    force(directory);
  }

  /**
   * Gives the files that the last log has used the names that it took. The next log then takes the
   * same files, and does not leave the whole pool idle in the page cache, to be reclaimed later.
   */
  private void rename(List<Path> usable) throws IOException {
    List<Path> names = IntStream.range(0, usable.size()).mapToObj(this::spare).toList();
    Iterator<Path> vacant = names.stream().filter(name -> !usable.contains(name)).iterator();
    for (Path file : usable) {
      if (!names.contains(file)) {
        Files.move(file, vacant.next());
      }
    }
  }

  private Path spare(int index) {
    return directory.resolve(SegmentName.spare(FIRST_NUMBER + index));
  }

  private static boolean isSegment(Path file) {
    String name = file.getFileName().toString();
    return SegmentName.segmentNumber(name).isPresent() || SegmentName.spareNumber(name).isPresent();
  }

  private void fill(Path file) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      ByteBuffer zeros = ByteBuffer.allocateDirect(CHUNK_BYTES);
      for (long left = given.segmentBytes(); left > 0; left -= zeros.capacity()) {
        zeros.clear().limit((int) Math.min(left, zeros.capacity()));
        while (zeros.hasRemaining()) {
          channel.write(zeros);
        }
      }
      channel.force(true);
    }
  }

  private static void force(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }
}
