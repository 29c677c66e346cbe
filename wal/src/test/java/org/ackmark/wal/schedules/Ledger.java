package org.ackmark.wal.schedules;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;

/** What was appended to a log and what it has acknowledged; checks both against its disk. */
final class Ledger {
  /** A record that was given to the log; its LSN is 0 until {@code append} has returned. */
  static final class Entry {
    final int number;
    final int bytes;
    long lsn;
    private Level acknowledged; // the highest; null for none
    private boolean mayBeCut;

    private Entry(int number, int bytes) {
      this.number = number;
      this.bytes = bytes;
    }

    boolean mayBeCut() {
      return mayBeCut;
    }
  }

  private final Wal log;
  private final WalOptions options;
  private final WatchedDisk disk;
  private final List<Entry> entries = new ArrayList<>(); // by number
  private final TreeMap<Long, Entry> byLsn = new TreeMap<>();
  private long lowWaterLsn = 1; // the highest that was asked for

  Ledger(Wal log, WalOptions options, WatchedDisk disk) {
    this.log = log;
    this.options = options;
    this.disk = disk;
  }

  static void require(boolean condition, String broken) {
    if (!condition) {
      throw new AssertionError(broken);
    }
  }

  Entry append(int bytes) throws IOException {
    Entry entry = new Entry(entries.size(), bytes);
    entries.add(entry);
    entry.lsn = log.append(WatchedDisk.record(entry.number, bytes));
    require(byLsn.put(entry.lsn, entry) == null, "given twice: lsn=" + entry.lsn);
    return entry;
  }

  /** Null when the log is empty. */
  Entry newest() {
    return byLsn.isEmpty() ? null : byLsn.lastEntry().getValue();
  }

  void acknowledged(Entry entry, Level level) {
    if (entry.mayBeCut && entry.lsn < lowWaterLsn) {
      return; // a call that begins after skipTo finds its LSN below the watermarks
    }
    require(disk.has(entry.number, level), "acknowledged before " + level + ": lsn=" + entry.lsn);
    if (entry.acknowledged == null || entry.acknowledged.compareTo(level) < 0) {
      entry.acknowledged = level;
    }
    requireBoundedLag();
    long watermark = level == Level.SYNCED ? log.durableLsn() : log.writtenLsn();
    require(
        level == Level.RECEIVED || watermark >= entry.lsn || entry.mayBeCut,
        "acknowledged above the watermark of " + level + ": lsn=" + entry.lsn);
  }

  private void requireBoundedLag() {
    long bytes = 0;
    for (Entry entry : byLsn.values()) {
      boolean atRisk = entry.acknowledged == Level.WRITTEN && !entry.mayBeCut;
      bytes += atRisk && !disk.has(entry.number, Level.SYNCED) ? entry.bytes : 0;
    }
    boolean bounded = options.variant().policy() == Variant.Policy.INTERVAL;
    require(!bounded || bytes <= options.lagBytes(), "acknowledged and not synced: bytes=" + bytes);
  }

  /** No cut may be running. */
  void requireTrueWatermarks() {
    long durableLsn = log.durableLsn();
    requireAllAt(durableLsn, Level.SYNCED);
    long writtenLsn = log.writtenLsn();
    requireAllAt(writtenLsn, Level.WRITTEN);
    require(durableLsn <= writtenLsn && writtenLsn <= log.appendedLsn(), "watermarks out of order");
    require(log.durableLsn() >= durableLsn, "the durable LSN went back");
    require(log.writtenLsn() >= writtenLsn, "the written LSN went back");
  }

  private void requireAllAt(long lsn, Level level) {
    for (Entry entry : byLsn.headMap(lsn, true).values()) {
      require(disk.has(entry.number, level), "the watermark of " + level + " lies: lsn=" + lsn);
    }
  }

  /** Checks a record that was read. */
  Entry read(long lsn, ByteBuffer record) {
    Entry entry = entries.get(WatchedDisk.number(record));
    boolean same = (entry.lsn == 0 || entry.lsn == lsn) && entry.bytes == record.remaining();
    require(same, "another record was read at lsn=" + lsn);
    return entry;
  }

  void cleaning(long lsn) {
    lowWaterLsn = Math.max(lowWaterLsn, lsn);
  }

  /** A cut of the records above {@code lsn} begins. */
  void cutting(long lsn) {
    byLsn.tailMap(lsn, false).values().forEach(entry -> entry.mayBeCut = true);
  }

  /** Whether a follower that has visited {@code lsn} may have lost its place. */
  boolean hasRemoved(long lsn) {
    return lsn + 1 < lowWaterLsn
        || entries.stream().anyMatch(each -> each.mayBeCut && each.lsn <= lsn);
  }

  void cut(long lsn) {
    byLsn.tailMap(lsn, false).clear();
  }

  /** Checks a later opening; {@code survived} is the lowest level that must have kept a record. */
  void requireKept(Wal again, Level survived) throws IOException {
    require(again.firstLsn() <= lowWaterLsn, "it begins at lsn=" + again.firstLsn());
    Map<Long, Entry> found = new TreeMap<>();
    again.replay(again.firstLsn(), (lsn, record) -> found.put(lsn, read(lsn, record)));
    for (Entry entry : byLsn.tailMap(again.firstLsn(), true).values()) {
      Level reached = entry.acknowledged == null ? Level.RECEIVED : entry.acknowledged;
      boolean promised = reached.compareTo(survived) >= 0 && !entry.mayBeCut;
      require(!promised || found.get(entry.lsn) == entry, "lost: lsn=" + entry.lsn);
    }
  }
}
