package org.ackmark.results.watch;

import java.util.List;
import java.util.Optional;
import org.ackmark.results.Quantities;
import org.ackmark.results.verdict.Evidence;
import org.ackmark.results.verdict.Gap;
import org.ackmark.results.verdict.Verdict;
import org.ackmark.results.watch.BlindSpot.Cause;

/**
 * Decides whether a watch saw enough to reassure: to show a short unsynced time, or to say that
 * nothing was written. A warning needs no such evidence. Has no side effects.
 */
public final class WatchVerdict {
  private static final String CRASH_TEST = "test the program with ackmark crash";

  private enum Needed implements Evidence {
    ALL_EVENTS,
    NO_ASYNC_IO,
    NO_MAPPING,
    KNOWN_FILES,
    ALL_FILES_TRACKED,
    DURABLE_DEVICE
  }

  private final WatchResult result;
  private final List<FileFamily> families;

  private WatchVerdict(WatchResult result, List<FileFamily> families) {
    this.result = result;
    this.families = families;
  }

  /** Returns whether the trace shows all that the program wrote. It never fails. */
  public static Verdict of(WatchResult result) {
    List<FileFamily> stored = result.onDisk(_ -> true);
    // Beside other files, an unsynced mapping is mostly shared memory, such as SQLite's -shm.
    List<FileFamily> data =
        stored.stream().filter(f -> !f.mapped() || !f.methods().isEmpty()).toList();
    return new WatchVerdict(result, data.isEmpty() ? stored : data).judge();
  }

  /**
   * Returns whether a family's data was durable after its longest unsynced time. A failure is
   * worded for a cell of the table.
   */
  static Verdict of(WatchResult result, FileFamily family) {
    if (result.inMemory(family)) {
      return new Verdict.Failed("in memory");
    } else if (family.namelessSyncs() != null) {
      return new Verdict.Failed("no name");
    } else if (result.syncsDropped(family).isPresent()) {
      return new Verdict.Failed("not durable");
    } else if (family.syncs().failed() > 0) { // the next sync succeeds without the data
      return new Verdict.Failed("sync failed");
    }
    return new WatchVerdict(result, List.of(family)).judge();
  }

  private Verdict judge() {
    long writes = result.families().stream().mapToLong(f -> f.writes().count()).sum();
    long syncs = result.families().stream().mapToLong(f -> f.syncs().count()).sum();
    return Verdict.passIf(
        Needed.class,
        this::gap,
        "Traced %s and %s; the kernel delivered every event"
            .formatted(Quantities.count(writes, "write"), Quantities.count(syncs, "sync")));
  }

  private Optional<Gap> gap(Needed needed) {
    return switch (needed) {
      case ALL_EVENTS ->
          Gap.unless(
              result.lostEvents() == 0,
              "the kernel dropped trace events",
              "watch again under a lighter load");
      case NO_ASYNC_IO ->
          Gap.unless(
              !result.has(Cause.ASYNC_IO),
              "writes through io_uring or AIO can't be traced",
              "turn them off in the program, or " + CRASH_TEST);
      case NO_MAPPING ->
          Gap.unless(
              families.stream().noneMatch(f -> f.mapped() || f.syncedBy(SyncMethod.MSYNC)),
              "memory-mapped writes can't be traced",
              CRASH_TEST);
      case KNOWN_FILES ->
          Gap.unless(
              families.stream().noneMatch(f -> f.kind() == FileFamily.Kind.UNNAMED),
              "the files of some calls are not known",
              "start the watch when the program has opened them, or " + CRASH_TEST);
      case ALL_FILES_TRACKED ->
          Gap.unless(
              !result.has(Cause.TOO_MANY_FILES),
              "the program used too many files to track",
              "watch for a shorter time");
      case DURABLE_DEVICE ->
          families.stream()
              .filter(f -> !f.methods().isEmpty())
              .flatMap(f -> unproven(f).stream())
              .findFirst();
    };
  }

  private Optional<Gap> unproven(FileFamily family) {
    return Gap.unless(
            family.disk() != null || family.kind() == FileFamily.Kind.FILE_SYSTEMS,
            "the file system of " + Names.shown(family.name()) + " is not known",
            "run ackmark doctor on its directory")
        .or(() -> result.disk(family).map(WatchedDisk::syncsUnproven));
  }
}
