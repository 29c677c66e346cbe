package org.ackmark.bench.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.trace.pause.PausedCall;
import org.ackmark.bench.trace.pause.SystemCall;
import org.junit.jupiter.api.Test;

/** All calls pass the same pointer, as a loop or forked processes do. */
class PausedPathsTest {
  private static final List<Long> POINTER = List.of(0x1000L);

  private final List<String> named = new ArrayList<>();
  private PausedPaths paths;
  private long ns;

  private long tick() {
    ns += 100_000_000;
    return ns;
  }

  private void pause(int thread, String... path) {
    paths.paused(
        new PausedCall(SystemCall.UNLINK, thread, POINTER),
        new PausedPaths.Content(List.of(path), Optional.empty()));
  }

  private void call(long atNs, int thread, long result) {
    TraceEvent enter = new TraceEvent.Enter(atNs, thread, "unlink", POINTER, List.of());
    named.addAll(((TraceEvent.Enter) paths.complete(enter)).paths());
    paths.complete(new TraceEvent.Exit(atNs, thread, "unlink", result));
  }

  @Test
  void shouldGiveEachCallTheLastPauseOfItsThreadBeforeIt() {
    paths = new PausedPaths(true, () -> {}, this::tick);
    pause(1, "interrupted");
    pause(1, "a");
    pause(2, "other");
    long firstNs = tick();
    pause(1, "b");
    call(firstNs, 1, 0);
    call(tick(), 2, 0);
    call(tick(), 1, 0);
    assertEquals(List.of("a", "other", "b"), named);
    assertEquals(0, paths.unnamedCalls());
  }

  @Test
  void shouldAwaitALikeCallOfAnotherThreadInANamespace() {
    paths = new PausedPaths(false, () -> call(tick(), 101, 0), this::tick);
    pause(1, "a");
    pause(2, "b");
    call(tick(), 102, 0);
    assertEquals(List.of("a", "b"), named);
  }

  @Test
  void shouldReportAGapOnlyIfACallThatWasGivenUpStillComes() {
    paths = new PausedPaths(false, () -> {}, this::tick);
    pause(1, "late");
    pause(2, "b");
    call(tick(), 102, 0);
    assertEquals(0, paths.unnamedCalls());
    call(tick(), 101, 0);
    assertEquals(List.of("b"), named);
    assertEquals(1, paths.unnamedCalls());
  }

  @Test
  void shouldCountAnUnreadablePathOnlyIfItsCallSucceeded() {
    paths = new PausedPaths(true, () -> {}, this::tick);
    pause(1);
    call(tick(), 1, -14);
    pause(1);
    call(tick(), 1, 0);
    assertEquals(1, paths.unnamedCalls());
  }
}
