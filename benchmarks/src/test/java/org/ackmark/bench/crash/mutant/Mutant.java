package org.ackmark.bench.crash.mutant;

import static org.ackmark.bench.crash.mutant.Edit.in;

import java.io.IOException;
import java.lang.classfile.Opcode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.ackmark.wal.Variant;

/**
 * Bugs that a log or its store might have, each in the variant that shows it. They are made from
 * the production classes, in tests only; the crash lab must catch every one.
 */
enum Mutant {
  SYNC_LEFT_OUT(
      "acknowledges without a sync",
      Variant.MMAP_GROUP,
      in("commit.LogCore", "syncLocked").without("syncInOrder")),
  SYNC_AFTER_ACK(
      "acknowledges, then syncs",
      Variant.GROUP,
      in("commit.LogCore", "syncLocked").before("syncInOrder", Snippet::acknowledgeNow)),
  WATERMARK_AFTER_SYNC(
      "reads after the sync, not before it, how far the log is durable",
      Variant.ASYNC,
      in("commit.LogCore", "syncLocked").before("publishDurable", Snippet::takeWrittenLsn)),
  ROLLED_UNSYNCED(
      "syncs only the newest segment after a roll",
      Variant.GROUP,
      in("segment.SegmentWriter", "filesToSync").taking(1, "isEmpty")),
  FILLED_AFTER_SYNC(
      "takes a segment for synced that was filled after its sync",
      Variant.ASYNC,
      in("segment.SegmentWriter", "synced").number(0, 1)),
  DSYNC_LOST_AT_ROLL(
      "opens the next segment without O_DSYNC",
      Variant.GROUP_DIRECT,
      in("segment.SegmentWriter", "activate").before("open", Snippet::takeFdatasync)),
  ACK_OUT_OF_ORDER(
      "acknowledges a group when it is durable, though an earlier one is not",
      Variant.GROUP_DIRECT,
      in("commit.PipelinedGroup", "ended").neverIf(Opcode.IFEQ),
      in("commit.PipelinedGroup", "ended").raisingOnly("endedLsn")),
  ACK_UNWRITTEN(
      "acknowledges what is in its own memory",
      Variant.BUFFERED,
      in("commit.Progress", "acknowledgedLsn").reading("writtenLsn", Snippet::appendedLsn)),

  FAILED_SYNC_RETRIED(
      "tries a failed sync again, and believes it",
      Variant.GROUP,
      in("commit.LogCore", "syncInOrder").sabotaging("sync", "syncAgain")),
  FAILED_SYNC_IGNORED(
      "takes a failed sync for a sync",
      Variant.GROUP,
      in("commit.LogCore", "syncInOrder").sabotaging("sync", "syncPerhaps")),
  FAILURE_FORGOTTEN(
      "fails those who wait, and goes on with the next",
      Variant.GROUP,
      in("commit.Progress", "failed").keepingArgument("end"),
      in("commit.Progress", "failed").notSetting("thrown"),
      in("commit.LogCore", "syncLocked").notSetting("thrown")),
  MARK_FAILURE_FORGOTTEN(
      "goes on when the sync of a mark has failed",
      Variant.GROUP,
      in("commit.LogCore", "syncLocked").before("failed", Snippet::throwIfMarked),
      in("commit.LogCore", "syncLocked").notSetting("thrown")),
  FAILED_WRITE_IGNORED(
      "takes a failed write for written",
      Variant.GROUP,
      in("commit.EntryWriter", "writeRun").sabotaging("write", "writePerhaps")),

  SEGMENT_NAME_UNSYNCED(
      "writes to a new segment before its name is durable",
      Variant.GROUP,
      in("segment.SegmentFiles", "make").wrapping("disk", "namesUnsynced").only(2, 2)),
  SEGMENT_HEADER_UNSYNCED(
      "names a segment before its header is durable",
      Variant.GROUP,
      in("segment.SegmentFiles", "make").wrapping("disk", "filesUnsynced").only(2, 2)),
  SPARE_NAME_UNSYNCED(
      "writes to a recycled segment before its old name is durably gone",
      Variant.GROUP,
      in("segment.SegmentFiles", "retire").without("sync")),
  SNAPSHOT_UNSYNCED(
      "names a snapshot before it is durable",
      Variant.GROUP,
      in("store.SnapshotFiles", "write").wrapping("disk", "filesUnsynced")),
  SNAPSHOT_NAME_UNSYNCED(
      "cleans the log before the snapshot's name is durable",
      Variant.GROUP,
      in("store.SnapshotFiles", "write").wrapping("disk", "namesUnsynced")),
  SNAPSHOT_BEFORE_LOG(
      "writes a snapshot of records that are not durable in the log",
      Variant.ASYNC,
      in("store.Snapshots", "take").without("syncLog"),
      in("store.Snapshots", "take").without("raiseLowWaterMark")),
  CLEANED_BEFORE_SNAPSHOT(
      "cleans the log, then writes the snapshot",
      Variant.GROUP,
      in("store.Snapshots", "take").before("write", Snippet::cleanFirst)),
  OLD_SNAPSHOT_FIRST(
      "deletes the old snapshot, then writes the new one",
      Variant.GROUP,
      in("store.Snapshots", "take").before("write", Snippet::deleteOldFirst)),
  MARK_BEYOND_SNAPSHOT(
      "sets the low-water mark one record beyond the snapshot",
      Variant.GROUP,
      in("store.Snapshots", "raiseLowWaterMark").before("truncateBefore", Snippet::addOne)),
  MARK_UNSYNCED(
      "deletes segments before the low-water mark is durable",
      Variant.GROUP,
      in("commit.Truncations", "raiseMark").without("syncMark")),
  ONE_SEGMENT_TOO_MANY(
      "deletes one segment more than is below the low-water mark",
      Variant.GROUP,
      in("segment.SegmentWriter", "retireBelow").before("subList", c -> c.iconst_1().iadd())),

  SERVED_UNSYNCED(
      "serves after a crash what is in the page cache only",
      Variant.GROUP,
      in("segment.Recovery", "recover").without("rewriteAbove")),
  REWRITE_UNSYNCED(
      "writes that again, and does not sync it",
      Variant.GROUP,
      in("segment.Recovery", "rewrite").without("sync")),
  EPOCH_NOT_RAISED(
      "goes on after a cut in the epoch of what was cut off",
      Variant.GROUP,
      in("segment.Recovery", "newEpoch").number(0, 1).only(2, 2),
      in("segment.Recovery", "freeUnused").without("resize")),
  EPOCH_IGNORED(
      "counts records that a later epoch has cut off",
      Variant.GROUP,
      in("segment.LogScan", "boundOf").keepingArgument("min"),
      in("segment.Recovery", "freeUnused").without("resize")),
  KEPT_ONE_TOO_MANY(
      "keeps in the new epoch one record more than there is",
      Variant.GROUP,
      in("segment.Recovery", "recover").after("lastLsn", Snippet::addOne).only(1, 3)),
  DAMAGE_CUT_OFF(
      "takes damage for a torn tail, and cuts",
      Variant.GROUP,
      in("segment.LogScan", "refuseDamage").neverIf(Opcode.IFGT)),
  TORN_TAIL_REFUSED(
      "takes a torn tail for damage, and refuses to open",
      Variant.GROUP,
      in("segment.LogScan", "found").calling("lsn", "durableLsn")),

  DURABLE_LSN_TOO_HIGH(
      "says in each record that all before it is durable",
      Variant.GROUP,
      in("commit.EntryWriter", "writeRun").calling("writtenLsn", "durableLsn")),
  PAYLOAD_UNCHECKED(
      "believes a record whose header is whole",
      Variant.GROUP,
      in("format.Place", "payloadCounts").alwaysIf(Opcode.IF_ICMPNE)),
  PLACE_UNCHECKED(
      "reads on in a recycled segment into what it held before",
      Variant.GROUP,
      in("format.Place", "<init>").without("set").only(3, 3),
      in("segment.LogScan", "walk").neverIf(Opcode.IFEQ).only(2, 3)),

  LAG_UNBOUNDED(
      "does not wait at the bound of what may be lost",
      Variant.ASYNC,
      in("commit.IntervalSync", "unsyncedBytes").taking(0, "writtenBytes"),
      in("commit.IntervalSync", "write").before("write", Snippet::takeAnyNumber)),
  LAG_MARK_LOST(
      "takes for synced what was written during the sync",
      Variant.ASYNC,
      in("commit.IntervalSync", "synced").reading("syncingBytes", Snippet::writtenBytes)),
  SYNCER_IDLE(
      "never syncs at its interval",
      Variant.MMAP_ASYNC,
      in("commit.IntervalSync", "work").without("sync")),

  BATCH_BY_HALF(
      "replays a batch without its last change",
      Variant.GROUP,
      in("store.StoreReplay", "visit").after("cells", Snippet::half)),
  REPLAY_TOO_LATE(
      "replays from the second record after the snapshot",
      Variant.GROUP,
      in("store.StoreReplay", "of").before("replay", Snippet::addOneBelow)),
  CLOSED_UNSYNCED(
      "closes a log without a sync",
      Variant.BUFFERED,
      in("commit.SegmentedLog", "seal").without("sync"),
      in("commit.SegmentedLog", "seal").without("syncMark")),
  SEALED_BEFORE_SYNC(
      "seals a log whose last records are not durable",
      Variant.BUFFERED,
      in("commit.SegmentedLog", "seal").without("sync"),
      in("commit.EntryWriter", "mark").calling("writtenLsn", "durableLsn")),

  BLOCKED_TOO_EARLY(
      "lets a blocked caller go when its record is written",
      Variant.GROUP,
      in("commit.GroupCommit", "await").calling("writtenLsn", "durableLsn")),
  IDLE_MARK_TOO_HIGH(
      "marks as durable, when it is idle, what is only written",
      Variant.BUFFERED,
      in("commit.EntryWriter", "mark").calling("writtenLsn", "durableLsn"),
      in("commit.EntryWriter", "markIfBehind").calling("writtenLsn", "durableLsn")),
  SNAPSHOT_FAILURE_IGNORED(
      "takes a snapshot for durable whose sync has failed",
      Variant.GROUP,
      in("store.SnapshotFiles", "write").wrapping("disk", "filesSyncedPerhaps")),
  CUT_IN_THE_PAST(
      "does not sync what it keeps when its end is cut off",
      Variant.BUFFERED,
      in("commit.LogCore", "lambda$cutAfter").without("syncInOrder")),
  DSYNC_FLAG_MISSING(
      "opens its files without O_DSYNC",
      Variant.DSYNC,
      in("io.PosixFile", "flags").taking(0, "syncsOnWrite")),
  MSYNC_TOO_SHORT(
      "leaves out of each msync the page that is partly filled",
      Variant.MMAP_GROUP,
      in("io.MappedLogFile", "sync").reading("dirtyTo", Snippet::wholePagesTo));

  private final String bug;
  private final Variant variant;

  @SuppressWarnings("ImmutableEnumChecker") // an immutable list of stateless code
  private final List<Change> changes;

  Mutant(String bug, Variant variant, Change... changes) {
    this.bug = bug;
    this.variant = variant;
    this.changes = List.of(changes);
  }

  /** Describes the bug as an action of the log. */
  String bug() {
    return bug;
  }

  /** Returns the variant that shows the bug. */
  Variant variant() {
    return variant;
  }

  /** Returns the original bytes of the changed classes, by name. */
  Map<String, byte[]> originals() throws IOException {
    Map<String, byte[]> originals = new TreeMap<>();
    for (Change change : changes) {
      originals.put(change.className(), Change.original(change.type()));
    }
    return originals;
  }

  /** Returns the mutated bytes of the changed classes, by name. */
  Map<String, byte[]> classes() throws IOException {
    Map<String, byte[]> classes = originals();
    for (Change change : changes) {
      classes.computeIfPresent(change.className(), (name, bytes) -> change.apply(bytes));
    }
    return classes;
  }

  /** Returns the name for tables, such as {@code sync-left-out}. */
  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Returns whether the bug is in code that simulated disks replace, so that only a real disk shows
   * it.
   */
  boolean needsRealFiles() {
    return changes.stream().anyMatch(change -> change.type().startsWith("io."));
  }
}
