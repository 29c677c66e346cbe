package org.ackmark.bench.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ackmark.bench.trace.Disk;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.bench.trace.FileCall.Flag;
import org.ackmark.bench.trace.FileCall.Kind;
import org.ackmark.results.judge.watch.BlindSpot;
import org.ackmark.results.judge.watch.FileFamily;
import org.ackmark.results.judge.watch.FileFamily.MethodCount;
import org.ackmark.results.judge.watch.FileFamily.Step;
import org.ackmark.results.judge.watch.FileFamily.Unsynced;
import org.ackmark.results.judge.watch.Renames;
import org.ackmark.results.judge.watch.SlowCall;
import org.ackmark.results.judge.watch.SlowCall.Waited;
import org.ackmark.results.judge.watch.SyncMethod;
import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.judge.watch.WatchResult.Ending;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.store.json.Redactor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Times are milliseconds since the start. Files below /mnt are on a second disk. */
class CallAggregatorTest {
  private static final long MS = 1_000_000;
  private static final long START_NS = 77_000 * MS;
  private static final long EINTR = -4;
  private static final long EIO = -5;

  private final CallAggregator ledger =
      new CallAggregator(Redactor.standard().hidingName("db7.example", "host"));
  private final Map<String, Long> numbers = new HashMap<>();
  private long lastNumber;

  @BeforeEach
  void begin() {
    ledger.began(START_NS);
  }

  private long number(String path) {
    return numbers.computeIfAbsent(path, _ -> ++lastNumber);
  }

  private void call(
      Kind kind,
      String name,
      String path,
      String to,
      long fromMs,
      long toMs,
      long result,
      Flag... flags) {
    long length = Math.max(0, result);
    long startNs = START_NS + fromMs * MS;
    long endNs = START_NS + toMs * MS;
    ledger.returned(
        new FileCall(
            kind,
            name,
            path,
            to,
            number(path),
            0,
            length,
            Set.of(flags),
            startNs,
            endNs,
            1,
            result),
        new Disk(path.startsWith("/mnt") ? "sdb" : "sda", "ext4", false, null, null),
        null);
  }

  private void write(String path, long atMs, long bytes, Flag... flags) {
    call(Kind.WRITE, "write", path, "", atMs, atMs, bytes, flags);
  }

  private void beginSync(String path, long atMs) {
    ledger.syncBegan(number(path), START_NS + atMs * MS);
  }

  private void endSync(String path, long fromMs, long toMs, long result) {
    call(Kind.SYNC, "fdatasync", path, "", fromMs, toMs, result);
  }

  private void sync(String path, long fromMs, long toMs) {
    beginSync(path, fromMs);
    endSync(path, fromMs, toMs, 0);
  }

  private void rename(String path, String to, long atMs) {
    call(Kind.RENAME, "rename", path, to, atMs, atMs, 0);
    numbers.put(to, numbers.remove(path));
  }

  private WatchResult end(long atMs, Ending ending) {
    return new WatchResultBuilder(ledger)
        .result("db", new WatchResultBuilder.End(ending, START_NS + atMs * MS, 1, 0, 0, null));
  }

  private WatchResult end(long atMs) {
    return end(atMs, Ending.TIME_UP);
  }

  private static FileFamily family(WatchResult result, String name) {
    return result.families().stream().filter(f -> f.name().equals(name)).findFirst().orElseThrow();
  }

  private static List<String> names(WatchResult result) {
    return result.families().stream().map(FileFamily::name).sorted().toList();
  }

  @Test
  void shouldNotLetASyncCoverAWriteThatCameWhileItRan() {
    write("/d/aof", 0, 100);
    beginSync("/d/aof", 10);
    write("/d/aof", 12, 7);
    endSync("/d/aof", 10, 20, 0);
    sync("/d/aof", 1000, 1012);

    FileFamily aof = family(end(2000), "aof");
    assertEquals(new Unsynced(1000 * MS, false, 0, 0), aof.unsynced());
    assertEquals(List.of(7L, 100L), List.of(aof.syncs().p50Bytes(), aof.syncs().p99Bytes()));
  }

  @Test
  void shouldNotWaitForAnEarlierSyncThatALaterOneOvertook() {
    write("/d/log", 0, 1);
    beginSync("/d/log", 10);
    write("/d/log", 11, 1);
    sync("/d/log", 12, 30);
    endSync("/d/log", 10, 50, 0);

    WatchResult result = end(100);
    assertEquals(30 * MS, family(result, "log").unsynced().longestNs());
    assertEquals(40 * MS, result.disks().getFirst().syncingNs());
    assertEquals(58 / 40.0, family(result, "log").concurrentSyncs());
  }

  @Test
  void shouldNotTakeAFailedOrAHangingSyncForDone() {
    write("/d/log", 5, 9);
    beginSync("/d/log", 10);
    endSync("/d/log", 10, 20, EIO);
    endSync("/d/log", 21, 22, EINTR);
    beginSync("/d/log", 500);
    endSync("/d/log", 500, 3000, FileCall.UNFINISHED);

    WatchResult result = end(3000);
    assertEquals(new Unsynced(2995 * MS, true, 9, 0), family(result, "log").unsynced());
    assertEquals(1, family(result, "log").syncs().failed());
    assertEquals(
        new SlowCall(500 * MS, 2500 * MS, "log", Waited.SYNC, "fdatasync", 0, false, true),
        result.slowest().getFirst());
  }

  @Test
  void shouldNotLetASyncedWriteCoverOtherWrites() {
    write("/d/db", 0, 5);
    write("/d/db", 1, 4096, Flag.SYNCED);

    FileFamily db = family(end(50), "db");
    assertEquals(List.of(new MethodCount(SyncMethod.DSYNC, 1)), db.methods());
    assertEquals(new Unsynced(50 * MS, true, 5, 0), db.unsynced());
  }

  @Test
  void shouldNotLetASyncOfOneFileSystemCoverAnother() {
    write("/d/here", 0, 3);
    write("/mnt/there", 0, 4);
    ledger.syncBegan(0, START_NS + MS);
    call(Kind.SYNC_ALL, "syncfs", "/mnt", "", 1, 9, 0);

    WatchResult result = end(50);
    assertEquals(List.of(new MethodCount(SyncMethod.SYNCFS, 1)), family(result, "there").methods());
    assertEquals(new Unsynced(9 * MS, false, 0, 0), family(result, "there").unsynced());
    assertEquals(new Unsynced(50 * MS, true, 3, 0), family(result, "here").unsynced());
  }

  @Test
  void shouldNotWaitForTheDataOfADeletedFileUnlessItHasAnotherName() {
    write("/d/sort", 0, 3);
    call(Kind.UNLINK, "unlink", "/d/sort", "", 4, 4, 0);
    write("/d/sort", 5, 2);
    write("/d/object", 5, 8);
    call(Kind.LINK, "link", "/d/object", "/d/kept", 6, 6, 0);
    call(Kind.UNLINK, "unlink", "/d/object", "", 7, 7, 0);

    WatchResult result = end(50);
    assertEquals(new Unsynced(4 * MS, false, 0, 5), family(result, "sort").unsynced());
    assertEquals(new Unsynced(45 * MS, true, 8, 0), family(result, "object").unsynced());
  }

  @Test
  void shouldBlameOnlyTheRenamesThatLackASync() {
    for (String folder : List.of("/good", "/file", "/folder", "/early")) {
      write(folder + "/tmp", 0, 1);
      if (!folder.equals("/file")) {
        sync(folder + "/tmp", 1, 1);
      }
    }
    beginSync("/early", 2);
    List.of("/good", "/file", "/folder", "/early").forEach(f -> rename(f + "/tmp", f + "/conf", 3));
    endSync("/early", 2, 4, 0);
    sync("/good", 5, 5);
    sync("/file", 5, 5);

    assertEquals(
        List.of(
            new Renames("tmp", "/file/conf", 1, 1, 0),
            new Renames("tmp", "/folder/conf", 1, 0, 1),
            new Renames("tmp", "/early/conf", 1, 0, 1),
            new Renames("tmp", "/good/conf", 1, 0, 0)),
        end(5000).renames());
  }

  @Test
  void shouldNotJudgeARenameWhosePathWasCutOff() {
    call(Kind.RENAME, "rename", "/d/lo...", "/d/lo...", 1, 1, 0, Flag.CUT_NAME);
    WatchResult result = end(5000);
    assertEquals(List.of(), result.renames());
    assertEquals(List.of(new BlindSpot(BlindSpot.Cause.NAMES, 1)), result.unseen());
  }

  @Test
  void shouldNotReportARecentRenameAsUnsynced() {
    rename("/d/tmp", "/d/conf", 900);
    assertEquals(0, end(1000).renames().getFirst().folderUnsynced());
  }

  @Test
  void shouldNotWaitForTheSyncOfAFolderThatIsGone() {
    rename("/d/tmp", "/d/conf", 1);
    call(Kind.RMDIR, "rmdir", "/d", "", 2, 2, 0);
    assertEquals(0, end(5000).renames().getFirst().folderUnsynced());
  }

  @Test
  void shouldBlameTheLastRenameOfAProgramThatHasEnded() {
    rename("/d/tmp", "/d/conf", 900);
    assertEquals(1, end(1000, Ending.PROGRAM_ENDED).renames().getFirst().folderUnsynced());
  }

  @Test
  void shouldNotCallAFileNeverSyncedThatWasSyncedUnderItsNewName() {
    write("/d/tmp", 0, 1);
    rename("/d/tmp", "/d/conf", 1);
    sync("/d/conf", 2, 3);
    assertEquals(
        List.of(new MethodCount(SyncMethod.FDATASYNC, 1)), family(end(9), "tmp").methods());
  }

  @Test
  void shouldNameOneStallOnceAndSayThatAWriteWaitedForASync() {
    beginSync("/d/aof", 100);
    endSync("/d/aof", 100, 400, 0);
    call(Kind.WRITE, "write", "/d/aof", "", 90, 401, 6);
    call(Kind.WRITE, "write", "/d/aof", "", 900, 920, 5);

    assertEquals(
        List.of(
            new SlowCall(90 * MS, 311 * MS, "aof", Waited.WRITE, "write", 6, true, false),
            new SlowCall(900 * MS, 20 * MS, "aof", Waited.WRITE, "write", 5, false, false)),
        end(1000).slowest());
  }

  @Test
  void shouldJoinFilesThatDifferInNumbersButNotThoseOfTwoDisks() {
    List.of(
            "/pg/15/pg_wal/0000000100000000000000FE",
            "/pg/15/pg_wal/0000000100000000000000FF",
            "/pg/15/base/5/16397",
            "/pg/15/base/16384/2619.1",
            "/pg/15/base/5/16397_fsm",
            "/etcd/wal/0000000000000000-0000000000000a00.wal",
            "/mnt1/fast/ib_logfile0",
            "/mnt1/fast/ib_logfile1",
            "/data1/slow/ib_logfile0")
        .forEach(path -> write(path, 0, 1));

    WatchResult result = end(9);
    assertEquals(
        List.of(
            "base/*/*", "base/5/16397_fsm", "ib_logfile*", "ib_logfile0", "pg_wal/*", "wal/*.wal"),
        names(result));
    assertEquals("/pg/15/pg_wal/*", family(result, "pg_wal/*").path());
  }

  @Test
  void shouldNotShowAUsersNameAtTheEndOfAPath() {
    write("/home/alice/1.log", 0, 1);
    rename("/home/alice/1.log", "/home/alice/2.log", 1);
    sync("/home/alice", 2, 3);
    rename("/home/alice", "/gone", 4);
    write("/d/db7.example.1.txt", 5, 1);
    write("/d/db7.example.2.txt", 5, 1);
    String json = JsonText.pretty(end(9));
    assertTrue(json.contains("<home>/1.log"), json);
    assertFalse(json.contains("alice") || json.contains("example"), json);
  }

  @Test
  void shouldKeepItsLimitsAndAllBytesWhateverTheFilesAreCalled() {
    int files = UnsyncedFiles.MAX_FILES + 500;
    for (int i = 0; i < files; i++) {
      String word =
          Integer.toString(i, 10)
              .chars()
              .mapToObj(c -> "" + (char) (c + 'g' - '0'))
              .reduce("", String::concat);
      write("/d/" + word + "/f." + word, i * 100L, 2);
    }

    WatchResult result = end(files * 100L);
    assertTrue(result.families().size() <= Families.MAX_FAMILIES + 1, names(result)::toString);
    assertEquals(List.of(new BlindSpot(BlindSpot.Cause.TOO_MANY_FILES, 500)), result.unseen());
    assertEquals(
        2L * files, result.families().stream().mapToLong(f -> f.unsynced().leftBytes()).sum());
    assertEquals(
        2L * files,
        result.families().stream()
            .flatMap(f -> f.steps().stream())
            .mapToLong(Step::writtenBytes)
            .sum());
    assertEquals(SlowCalls.MAX_CALLS, result.slowest().size());
  }

  @Test
  void shouldKeepEachSyncAtItsTimeWhenStepsGrow() {
    sync("/d/log", 10, 11);
    sync("/d/log", 20_000, 20_130);
    sync("/d/log", 20_130, 20_140);

    WatchResult result = end(29_990);
    List<Step> steps = family(result, "log").steps();
    assertEquals(List.of(125 * MS, 240L), List.of(result.stepNs(), (long) steps.size()));
    assertEquals(new Step(1, 0, 0, MS), steps.getFirst());
    assertEquals(new Step(2, 0, 0, 130 * MS), steps.get(161));
    assertEquals(2, family(result, "log").peakSyncsPerSecond());
  }
}
