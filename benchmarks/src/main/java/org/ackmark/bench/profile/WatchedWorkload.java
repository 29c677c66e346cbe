package org.ackmark.bench.profile;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.ackmark.results.judge.watch.WatchResult;

/**
 * The contents of {@code workload.yaml}, which describes a program's writes and syncs on one disk.
 * The command {@code ackmark watch} writes this file after tracing the program. The commands {@code
 * check}, {@code load} and {@code tune} read it. Immutable.
 *
 * @param oneSyncAtATime whether only one sync runs at a time across all files, as in a
 *     single-threaded program
 * @param files one entry for each group of similarly named files. The first entry is required, and
 *     describes the program's log
 * @param leftOut descriptions of I/O that was traced but is not included in {@code files}
 * @param leftOutPercent the percentage of the program's I/O on this disk that is not included in
 *     {@code files}
 * @param unseen descriptions of I/O that could not be traced, or can't be imitated
 * @param cpuBusyPercent how busy a check keeps the CPUs while it times syncs; 0 to leave them alone
 * @param watchedNs the length of the trace; 0 if unknown
 * @param watchedDisk what {@link org.ackmark.bench.machine.DiskIdentity} calls the traced disk;
 *     null if unknown
 */
public record WatchedWorkload(
    String program,
    boolean oneSyncAtATime,
    List<WatchedFiles> files,
    List<String> leftOut,
    int leftOutPercent,
    List<String> unseen,
    long watchedNs,
    String watchedDisk,
    int cpuBusyPercent) {
  public static final String FILE = "workload.yaml";

  static final int VERSION = 2;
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
   *
   * @param identity of a device's name; only the traced machine can give it
   */
  public static Optional<WatchedWorkload> of(
      WatchResult watched, Function<String, Optional<String>> identity) {
    return new WatchSummary(watched).workload(identity);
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
    return new WorkloadFileText().all(this);
  }

  /** Returns the first entry. */
  public WatchedFiles log() {
    return files.getFirst();
  }
}
