package org.ackmark.bench.watch;

import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.trace.Disk;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.bench.trace.FileCall.Flag;
import org.ackmark.bench.trace.FileCall.Kind;
import org.ackmark.bench.trace.ProgramListener;
import org.ackmark.results.judge.watch.BlindSpot.Cause;
import org.ackmark.results.judge.watch.FileFamily.Blocks;
import org.ackmark.results.judge.watch.SlowCall.Waited;
import org.ackmark.results.judge.watch.SyncMethod;
import org.ackmark.results.store.json.Redactor;

/**
 * Aggregates traced system calls into the statistics that {@code ackmark watch} reports. Not
 * thread-safe.
 */
final class CallAggregator implements ProgramListener {
  final Redactor redactor;
  final Families families;
  final UnsyncedFiles unsynced = new UnsyncedFiles();
  final RenameLedger renames;
  final SlowCalls slowest = new SlowCalls();
  final Map<String, SyncingTime> syncing = new HashMap<>(); // by the name of a family's disk
  final Map<Cause, Long> unseen = new EnumMap<>(Cause.class);
  Instant startedAt;
  long startNs;

  /**
   * Creates a ledger that redacts each path first: redaction rules would not match a partial path
   * or a wildcard pattern.
   */
  CallAggregator(Redactor redactor) {
    this.redactor = redactor;
    families = new Families(redactor);
    renames = new RenameLedger(redactor);
  }

  @Override
  public void began(long ns) {
    startNs = ns;
    startedAt = Instant.now();
  }

  @Override
  public void syncBegan(long file, long ns) {
    unsynced.syncBegan(file, ns);
  }

  @Override
  public void displaced(long file, long ns) {
    unsynced.unlinked(file, ns);
  }

  @Override
  public void linksCounted(long file, int links, long ns) {
    unsynced.linksCounted(file, links, ns);
  }

  @Override
  public void returned(FileCall call, Disk disk, Blocks blocks) {
    switch (call.kind()) {
      case WRITE -> write(call, disk, blocks);
      case SYNC -> sync(call, disk);
      case SYNC_ALL -> syncAll(call, disk);
      case MAP -> map(call, disk);
      case ASYNC_SETUP -> note(Cause.ASYNC_IO);
      default -> other(call, disk);
    }
  }

  private void write(FileCall call, Disk disk, Blocks blocks) {
    Family family = families.of(call.path(), false, disk);
    family.wrote(call, call.endNs() - startNs, blocks);
    long bytes = Math.max(0, call.length());
    if (call.has(Flag.HIDDEN_FLAGS)) {
      note(Cause.OPEN_FLAGS);
    }
    Optional<SyncMethod> method = methodOfWrite(call);
    if (method.isPresent()) {
      unsynced.wroteSynced(call, family);
      synced(call, family, method.get(), bytes);
    } else {
      boolean duringSync = unsynced.wrote(call, family);
      slowest.offer(new SlowCalls.Entry(call, family, Waited.WRITE, bytes, duringSync));
    }
  }

  private static Optional<SyncMethod> methodOfWrite(FileCall call) {
    if (call.has(Flag.SYNCED)) {
      return Optional.of(SyncMethod.DSYNC);
    } else if (call.has(Flag.SYNC_MOUNT)) {
      return Optional.of(SyncMethod.SYNC_MOUNT);
    }
    return call.has(Flag.SYNC_ATTRIBUTE)
        ? Optional.of(SyncMethod.SYNC_ATTRIBUTE)
        : Optional.empty();
  }

  private void sync(FileCall call, Disk disk) {
    Family family = families.of(call.path(), call.has(Flag.FOLDER), disk);
    SyncMethod method = method(call);
    synced(call, family, method, unsynced.synced(call, family, method));
    if (!call.failed()) {
      renames.settled(call);
    }
  }

  private void syncAll(FileCall call, Disk disk) {
    SyncMethod method = method(call);
    synced(call, families.ofFileSystem(disk), method, unsynced.syncedAll(call, disk, method));
    if (!call.failed()) {
      renames.syncedAll(call, disk);
    }
  }

  /** Each call that syncs has a method of its own name. */
  private static SyncMethod method(FileCall call) {
    return SyncMethod.valueOf(call.name().toUpperCase(Locale.ROOT));
  }

  private void synced(FileCall call, Family family, SyncMethod method, long bytes) {
    family.synced(call, call.endNs() - startNs, method, bytes);
    if (family.disk != null) {
      syncing
          .computeIfAbsent(family.disk.name(), _ -> new SyncingTime())
          .add(call.startNs() - startNs, call.endNs() - startNs);
    }
    Waited waited = method.syncsOnWrite() ? Waited.SYNCED_WRITE : Waited.SYNC;
    slowest.offer(new SlowCalls.Entry(call, family, waited, bytes, false));
  }

  private void map(FileCall call, Disk disk) {
    if (disk == null || !disk.memory()) { // such a mapping is only shared memory
      families.of(call.path(), false, disk).mapped();
      note(Cause.MAPPING);
    }
  }

  private void other(FileCall call, Disk disk) {
    slowest.offer(new SlowCalls.Entry(call, null, Waited.OTHER, 0, false));
    if (call.has(Flag.SYNC_DIRECTORY)) {
      synced(call, families.of(call.directory(), true, disk), SyncMethod.DIRSYNC, 0);
    }
    boolean changesName = call.kind() == Kind.RENAME || call.kind() == Kind.UNLINK;
    if (call.kind() == Kind.LINK) {
      unsynced.linked(call);
    } else if (call.file() == 0 || (changesName && call.has(Flag.CUT_NAME))) {
      note(Cause.NAMES);
    } else if (!call.failed()) {
      switch (call.kind()) {
        case RENAME -> {
          if (disk == null || !disk.memory()) {
            renames.renamed(call, disk, unsynced.isUnsynced(call.file()));
          }
        }
        case RMDIR -> renames.settled(call);
        case WRITE_BACK -> {
          if (call.has(Flag.AWAITED) || unsynced.isUnsynced(call.file())) {
            families.of(call.path(), false, disk).wroteBack(call);
          }
        }
        case UNLINK -> unsynced.unlinked(call.file(), call.endNs());
        case TRUNCATE -> {
          if (call.length() == 0) {
            unsynced.emptied(call.file(), call.endNs());
          }
        }
        default -> {}
      }
    }
  }

  private void note(Cause cause) {
    unseen.merge(cause, 1L, Long::sum);
  }
}
