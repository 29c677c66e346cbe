package org.ackmark.bench.crash.cause;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.ackmark.bench.machine.device.Extent;

/**
 * The files on disk after a crash, before the tested program runs its recovery. Immutable.
 *
 * @param entries the files and directories by their relative names
 */
record Snapshot(Map<String, Snapshot.Entry> entries) {
  static final int SECTOR_BYTES = 512;

  /** Only the beginning of a larger file is compared, because it is read in each state. */
  private static final int MAX_SECTORS = (32 << 20) / SECTOR_BYTES;

  /**
   * A file or a directory.
   *
   * @param inode the inode number and creation time
   * @param extents where its data lie; empty if that is unknown
   * @param sectors a checksum of each sector; empty if they were not read
   */
  record Entry(
      String inode, boolean regular, long sizeBytes, List<Extent> extents, List<Integer> sectors) {}

  /**
   * Reads a mounted state.
   *
   * @param examined the files whose content matters
   */
  static Snapshot of(Path directory, Predicate<String> examined) throws IOException {
    Map<String, Entry> entries = new TreeMap<>();
    Files.walkFileTree(
        directory,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            return folder.equals(directory)
                ? FileVisitResult.CONTINUE
                : visitFile(folder, attributes);
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            String name = directory.relativize(file).toString();
            if (!attributes.isOther()) { // no traced call makes a socket or a pipe
              entries.put(name, entry(file, attributes, examined.test(name)));
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException damaged) {
            return FileVisitResult.CONTINUE; // for the program it is missing, too
          }

          @Override
          public FileVisitResult postVisitDirectory(Path folder, IOException damaged) {
            return FileVisitResult.CONTINUE;
          }
        });
    return new Snapshot(entries);
  }

  private static Entry entry(Path file, BasicFileAttributes attributes, boolean examined) {
    boolean regular = attributes.isRegularFile();
    // The key also names the device, which is the same for all states of one analysis.
    String inode = attributes.fileKey() + " " + attributes.creationTime();
    long size = regular ? attributes.size() : 0;
    try {
      return regular && examined
          ? new Entry(inode, true, size, Extent.of(file), sectors(file))
          : new Entry(inode, regular, size, List.of(), List.of());
    } catch (IOException damaged) { // then only its size is evidence
      return new Entry(inode, true, size, List.of(), List.of());
    }
  }

  private static List<Integer> sectors(Path file) throws IOException {
    List<Integer> sums = new ArrayList<>();
    CRC32C sum = new CRC32C();
    byte[] sector = new byte[SECTOR_BYTES];
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file), 1 << 16)) {
      for (int count = in.readNBytes(sector, 0, SECTOR_BYTES);
          count > 0 && sums.size() < MAX_SECTORS;
          count = in.readNBytes(sector, 0, SECTOR_BYTES)) {
        sum.reset();
        sum.update(sector, 0, count);
        sums.add((int) sum.getValue());
      }
    }
    return sums;
  }

  Set<String> names() {
    return entries.keySet();
  }

  Optional<Entry> entry(String name) {
    return Optional.ofNullable(entries.get(name));
  }
}
