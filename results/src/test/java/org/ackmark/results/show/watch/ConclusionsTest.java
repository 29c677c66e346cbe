package org.ackmark.results.show.watch;

import static org.ackmark.results.show.watch.SampleWatch.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.ackmark.results.judge.watch.BlindSpot;
import org.ackmark.results.judge.watch.BlindSpot.Cause;
import org.ackmark.results.judge.watch.FileFamily.Kind;
import org.ackmark.results.judge.watch.FileFamily.Unsynced;
import org.ackmark.results.judge.watch.Renames;
import org.junit.jupiter.api.Test;

class ConclusionsTest {
  private final SampleWatch watch = new SampleWatch("db");

  private static String said(SampleWatch watch) {
    return String.join("\n", Conclusions.of(watch.result()));
  }

  @Test
  void shouldNotCallUnsyncedTablesABug() {
    assertEquals(
        """
        pg_wal/*: 2,900 syncs/s of 8 KiB; this disk is busy syncing 61 % of the time.
        base/5/* and log/postgresql-*.log were not synced in the 30 s trace: the 121 MiB written \
        can be lost on power loss. This is acceptable for message logs, and for data protected by \
        a synced write-ahead log.\
        """,
        said(SampleWatch.postgres()));
  }

  @Test
  void shouldSayWhatATimerPutsAtRisk() {
    assertEquals(
        "appendonly.aof is synced once a second: a power loss can take 1.00 s of writes.",
        said(SampleWatch.redisEverySecond()));
  }

  @Test
  void shouldNotLetOneSlowSyncHideATimer() {
    SampleWatch redis = SampleWatch.redisEverySecond();
    redis.files.getFirst().slowestSyncNs = 900 * MS;
    assertTrue(said(redis).contains(": a power loss can take 1.00 s of writes"), said(redis));
  }

  @Test
  void shouldNotTakeRareCommitsOrOneStallForATimer() {
    watch.add("wal", 3, 3, 900 * MS).slowestSyncNs = 899 * MS;
    assertEquals("wal is synced every 10 s, 8 KiB at a time.", said(watch));
  }

  @Test
  void shouldNotSpreadTheSyncsOfACheckpointOverTheWatch() {
    watch.add("wal", 3000, 3000, MS);
    watch.add("table", 900, 30, 25_000 * MS).peak = 30;
    assertEquals(
        "table was synced 30 times in the 30 s trace: a power loss can take 25.0 s of writes,"
            + " unless they are also in a synced log.",
        Conclusions.of(watch.result()).getLast());
  }

  @Test
  void shouldSayOnlyOnceHowBusyADiskIsAndNotLeadWithAFolder() {
    watch.syncingNs = 15_000 * MS;
    watch.add("data", 0, 9000, 0).kind = Kind.FOLDERS;
    watch.add("a.db", 9000, 9000, MS);
    watch.add("minor", 3, 3, MS);
    assertEquals(
        List.of(
            "a.db: 300 syncs/s of 8 KiB; this disk is busy syncing 50 % of the time.",
            "Directory data: 300 syncs/s."),
        Conclusions.of(watch.result()));
  }

  @Test
  void shouldClaimNeitherBytesNorTimeForAMapping() {
    watch.add("data.mdb", 60_000, 29, 1_000 * MS).mapped = true;
    assertEquals("data.mdb is synced once a second.", said(watch));
  }

  @Test
  void shouldClaimNoLossForUnnamedFiles() {
    watch.add("(unnamed)", 600, 0, 9_000 * MS).kind = Kind.UNNAMED;
    assertFalse(said(watch).contains("loss"), said(watch));
    assertTrue(said(watch).contains("names are not known"), said(watch));
  }

  @Test
  void shouldNotTakeDirectWritesForDurable() {
    watch.add("raw", 600, 0, 9_000 * MS).direct = true;
    assertTrue(said(watch).endsWith("data may stay in the device's cache."), said(watch));
  }

  @Test
  void shouldNotLeadWithFilesInMemory() {
    watch.add("shm/wal", 90_000, 90_000, MS).disk = "0:25";
    watch.add("wal", 600, 600, MS);
    assertEquals(
        List.of(
            "wal: 20.0 syncs/s of 8 KiB.",
            "shm/wal is on an in-memory file system, where syncs do not make data durable."),
        Conclusions.of(watch.result()));
  }

  @Test
  void shouldNotSayNeverSyncedWhereSyncsMayBeUnseen() {
    for (Cause cause : List.of(Cause.ASYNC_IO, Cause.OPEN_FLAGS, Cause.NAMES)) {
      SampleWatch blind = SampleWatch.postgres();
      blind.unseen.add(new BlindSpot(cause, 1));
      assertEquals(cause == Cause.NAMES, said(blind).contains("were not synced"), said(blind));
      assertEquals(cause != Cause.NAMES, said(blind).contains("missed some syncs"), said(blind));
    }
    SampleWatch lossy = SampleWatch.redisEverySecond();
    lossy.lostEvents = 1;
    assertTrue(said(lossy).contains("missed some syncs"), said(lossy));
  }

  @Test
  void shouldNotSayNeverSyncedIfTheFileOfASyncIsNotKnown() {
    SampleWatch postgres = SampleWatch.postgres();
    postgres.add("(unnamed)", 0, 12, 0).kind = Kind.UNNAMED;
    assertFalse(said(postgres).contains("were not synced"), said(postgres));
    assertTrue(
        said(postgres).endsWith("the target file of 12 syncs is not known."), said(postgres));
  }

  @Test
  void shouldNotDescribeAJournalByTheSyncsOfItsHeader() {
    watch.add("journal", 600, 1200, MS).medianSyncBytes = 12L;
    assertEquals("journal: 40.0 syncs/s of 4 KiB.", said(watch));
  }

  @Test
  void shouldNotEndWithAFewMessagesUnlessTheyAreAllThereIs() {
    watch.add("stderr", 1, 0, MS);
    assertTrue(said(watch).startsWith("stderr was not synced"), said(watch));
    watch.add("wal", 600, 600, MS);
    assertEquals("wal: 20.0 syncs/s of 8 KiB.", said(watch));
  }

  @Test
  void shouldNotCallASaveWithoutASyncFine() {
    watch.add("conf.tmp", 1, 0, MS);
    watch.renames.add(new Renames("conf.tmp", "conf", 1, 1, 1));
    assertEquals(
        """
        conf.tmp was not synced in the 30 s trace: the 8 KiB written can be lost on power loss.
        A file was renamed to conf before it was synced: a power loss may leave it empty or torn.\
        """,
        said(watch));
  }

  @Test
  void shouldNotPassOverFailedSyncs() {
    watch.add("wal", 600, 600, MS).failedSyncs = 2;
    assertEquals("wal: 20.0 syncs/s of 8 KiB; 2 syncs failed.", said(watch));
  }

  @Test
  void shouldNotWarnOfDeletedFiles() {
    watch.add("sort.tmp", 600, 0, 0).unsynced = new Unsynced(5 * MS, false, 0, 600 << 13);
    assertEquals(
        "No sync was seen in the 30 s trace; the data that db wrote was later deleted.",
        said(watch));
  }

  @Test
  void shouldHelpIfNothingWasWritten() {
    assertTrue(said(watch).startsWith("db wrote no file in the 30 s trace: watch it under load"));
    watch.unseen.add(new BlindSpot(Cause.ASYNC_IO, 1));
    assertFalse(said(watch).contains("wrote no file"), said(watch));
  }
}
