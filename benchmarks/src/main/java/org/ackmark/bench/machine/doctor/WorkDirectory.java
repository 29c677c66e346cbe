package org.ackmark.bench.machine.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.machine.DirectoryException;
import org.ackmark.bench.machine.DirectoryException.Reason;
import org.ackmark.bench.machine.DirectoryLock;
import org.ackmark.bench.machine.DiskIdentity;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.device.LeftoverMounts;
import org.ackmark.bench.process.DirectoryTrees;

/**
 * The data directory of a benchmark run, locked by this process until closed. A marker file
 * identifies the directory as Ackmark's and lists every subdirectory that Ackmark created. If a run
 * is killed, the next run deletes the listed subdirectories and nothing else. Thread-safe.
 */
public final class WorkDirectory implements AutoCloseable {
  /** The default name, in the current directory. */
  public static final String DEFAULT_NAME = "ackmark-data";

  private static final String FRESH_FILE_SYSTEM = "lost+found";

  private final Path path;
  private final DirectoryLock lock;
  private final Marker marker;

  private WorkDirectory(Path path, DirectoryLock lock, Marker marker) {
    this.path = path;
    this.lock = lock;
    this.marker = marker;
  }

  /**
   * Checks that {@link #claim} would accept a directory, and that it has enough space. Leaves no
   * file in it, and does not create it.
   *
   * @throws DirectoryException if a claim would throw one
   */
  public static void check(Path directory, long bytes) throws IOException {
    Path absolute = directory.toAbsolutePath().normalize();
    if (isToBeMade(absolute)) {
      MeasuredDirectory.of(absolute.getParent()).requireWritable(bytes);
      return;
    }
    MeasuredDirectory.of(directory).requireWritable(bytes);
    Path path = absolute.toRealPath();
    refuseForeign(path, Marker.folders(path));
    if (OtherRuns.holder(path.resolve(DirectoryLock.FILE), KernelFiles.live()).isPresent()) {
      throw inUse(directory);
    }
  }

  private static boolean isToBeMade(Path absolute) {
    Path parent = absolute.getParent();
    return !Files.exists(absolute) && parent != null && Files.isDirectory(parent);
  }

  /**
   * Claims a directory, creates it if its parent exists, and deletes the directories of a killed
   * run.
   *
   * @throws DirectoryException if it can't be used, is in use, or holds files of others
   */
  public static WorkDirectory claim(Path directory) throws IOException {
    Path path = prepared(directory);
    refuseForeign(path, Marker.folders(path));
    DirectoryLock lock = DirectoryLock.take(path).orElseThrow(() -> inUse(directory));
    try {
      Marker marker = new Marker(path);
      if (!Marker.folders(path).isEmpty()) {
        LeftoverMounts.removeOfDead(); // such as a file system of a crash lab
      }
      marker.deleteFolders();
      return new WorkDirectory(path, lock, marker);
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  /**
   * Claims a second directory, in which {@code bytes} must be free; null if none is given.
   *
   * @throws DirectoryException like {@link #claim}, or if it is this directory or lies in it
   */
  public WorkDirectory claimSecond(Optional<Path> directory, long bytes) throws IOException {
    if (directory.isEmpty()) {
      return null;
    }
    checkSecond(path, directory.get(), bytes);
    return claim(directory.get());
  }

  /** Checks that {@link #claimSecond} would accept a directory, like {@link #check}. */
  public static void checkSecond(Path first, Path second, long bytes) throws IOException {
    if (resolved(second).startsWith(resolved(first))) {
      throw new DirectoryException(
          Reason.IN_USE,
          second + " is the log's directory or lies in it",
          "use another directory for the background I/O");
    }
    check(second, bytes);
  }

  private static Path resolved(Path directory) throws IOException {
    Path absolute = directory.toAbsolutePath().normalize();
    return Files.exists(absolute)
        ? absolute.toRealPath()
        : resolved(absolute.getParent()).resolve(absolute.getFileName());
  }

  /** Returns a warning if a second directory is not on a disk of its own. */
  public Optional<String> warningAbout(WorkDirectory second) throws IOException {
    return second == null
        ? Optional.empty()
        : switch (DiskIdentity.relation(path, second.path)) {
          case SAME -> Optional.of("warning  the two directories are on one disk");
          case NO_DISK -> Optional.of("warning  the second directory does not write to a disk");
          case SAME_BELOW, SEPARATE, UNKNOWN -> Optional.empty();
        };
  }

  private static Path prepared(Path directory) throws IOException {
    Path absolute = directory.toAbsolutePath().normalize();
    if (isToBeMade(absolute)) {
      MeasuredDirectory.of(absolute.getParent()).requireWritable(0);
      Files.createDirectory(absolute);
    }
    MeasuredDirectory.of(directory).requireWritable(0);
    return absolute.toRealPath();
  }

  private static void refuseForeign(Path path, List<String> folders) throws IOException {
    List<String> foreign = new ArrayList<>();
    DirectoryTrees.entries(path).forEach(entry -> foreign.add(entry.getFileName().toString()));
    foreign.removeIf(name -> ours(name) || folders.contains(name));
    if (!foreign.isEmpty()) {
      throw new DirectoryException(
          Reason.FOREIGN_FILES,
          path
              + " contains files that ackmark did not create ("
              + String.join(", ", foreign.subList(0, Math.min(3, foreign.size())))
              + (foreign.size() > 3 ? ", …" : "")
              + ")",
          "use a dedicated directory, such as " + path.resolve(DEFAULT_NAME));
    }
  }

  /** Accepts marker and lock, and the file with which another claim tests whether it can write. */
  private static boolean ours(String name) {
    return name.startsWith(Marker.NAME) || name.equals(FRESH_FILE_SYSTEM);
  }

  private static DirectoryException inUse(Path directory) {
    return new DirectoryException(
        Reason.IN_USE,
        directory + " is in use by another ackmark process",
        "wait for it to finish, or use another directory");
  }

  public Path path() {
    return path;
  }

  /**
   * Creates an empty directory. It is deleted when this is closed or, after a crash, by the next
   * run.
   */
  public Path folder(String name) throws IOException {
    return marker.makeFolder(name);
  }

  public void requireFree(long bytes) throws DirectoryException {
    MeasuredDirectory.of(path).requireWritable(bytes);
  }

  /** Deletes the directories and releases the directory; the marker stays. */
  @Override
  public void close() throws IOException {
    try (lock) {
      marker.deleteFolders();
    }
  }
}
