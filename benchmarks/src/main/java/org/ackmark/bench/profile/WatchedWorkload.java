package org.ackmark.bench.profile;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.watch.WatchResult;

/**
 * The contents of {@code workload.yaml}, which describes a program's writes and syncs on one disk.
 * {@code watch} writes it, and {@code check}, {@code load} and {@code tune} read it. Immutable.
 *
 * @param oneSyncAtATime whether the syncs of all entries wait for each other, as in one thread
 * @param files at least one entry; the first is the program's log
 * @param leftOut descriptions of traced I/O that the entries omit
 * @param leftOutPercent the share of the program's load on this disk that the entries lack
 * @param unseen descriptions of I/O that could not be traced, whose volume is unknown
 */
public record WatchedWorkload(
    String program,
    boolean oneSyncAtATime,
    List<WatchedFiles> files,
    List<String> leftOut,
    int leftOutPercent,
    List<String> unseen) {
  public static final String FILE = "workload.yaml";

  static final int VERSION = 1;
  static final int MAX_LEFT_OUT_PERCENT = 99;

  public WatchedWorkload {
    files = List.copyOf(files);
    leftOut = List.copyOf(leftOut);
    unseen = List.copyOf(unseen);
    if (files.isEmpty() || leftOutPercent < 0 || leftOutPercent > MAX_LEFT_OUT_PERCENT) {
      throw new IllegalArgumentException("files=" + files + " leftOutPercent=" + leftOutPercent);
    }
  }

  /**
   * Derives the workload from a trace; empty if no named file on a real disk was written or synced.
   */
  public static Optional<WatchedWorkload> of(WatchResult watched) {
    return new WatchSummary(watched).workload();
  }

  /**
   * Reads a file, or the one in the directory of a watch. Blocks while it reads.
   *
   * @throws org.ackmark.bench.input.UsageException if it is missing or wrong; names the place
   */
  public static WatchedWorkload read(Path file) {
    return WorkloadFileReader.read(Files.isDirectory(file) ? file.resolve(FILE) : file);
  }

  /** Returns the content of the file, which {@link #read} takes. */
  public String text() {
    return WorkloadFileText.of(this);
  }

  /** Returns the first entry. */
  public WatchedFiles log() {
    return files.getFirst();
  }
}
