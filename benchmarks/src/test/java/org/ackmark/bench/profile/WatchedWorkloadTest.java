package org.ackmark.bench.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.judge.watch.BlindSpot;
import org.ackmark.results.judge.watch.FileFamily;
import org.ackmark.results.judge.watch.FileFamily.Blocks;
import org.ackmark.results.judge.watch.FileFamily.Calls;
import org.ackmark.results.judge.watch.FileFamily.Kind;
import org.ackmark.results.judge.watch.FileFamily.MethodCount;
import org.ackmark.results.judge.watch.SyncMethod;
import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.judge.watch.WatchedDisk;
import org.ackmark.results.model.Latency;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WatchedWorkloadTest {
  private static final long SECOND_NS = 1_000_000_000;
  private static final long SYNC_NS = 200_000;
  private static final FileFamily WAL = family("pg_wal/*", Kind.FILES, "vda", 30_000, 30_000);

  @TempDir private Path folder;

  /** Each write has 8 KiB. */
  private static FileFamily family(String name, Kind kind, String disk, long writes, long syncs) {
    return family(name, kind, disk, writes, syncs, false, syncs == 0 ? 0 : 1);
  }

  private static FileFamily family(
      String name,
      Kind kind,
      String disk,
      long writes,
      long syncs,
      boolean mapped,
      double concurrent) {
    Latency times = new Latency(SYNC_NS, 900_400L, 2_000_000L, 3_000_000L, null);
    return new FileFamily(
        name,
        name,
        kind,
        disk,
        false,
        mapped,
        Blocks.OVERWRITTEN,
        new Calls(writes, 0, 0, Latency.none(), 8192L, 8192L),
        new Calls(syncs, 0, syncs * SYNC_NS, times, 8192L, 8192L),
        syncs == 0 ? List.of() : List.of(new MethodCount(SyncMethod.FDATASYNC, syncs)),
        writes * 8192,
        syncs / 20,
        concurrent,
        null,
        null,
        null,
        null,
        null,
        List.of());
  }

  /** The watch takes 30 s, and the disk {@code shm} is memory. */
  private static Optional<WatchedWorkload> watched(long syncingNs, FileFamily... families) {
    return watched(syncingNs, 0, List.of(), families);
  }

  private static Optional<WatchedWorkload> watched(
      long syncingNs, long lostEvents, List<BlindSpot> unseen, FileFamily... families) {
    return WatchedWorkload.of(
        new WatchResult(
            "1.0",
            1,
            "0.1.0",
            "6.1",
            Instant.EPOCH,
            "postgres",
            1,
            30 * SECOND_NS,
            WatchResult.Ending.TIME_UP,
            lostEvents,
            SECOND_NS,
            null,
            List.of(families),
            List.of(
                new WatchedDisk("vda", "ext4", false, syncingNs, null, null),
                new WatchedDisk("vdb", "xfs", false, 0, null, null),
                new WatchedDisk("shm", "tmpfs", true, 0, null, null)),
            List.of(),
            List.of(),
            unseen),
        _ -> Optional.empty());
  }

  private WatchedWorkload read(String text) throws IOException {
    return WatchedWorkload.read(Files.writeString(folder.resolve("w.yaml"), text));
  }

  @Test
  void shouldRaiseThePeakWithAnEditedMean() throws IOException {
    String text = watched(0, WAL).orElseThrow().text();
    String raised = text.replaceAll("(syncRate|writeRate): \\S+", "$1: 4000/s");
    assertEquals(4_000, read(raised).log().peakSyncsPerSecond());
  }

  @Test
  void shouldKeepWhatMattersOnTheDiskOfTheLogAndNameTheRest() throws IOException {
    WatchedWorkload workload =
        watched(
                0,
                family("base/*", Kind.FILES, "vda", 60_000, 0),
                family("tiny", Kind.FILES, "vda", 3, 3),
                family("cache", Kind.FILES, "shm", 90_000, 90_000),
                family("other/*", Kind.FILES, "vdb", 29, 10_000),
                family("data/", Kind.FOLDERS, "vda", 0, 10_000),
                WAL)
            .orElseThrow();
    assertEquals(
        List.of("pg_wal/*", "base/*"), workload.files().stream().map(WatchedFiles::name).toList());
    assertEquals(
        new WatchedFiles(
            "pg_wal/*",
            SyncMethod.FDATASYNC,
            false,
            Blocks.OVERWRITTEN,
            1_000,
            8192,
            1_000,
            1_500,
            8192,
            1,
            SYNC_NS,
            900_000L,
            FileShape.EVEN),
        workload.log());
    assertEquals(
        List.of(
            "directory syncs (20 % of the time in syncs)",
            "other/* on another disk (20 % of the time in syncs)"),
        workload.leftOut());
    assertEquals(25, workload.leftOutPercent()); // of this disk alone
    assertEquals(List.of(), workload.unseen());
    assertEquals(workload, read(workload.text()));
  }

  @Test
  void shouldKeepWhatTheWatchMissedUnderAKeyThatCanBeDeleted() throws IOException {
    WatchedWorkload workload =
        watched(
                0,
                7,
                List.of(new BlindSpot(BlindSpot.Cause.ASYNC_IO, 1)),
                family("log", Kind.FILES, "vda", 0, 3_000, true, 1),
                family("shared", Kind.FILES, "vda", 9, 0, true, 0),
                family("(unnamed)", Kind.UNNAMED, null, 0, 1_000))
            .orElseThrow();
    assertEquals(
        List.of(
            "files of unknown name (25 % of the time in syncs)",
            "memory-mapped writes to log",
            "writes and syncs through io_uring or AIO",
            "7 lost events, so rates are underestimated"),
        workload.unseen());
    assertEquals(List.of("memory-mapped writes to shared"), workload.leftOut());
    assertEquals(workload, read(workload.text()));
    assertEquals(List.of(), read(workload.text().replaceFirst("(?s)unseen:.*", "")).unseen());
  }

  @ParameterizedTest
  @CsvSource({"1.06, 1, 1", "1.4, 0.5, 1", "1.4, 1, 2", "1.6, 0.1, 2", "2.4, 1, 2", "99, 1, 64"})
  void shouldAddAThreadOnlyIfTheWatchedDiskWouldFailWithoutIt(
      double concurrent, double busyShare, int threads) {
    long syncs = Math.round(concurrent * busyShare * 30 * SECOND_NS / SYNC_NS);
    FileFamily log = family("log", Kind.FILES, "vda", syncs, syncs, false, concurrent);
    assertEquals(threads, watched(0, log).orElseThrow().log().concurrentSyncs());
  }

  @Test
  void shouldHaveNoWorkloadWithoutAFileOnARealDisk() {
    assertEquals(
        Optional.empty(),
        watched(
            0,
            family("cache", Kind.FILES, "shm", 9, 9),
            family("data/", Kind.FOLDERS, "vda", 0, 9)));
  }

  @Test
  void shouldTellSyncsThatTakeTurnsFromThoseThatOverlap() throws IOException {
    FileFamily journal = family("journal", Kind.FILES, "vda", 29, 29_999);
    long allNs = 60_000 * SYNC_NS;
    WatchedWorkload inTurns = watched(allNs, WAL, journal).orElseThrow();
    assertTrue(inTurns.oneSyncAtATime());
    assertEquals(inTurns, read(inTurns.text()));
    assertFalse(watched(allNs / 2, WAL, journal).orElseThrow().oneSyncAtATime());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"*", "a: b # c", "\"\\", "a\nversion: 2", "\u001b[1m\u2028\ufeff", "größe😀", " "})
  void shouldNotLetANameBreakTheFile(String name) throws IOException {
    WatchedWorkload workload = watched(0, family(name, Kind.FILES, "vda", 99, 9)).orElseThrow();
    assertEquals(workload, read(workload.text()));
  }

  @ParameterizedTest
  @CsvSource({"3000, 3000, 3000", "9000, 3000, 3000", "1, 1, 1", "50000, 1, 50000", "20, 1, 20"})
  void shouldTakeWritesForCommitsWhereATimerSyncs(int writes, int syncs, double commits)
      throws IOException {
    WatchedWorkload workload =
        read(
            "version: 1\nfiles: {name: a, sync: fsync, bytesPerSync: 1MiB, writeRate: %s/s, syncRate: %s/s}"
                .formatted(writes, syncs));
    assertEquals(commits, workload.log().commitsPerSecond());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "(?s).*          |                     | w.yaml: the workload file is empty",
        "version: 2      | version: 3          | w.yaml:3:10: 'version' must be 1 or 2",
        "syncRate:       | syncRat:            | w.yaml:13:5: unknown key 'syncRat'",
        "syncRate: \\S+  | syncRate: 0/s       | 'syncRate' must be from 0.01/s to 10M/s",
        "syncRate: \\S+  | syncRate: 11M/s     | 'syncRate' must be from 0.01/s to 10M/s",
        "syncRate: \\S+  | syncRate: 2.900/s   | is ambiguous",
        "Sync: 8KiB      | Sync: 2GiB          | 'bytesPerSync' must be from 0B to 1GiB",
        "Sync: 8KiB      | Sync: 64KiB         | 'bytesPerSync' is 64KiB, but 'bytesPerWrite'",
        "Write: 8KiB     | Write: 1KiB         | give 1 KiB per sync",
        "P50: \\S+       | P50: 1s             | 'watchedP50' exceeds 'watchedP99'",
        "Syncs: 1        | Syncs: 65           | 'concurrentSyncs' must be from 1 to 64",
        "fdatasync       | never               | 'syncRate' has no meaning with 'sync: never'",
        "fdatasync       | syncfs              | 'sync' can't be 'syncfs'",
        "(?s)files:.*    | files: []           | 'files' is an empty list",
      })
  void shouldRefuseAWrongFileAndNameThePlace(String from, String to, String sentence) {
    String text = watched(0, WAL).orElseThrow().text().replaceFirst(from, to == null ? "" : to);
    String message = assertThrows(UsageException.class, () -> read(text)).getMessage();
    assertTrue(message.contains(sentence), message);
  }

  @ParameterizedTest
  @CsvSource({
    "half of the syncs are empty, 100, 4KiB, 201, 4KiB",
    "rates are rounded, 0.01, 1KiB, 0.02, 2KiB",
    "written under another name, 0.01, 1B, 500, 1MiB",
    "a few syncs are huge, 100, 1MiB, 100, 1B"
  })
  void shouldOpenWhatAWatchCanWrite(
      String name, String writes, String written, String syncs, String synced) throws IOException {
    String text =
        "version: 1\nfiles: {name: %s, sync: fsync, writeRate: %s/s, bytesPerWrite: %s, syncRate: %s/s, bytesPerSync: %s}"
            .formatted(name, writes, written, syncs, synced);
    assertEquals(name, read(text).log().name());
  }

  @Test
  void shouldDescribeEachKeyOnThePageWhoseExampleItReads() throws IOException {
    String page = Files.readString(Path.of("docs/workloads.md"));
    Stream.concat(WorkloadFileReader.KEYS.stream(), WorkloadFileReader.ENTRY_KEYS.stream())
        .forEach(key -> assertTrue(page.contains("`" + key + "`"), key));
    assertEquals(2, read(page.replaceFirst("(?s).*?```yaml\n(.*?)```.*", "$1")).files().size());
  }
}
