package org.ackmark.results.judge.watch;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Labelled;
import org.ackmark.results.store.json.JsonReader;

/**
 * The result of {@code ackmark watch}: statistics on how a traced program wrote and synced its
 * files. Immutable.
 *
 * @param program the name of its process, without arguments, which may hold secrets
 * @param processes the number of its processes, including those that ended meanwhile
 * @param watchedNs the duration of the trace; event times are relative to {@code startedAt}
 * @param lostEvents events that the kernel dropped; unless it is 0, counts are too low and data may
 *     seem unsynced for too long
 * @param stepNs the length of one step in the {@link FileFamily#steps} of each family
 * @param cpuBusyPercent how busy all CPUs of the machine were, with any work; absent before 1.5, or
 *     if the watch could use only a part of them
 * @param families groups of similarly named files, ordered by total I/O wait time, longest first
 * @param disks the file systems that hold them
 * @param renames rename counts by file name pattern
 * @param slowest the slowest calls that did not overlap, slowest first
 * @param unseen activity that the trace may have missed
 */
public record WatchResult(
    String schemaVersion,
    int methodVersion,
    String toolVersion,
    String kernel,
    Instant startedAt,
    String program,
    long processes,
    long watchedNs,
    Ending ending,
    long lostEvents,
    long stepNs,
    Double cpuBusyPercent,
    List<FileFamily> families,
    List<WatchedDisk> disks,
    List<Renames> renames,
    List<SlowCall> slowest,
    List<BlindSpot> unseen) {
  public static final String FILE = "watch.json";

  /** Why the watch ended. */
  public enum Ending implements Labelled {
    TIME_UP,
    /** All processes of the program had ended. */
    PROGRAM_ENDED,
    /** Ctrl-C. */
    INTERRUPTED
  }

  public WatchResult {
    Checks.present("toolVersion", toolVersion);
    Checks.present("kernel", kernel);
    Checks.present("startedAt", startedAt);
    Checks.present("program", program);
    Checks.present("ending", ending);
    Checks.atLeast(0, "watchedNs", watchedNs);
    Checks.atLeast(1, "stepNs", stepNs);
    families = List.copyOf(Checks.present("families", families));
    disks = List.copyOf(Checks.present("disks", disks));
    renames = List.copyOf(Checks.present("renames", renames));
    slowest = List.copyOf(Checks.present("slowest", slowest));
    unseen = List.copyOf(Checks.present("unseen", unseen));
  }

  /** Returns whether a directory holds a watch rather than a run. */
  public static boolean isIn(Path folder) {
    return Files.exists(folder.resolve(FILE));
  }

  /**
   * Reads the {@link #FILE} of a directory.
   *
   * @throws org.ackmark.results.model.ResultsException if it is missing, damaged or of another
   *     major version
   */
  public static WatchResult read(Path folder) {
    Path file = folder.resolve(FILE);
    return new JsonReader(JsonReader.version(file)).object(file, WatchResult.class);
  }

  /** Returns the disk of a family; empty if that is not known. */
  public Optional<WatchedDisk> disk(FileFamily family) {
    return disks.stream().filter(disk -> disk.name().equals(family.disk())).findFirst();
  }

  /** Returns whether a family is on a file system where nothing is durable. */
  public boolean inMemory(FileFamily family) {
    return disk(family).filter(WatchedDisk::memory).isPresent();
  }

  /** Returns the wanted families, except for those in memory. */
  public List<FileFamily> onDisk(Predicate<FileFamily> wanted) {
    return families.stream().filter(f -> !inMemory(f)).filter(wanted).toList();
  }

  /** Returns the share of the watch in which the program waited for a sync on a disk. */
  public double syncingPercent(WatchedDisk disk) {
    return Math.min(100, 100.0 * disk.syncingNs() / Math.max(1, watchedNs));
  }

  /** Returns whether data may have been synced in a way that was not seen. */
  public boolean mayHaveMissedSyncs() {
    return lostEvents > 0
        || unnamedSyncs() > 0
        || has(BlindSpot.Cause.ASYNC_IO)
        || has(BlindSpot.Cause.OPEN_FLAGS);
  }

  public boolean has(BlindSpot.Cause cause) {
    return unseen.stream().anyMatch(spot -> spot.cause() == cause);
  }

  /** Returns which layer drops the syncs of a family; empty if none does, or it was not synced. */
  public Optional<String> syncsDropped(FileFamily family) {
    return disk(family).filter(_ -> !family.methods().isEmpty()).map(WatchedDisk::syncsDropped);
  }

  /** Returns the number of syncs that may have been those of any family. */
  public long unnamedSyncs() {
    return families.stream()
        .filter(family -> family.kind() == FileFamily.Kind.UNNAMED)
        .mapToLong(family -> family.syncs().count())
        .sum();
  }

  /** Returns a count as a rate over the whole watch. */
  public double perSecond(long count) {
    return count * 1e9 / Math.max(1, watchedNs);
  }
}
