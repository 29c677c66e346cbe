package org.ackmark.results.show.watch;

import static org.ackmark.results.show.watch.SampleWatch.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;

class WatchTextTest {
  private static final TableStyle STYLE = TableStyle.plain().withWidth(80);

  private static String text(SampleWatch watch) {
    return WatchText.document(watch.result()).render(STYLE);
  }

  @Test
  void shouldShowAllFiguresAndEndInPlainWords() {
    assertEquals(
        """
        Watched postgres (9 processes) for 30 s.

                                                     bytes   longest
        files                 synced by  syncs/s  per sync  unsynced
        ────────────────────────────────────────────────────────────
        pg_wal/*              fdatasync    2,900     8 KiB   49.0 ms
        base/5/*              never            -         -   >29.9 s
        log/postgresql-*.log  never            -         -   >28.0 s

                                write    write    write    sync    sync     sync
        files                     p50      p99      max     p50     p99      max
        ────────────────────────────────────────────────────────────────────────
        pg_wal/*              12.0 µs  36.0 µs  1.00 ms  200 µs  600 µs  48.0 ms
        base/5/*              12.0 µs  36.0 µs  1.00 ms       -       -        -
        log/postgresql-*.log  12.0 µs      n/a  1.00 ms       -       -        -
        never: not synced during the trace; n/a: too few calls

        Renames without a sync
        - stat.tmp to pg_stat/stat, 3 times: the directory was not synced afterwards
          (twice), so a power loss may undo the rename.

        Slowest moments
             took       at  UTC           what waited
          48.0 ms  12.35 s  12:00:12.345  sync of pg_wal/* (fdatasync, 8 KiB)
          21.0 ms  12.50 s  12:00:12.500  write to base/5/* (8 KiB, during a sync)
          9.00 ms  12.60 s  12:00:12.600  sync of pg_wal/* (fdatasync, 8 KiB)
          7.00 ms   2.00 s  12:00:02.000  unlink of old.tmp

        Not seen
        - Paths are unknown for 4 rename or delete calls, so unsynced renames may go
          undetected. Tracing paths needs Linux 6.19 or later, and is limited to 165
          bytes.

        pg_wal/*: 2,900 syncs/s of 8 KiB; this disk is busy syncing 61 % of the time.
        base/5/* and log/postgresql-*.log were not synced in the 30 s trace: the 121 MiB
          written can be lost on power loss. This is acceptable for message logs, and
          for data protected by a synced write-ahead log.
        Traced 102,488 writes and 87,000 syncs; the kernel delivered every event;
          renames without paths were not checked.
        """,
        text(SampleWatch.postgres()));
  }

  @Test
  void shouldFitLongNamesAndKeepTheirEnds() {
    WatchResult result = SampleWatch.named("deep/".repeat(60) + "end.wal").result();
    for (TableStyle style : new TableStyle[] {STYLE, STYLE.withWidth(60).ascii()}) {
      String text = WatchText.document(result).render(style);
      text.lines().forEach(line -> assertTrue(line.length() <= style.width(), line));
      assertTrue(text.matches("(?s).*\\nde\\S+\\.wal +fdatasync.*"), text);
    }
  }

  @Test
  void shouldNotLetANameControlTheTerminalOrABuildServer() {
    String text = text(SampleWatch.named("::error::\u001b[2J\r\n\u202e\u009bx"));
    assertTrue(text.contains("::error::?[2J????x"), text);
    assertFalse(text.matches("(?s).*[\\p{Cc}\\p{Cf}&&[^\\n]].*"), text);
    assertTrue(text.lines().noneMatch(line -> line.strip().startsWith("::")), text);
  }

  @Test
  void shouldWarnOfLostEventsBeforeAnyFigure() {
    SampleWatch watch = SampleWatch.named("wal");
    watch.ending = WatchResult.Ending.INTERRUPTED;
    String text = text(watch);
    assertTrue(
        text.contains("until Ctrl-C.\nWARNING: The kernel dropped 1,234 trace events"), text);
    assertTrue(text.contains("- wal: 2 of 30,000 syncs failed."), text);
    assertFalse(text.contains("never"), text);
  }

  @Test
  void shouldNotShowAFigureThatAMappingOrMemoryMakesMeaningless() {
    SampleWatch watch = new SampleWatch("db");
    watch.add("mapped", 3, 3, 777 * MS).mapped = true;
    watch.add("shm", 3, 3, 777 * MS).disk = "0:25";
    String text = text(watch).replaceAll(" +", " ");
    assertTrue(text.contains("mapped fdatasync every 10 s unknown unknown\n"), text);
    assertTrue(text.contains("shm fdatasync every 10 s 8 KiB in memory\n"), text);
  }

  @Test
  void shouldSayHowManyFamiliesAreLeftOut() {
    SampleWatch watch = new SampleWatch("db");
    for (char name = 'a'; name < 'a' + 13; name++) {
      watch.add("file-" + name, 30, 30, MS);
    }
    assertTrue(text(watch).contains("and 3 more, in watch.json"));
    assertFalse(text(watch).contains("file-k"));
  }

  @Test
  void shouldShowNoEmptyTable() {
    assertFalse(text(new SampleWatch("idle")).contains("files"));
  }
}
