package org.ackmark.bench.machine.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.ackmark.results.judge.limit.SlowCommits;
import org.ackmark.results.judge.limit.Wait;
import org.junit.jupiter.api.Test;

class AttributionTest {
  private static final List<Span> NONE = List.of();
  private static final Map<Wait, List<Span>> NO_PAUSES = Map.of();

  private static List<Span> from(long startNs, long endNs) {
    return List.of(Span.of(startNs, endNs));
  }

  /** Returns what a commit from 100 to 200 with this note waited for. */
  private static Wait waitOf(Attribution attribution, long note) {
    return attribution
        .of(List.of(new Span(100, 200, note)), 100)
        .byWait()
        .keySet()
        .iterator()
        .next();
  }

  @Test
  void shouldNameTheCauseThatCoversAtLeastHalfOfTheWait() {
    for (Wait pause : Wait.PAUSES) {
      assertEquals(pause, waitOf(new Attribution(Map.of(pause, from(0, 150)), NONE, NONE), 1));
    }
    assertEquals(Wait.ROLL, waitOf(new Attribution(NO_PAUSES, from(150, 300), NONE), 1));
    assertEquals(Wait.DEVICE, waitOf(new Attribution(NO_PAUSES, NONE, from(120, 170)), 1));
  }

  @Test
  void shouldNotBlameWhatCoversLess() {
    Attribution attribution =
        new Attribution(Map.of(Wait.JVM_PAUSE, from(0, 110)), from(0, 149), from(180, 500));
    assertEquals(Wait.QUEUE, waitOf(attribution, 1));
    assertEquals(Wait.SENDER, waitOf(attribution, SlowCommits.SENT_LATE));
    assertEquals(Wait.UNKNOWN, waitOf(attribution, 0));
  }

  @Test
  void shouldBlameThePauseForTheSyncThatItMadeLookLong() {
    Map<Wait, List<Span>> pauses =
        Map.of(Wait.PAUSED_MACHINE, from(100, 140), Wait.PROCESSOR, from(140, 160));
    assertEquals(Wait.PAUSED_MACHINE, waitOf(new Attribution(pauses, NONE, from(90, 210)), 1));
  }

  @Test
  void shouldNotCountPausedTimeForTheDevice() {
    Map<Wait, List<Span>> pauses = Map.of(Wait.PAUSED_MACHINE, from(100, 140));
    assertEquals(Wait.UNKNOWN, waitOf(new Attribution(pauses, NONE, from(100, 170)), 1));
    assertEquals(Wait.DEVICE, waitOf(new Attribution(pauses, NONE, from(140, 195)), 1));
  }

  @Test
  void shouldAddUpWhatHappenedSeveralTimesAndCountOverlapsOnce() {
    List<Span> calls = List.of(Span.of(100, 120), Span.of(110, 130), Span.of(180, 200));
    assertEquals(Wait.DEVICE, waitOf(new Attribution(NO_PAUSES, NONE, calls), 1));
    List<Span> twice = List.of(Span.of(100, 140), Span.of(100, 140));
    assertEquals(Wait.QUEUE, waitOf(new Attribution(NO_PAUSES, NONE, twice), 1));
  }

  @Test
  void shouldBlameTheQueueForManyQuickSyncsOfOtherRecords() {
    List<Span> calls = LongStream.range(50, 100).mapToObj(i -> Span.of(2 * i, 2 * i + 2)).toList();
    assertEquals(Wait.QUEUE, waitOf(new Attribution(NO_PAUSES, NONE, calls), 50));
  }

  @Test
  void shouldCountEachSlowCommitOnce() {
    List<Span> commits =
        List.of(
            new Span(0, 9, 0), new Span(0, 10, 0), new Span(100, 200, 3), new Span(300, 400, 3));
    assertEquals(
        Map.of(Wait.DEVICE, 1L, Wait.QUEUE, 1L, Wait.UNKNOWN, 1L),
        new Attribution(NO_PAUSES, NONE, from(100, 200)).of(commits, 10).byWait());
  }
}
