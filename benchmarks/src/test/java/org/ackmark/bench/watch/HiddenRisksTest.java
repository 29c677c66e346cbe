package org.ackmark.bench.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ackmark.bench.profile.WatchedWorkload;
import org.ackmark.bench.trace.Disk;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.bench.trace.FileCall.Flag;
import org.ackmark.bench.trace.FileCall.Kind;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.judge.watch.FileFamily.Blocks;
import org.ackmark.results.judge.watch.SyncMethod;
import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.judge.watch.WatchResult.Ending;
import org.ackmark.results.judge.watch.WatchVerdict;
import org.ackmark.results.show.watch.Conclusions;
import org.ackmark.results.show.watch.FamilyColumn;
import org.ackmark.results.store.json.Redactor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Feeds calls on one file to a watch, and reads its answer. Each call takes 1 ms. */
class HiddenRisksTest {
  private static final long MS = 1_000_000;
  private static final long FILE = 7;

  private final CallAggregator ledger = new CallAggregator(Redactor.none());
  private Disk disk = new Disk("sda", "ext4", false, null, null);
  private String path = "/d/wal";
  private Blocks blocks = Blocks.GROWING;
  private long nowNs;

  private WatchResult watch(String story) {
    ledger.began(0);
    List.of(story.strip().split(" +", -1)).forEach(this::step);
    Ending ending = story.contains("running") ? Ending.TIME_UP : Ending.PROGRAM_ENDED;
    return new WatchResultBuilder(ledger)
        .result(
            "db",
            new WatchResultBuilder.End(ending, nowNs, 1, story.contains("lossy") ? 1 : 0, 0, null));
  }

  private void step(String word) {
    switch (word) {
      case "write" -> call(Kind.WRITE, word, FILE);
      case "overwrite" -> {
        blocks = Blocks.OVERWRITTEN;
        step("write");
        blocks = Blocks.GROWING;
      }
      case "SYNCED", "SYNC_MOUNT", "SYNC_ATTRIBUTE", "HIDDEN_FLAGS" ->
          call(Kind.WRITE, "write", FILE, Flag.valueOf(word));
      case "fsync", "msync" -> {
        ledger.syncBegan(FILE, nowNs);
        call(Kind.SYNC, word, FILE);
      }
      case "syncfs" -> {
        ledger.syncBegan(0, nowNs);
        call(Kind.SYNC_ALL, word, FILE);
      }
      case "commit" -> List.of("write", "fsync").forEach(this::step);
      case "sync_file_range" -> call(Kind.WRITE_BACK, word, FILE, Flag.AWAITED);
      case "start-write-back" -> call(Kind.WRITE_BACK, "sync_file_range", FILE);
      case "unknown-rename" -> call(Kind.RENAME, "rename", 0);
      case "unknown-file" -> {
        path = "";
        disk = null;
      }
      case "tmpfs" -> disk = new Disk("t", "tmpfs", true, "it is in memory", null);
      case String other when other.startsWith("/") -> path = other;
      case "unlink" -> call(Kind.UNLINK, word, FILE);
      case "link" -> call(Kind.LINK, word, FILE);
      case "unknown-link" -> call(Kind.LINK, "link", 0);
      case "rename" -> call(Kind.RENAME, word, FILE);
      case "dirsync-rename" -> call(Kind.RENAME, "rename", FILE, Flag.SYNC_DIRECTORY);
      case "mmap" -> call(Kind.MAP, word, FILE);
      case "io_uring" -> call(Kind.ASYNC_SETUP, word, 0);
      case "replaced" -> ledger.displaced(FILE, nowNs);
      case "tmpfile" -> {
        path = "/d/(unnamed)";
        ledger.displaced(FILE, nowNs);
      }
      case "other-tmpfile" -> {
        ledger.displaced(FILE + 1, nowNs);
        call(Kind.WRITE, "write", FILE + 1);
      }
      case "nlink=0" -> ledger.linksCounted(FILE, 0, nowNs);
      case "nlink=1" -> ledger.linksCounted(FILE, 1, nowNs);
      case "stale-nlink=0" -> ledger.linksCounted(FILE, 0, 0);
      case "volatile" -> disk = new Disk("o", "overlay", false, "it is volatile", null);
      case "nfs" -> disk = new Disk("n", "nfs", false, null, new Gap("it is remote", "go there"));
      case "running", "lossy" -> {}
      default -> nowNs += Long.parseLong(word) * MS;
    }
  }

  private void call(Kind kind, String name, long file, Flag... flags) {
    nowNs += MS;
    ledger.returned(
        new FileCall(
            kind, name, path, "/d/new", file, 0, 9, Set.of(flags), nowNs - MS, nowNs, 1, 0),
        disk,
        blocks);
  }

  @ParameterizedTest
  @CsvSource({
    "unlink commit, true",
    "replaced SYNCED running, true",
    "commit nlink=0 commit, true",
    "mmap unlink msync msync msync, true",
    "unlink commit unknown-link, true",
    "tmpfile commit, true",
    "tmpfile commit other-tmpfile unknown-link, true",
    "tmpfile commit 2000 running, true",
    "commit unlink, false",
    "write unlink fsync, false",
    "unlink write syncfs, false",
    "unlink commit nlink=1 commit, false",
    "tmpfile commit link stale-nlink=0 commit, false",
    "tmpfile commit unknown-link, false",
    "tmpfile commit running, false"
  })
  void shouldLeadWithASyncedFileThatHasNoName(String story, boolean warns) {
    String first = Conclusions.of(watch(story)).getFirst();
    assertEquals(warns, first.contains("has no name"), first);
  }

  @ParameterizedTest
  @CsvSource({
    "commit 1000 commit, false",
    "commit 1000 commit 1000 commit, true",
    "commit commit 100 commit commit 110 commit commit 95 commit, true",
    "SYNCED 200 SYNCED 200 SYNCED 200 SYNCED, true",
    "commit 5 commit 5 commit 5 commit, false",
    "commit 40 commit 900 commit 200 commit, false",
    "write 1000 fsync write 1000 fsync, false"
  })
  void shouldSuspectABufferBehindATimer(String story, boolean warns) {
    String said = Conclusions.of(watch(story)).toString();
    assertEquals(warns, said.contains("own buffer"), said);
  }

  @ParameterizedTest
  @CsvSource({
    "3000, commit rename, commit, false",
    "3000, commit, commit, true",
    "1000, commit, commit, true",
    "3000, overwrite fsync, commit, false",
    "1000, overwrite fsync, commit, true",
    "3000, overwrite fsync, fsync, true",
    "3000, commit rename, fsync, true"
  })
  void shouldTellASideFileOfALogFromATimerBesideABusyFile(
      int periodMs, String tick, String busy, boolean warns) {
    String period = "/d/side %s /d/wal %s".formatted(tick, (busy + " 19 ").repeat(periodMs / 20));
    String said = Conclusions.of(watch(period.repeat(4))).toString();
    assertEquals(warns, said.contains("own buffer"), said);
  }

  @ParameterizedTest
  @CsvSource({
    "SYNCED, 0, true",
    "SYNCED lossy, unknown, false",
    "SYNCED io_uring, 0, true",
    "SYNCED mmap, unknown, false",
    "write msync, unknown, false",
    "nfs SYNCED, unknown, false",
    "io_uring write 500, >500 ms, false",
    "volatile SYNCED, not durable, false",
    "unlink SYNCED, no name, true",
    "tmpfile write link 499, >500 ms, true"
  })
  void shouldNotReassureWithoutEvidence(String story, String cell, boolean judged) {
    WatchResult result = watch(story);
    assertEquals(cell, FamilyColumn.UNSYNCED.text(result, result.families().getFirst()));
    assertEquals(judged, WatchVerdict.of(result).passed());
  }

  @ParameterizedTest
  @CsvSource({
    "commit /d/data mmap, false, memory-mapped",
    "commit /d/block mmap, false, memory-mapped",
    "commit /d/db-shm mmap, true, Traced",
    "commit /d/lock.mdb mmap, true, Traced",
    "/d/db-shm mmap msync, false, memory-mapped",
    "/tmp/hsperfdata_db/12 mmap, true, Traced",
    "volatile commit, false, no durable device",
    "tmpfs commit, false, no durable device",
    "commit tmpfs /run/pid commit, true, Traced",
    "commit unknown-rename, true, renames without paths",
    "commit commit unknown-file commit, true, unnamed files",
    "commit unknown-file commit commit, false, not known",
    "io_uring commit, true, io_uring",
    "io_uring commit /d/data fsync, false, io_uring"
  })
  void shouldPassBesideHarmlessBlindSpotsOnly(String story, boolean passes, String words) {
    Verdict verdict = WatchVerdict.of(watch(story));
    assertEquals(passes, verdict.passed(), verdict.sentence());
    assertTrue(verdict.sentence().contains(words), verdict.sentence());
  }

  @Test
  void shouldNameTheLayerThatDropsSyncs() {
    assertEquals(
        "Syncs of wal do not make data durable: it is volatile.",
        Conclusions.of(watch("volatile commit")).getFirst());
  }

  @ParameterizedTest
  @CsvSource({
    "SYNC_MOUNT, DSYNC, 0",
    "SYNC_ATTRIBUTE, DSYNC, 0",
    "write sync_file_range, , 1",
    "write sync_file_range fsync, FSYNC, 1",
    "write start-write-back fsync, FSYNC, 0",
    "write syncfs, , 1",
    "HIDDEN_FLAGS, , 1",
    "write, , 0"
  })
  void shouldNotDropWaitsFromTheWorkload(String story, SyncMethod sync, int unseen) {
    WatchedWorkload workload =
        WatchedWorkload.of(watch(story), _ -> Optional.empty()).orElseThrow();
    assertEquals(sync, workload.log().sync());
    assertEquals(unseen, workload.unseen().size());
  }

  @ParameterizedTest
  @CsvSource({"rename, 1", "dirsync-rename, 0"})
  void shouldNotBlameARenameInASynchronousDirectory(String story, long unsynced) {
    assertEquals(unsynced, watch(story).renames().getFirst().folderUnsynced());
  }
}
