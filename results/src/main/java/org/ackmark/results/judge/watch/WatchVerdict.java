package org.ackmark.results.judge.watch;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ackmark.results.judge.verdict.Evidence;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.judge.watch.BlindSpot.Cause;
import org.ackmark.results.model.Quantities;

/**
 * Decides whether a watch saw enough to reassure: to show a short unsynced time, or to say that
 * nothing was written. A warning needs no such evidence. Has no side effects.
 */
public record WatchVerdict(WatchResult result, List<FileFamily> families) {
  private static final String CRASH_TEST = "test the program with ackmark crash";

  /** The shared memory and lock tables of SQLite, LMDB, Berkeley DB, the JVM and PostgreSQL. */
  private static final Pattern SHARED_MEMORY =
      Pattern.compile(
          "([-./](shm|lock|lck)|/lock\\.mdb|/__db\\.[0-9*]+|/(hsperfdata_[^/]*|pg_dynshmem)/[^/]+)$");

  private enum Needed implements Evidence {
    ALL_EVENTS,
    NO_ASYNC_IO,
    NO_MAPPING,
    KNOWN_FILES,
    ALL_FILES_TRACKED,
    DURABLE_DEVICE
  }

  /** Returns whether the trace shows all that the program wrote. It never fails. */
  public static Verdict of(WatchResult result) {
    // Older kernels hide the names of files that a checkpoint opens briefly, but show the log.
    long syncs = result.onDisk(_ -> true).stream().mapToLong(f -> f.syncs().count()).sum();
    boolean mostlyNamed = 2 * result.unnamedSyncs() < syncs;
    List<FileFamily> data =
        result.onDisk(f -> !isSharedMemory(f) && !(mostlyNamed && isUnnamed(f) && !f.mapped()));
    // Files in memory are side files, unless the program syncs nothing else.
    boolean syncsOnDisk = data.stream().anyMatch(WatchVerdict::isSynced);
    Stream<FileFamily> inMemory =
        result.families().stream().filter(f -> !syncsOnDisk && result.inMemory(f) && isSynced(f));
    return new WatchVerdict(result, Stream.concat(data.stream(), inMemory).toList()).judge();
  }

  private static boolean isSharedMemory(FileFamily family) {
    return family.mapped()
        && family.syncs().count() == 0
        && family.path() != null
        && SHARED_MEMORY.matcher(family.path()).find();
  }

  private static boolean isUnnamed(FileFamily family) {
    return family.kind() == FileFamily.Kind.UNNAMED;
  }

  private static boolean isSynced(FileFamily family) {
    return !family.methods().isEmpty();
  }

  /**
   * Returns whether a family's data was durable after its longest unsynced time. A failure is
   * worded for a cell of the table.
   */
  public static Verdict of(WatchResult result, FileFamily family) {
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
        "Traced %s and %s; the kernel delivered every event%s%s%s"
            .formatted(
                Quantities.count(writes, "write"),
                Quantities.count(syncs, "sync"),
                result.has(Cause.ASYNC_IO) ? "; any use of io_uring or AIO was not checked" : "",
                result.onDisk(WatchVerdict::isUnnamed).isEmpty()
                    ? ""
                    : "; unnamed files were not checked",
                result.has(Cause.NAMES) ? "; renames without paths were not checked" : ""));
  }

  /**
   * Runtimes such as libuv set up an io_uring that they do not use for files. The trace can't show
   * what a queue carries, but a sync without a traced write suggests that it carries data.
   */
  private boolean commitsThroughSystemCalls() {
    List<FileFamily> synced = result.onDisk(f -> f.kind() == FileFamily.Kind.FILES && isSynced(f));
    return !synced.isEmpty() && synced.stream().allMatch(f -> f.writtenBytes() > 0);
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
              !result.has(Cause.ASYNC_IO) || commitsThroughSystemCalls(),
              "writes through io_uring or AIO can't be traced",
              "turn them off in the program, or " + CRASH_TEST);
      case NO_MAPPING ->
          Gap.unless(
              families.stream().noneMatch(f -> f.mapped() || f.syncedBy(SyncMethod.MSYNC)),
              "memory-mapped writes can't be traced",
              CRASH_TEST);
      case KNOWN_FILES ->
          Gap.unless(
              families.stream().noneMatch(WatchVerdict::isUnnamed),
              "the files of some calls are not known",
              "start the watch when the program has opened them, or " + CRASH_TEST);
      case ALL_FILES_TRACKED ->
          Gap.unless(
              !result.has(Cause.TOO_MANY_FILES),
              "the program used too many files to track",
              "watch for a shorter time");
      case DURABLE_DEVICE ->
          families.stream()
              .filter(WatchVerdict::isSynced)
              .flatMap(f -> unproven(f).stream())
              .findFirst();
    };
  }

  private Optional<Gap> unproven(FileFamily family) {
    return Gap.unless(
            family.disk() != null || family.kind() == FileFamily.Kind.FILE_SYSTEMS,
            "the file system of " + Names.shown(family.name()) + " is not known",
            "run ackmark doctor on its directory")
        .or(() ->
            Gap.unless(
                !result.inMemory(family) && result.syncsDropped(family).isEmpty(),
                "syncs of " + Names.shown(family.name()) + " reach no durable device",
                "run ackmark doctor on its directory"))
        .or(() -> result.disk(family).map(WatchedDisk::syncsUnproven));
  }
}
