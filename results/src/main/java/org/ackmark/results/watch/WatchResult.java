package org.ackmark.results.watch;

import java.time.Instant;
import java.util.List;
import org.ackmark.results.Labelled;

/**
 * How a program wrote and synced its files while it was watched. Immutable.
 *
 * @param program the name of its process, without arguments, which may hold secrets
 * @param processes the number of its processes, including those that ended meanwhile
 * @param watchedNs how long it was watched; all other times of events count from {@code startedAt}
 * @param lostEvents events that the kernel dropped; unless it is 0, counts are too low and data may
 *     seem unsynced for too long
 * @param stepNs the length of one step in the {@link FileFamily#steps} of each family
 * @param families by the time that the program waited for them, longest first
 * @param disks the file systems that hold them
 * @param renames by the pair of families
 * @param slowest the slowest calls that did not overlap, slowest first
 * @param unseen what the program may have done without being seen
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
    families = List.copyOf(families);
    disks = List.copyOf(disks);
    renames = List.copyOf(renames);
    slowest = List.copyOf(slowest);
    unseen = List.copyOf(unseen);
  }

  /** Returns a count as a rate over the whole watch. */
  public double perSecond(long count) {
    return count * 1e9 / Math.max(1, watchedNs);
  }
}
