package org.ackmark.bench.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Plays the events of a kernel that shows no paths. Threads 1 and 2 share their descriptors. */
class OpenedPathsTest {
  private final Map<Long, String> proc = new HashMap<>();
  private final List<TraceEvent> batch = new ArrayList<>();
  private final List<String> synced = new ArrayList<>();
  private long ns;
  private long lookUpNs; // how far the program gets while /proc is read

  private final OpenedPaths paths =
      new OpenedPaths(
          (_, descriptor) -> Optional.ofNullable(proc.get(descriptor)).map(Path::of),
          () -> ns + lookUpNs);
  private final CallResolver resolver =
      new CallResolver(
          new NameTree(100, _ -> true),
          Architecture.X86_64,
          (call, _) -> synced.add(call.kind() + " " + call.path()));

  OpenedPathsTest() {
    resolver.follow(1, new Task(null));
    batch.add(new TraceEvent.Fork(++ns, 1, 2, Task.CLONE_FILES | Task.CLONE_THREAD));
    batch.add(new TraceEvent.Fork(++ns, 1, 3, 0));
  }

  private void call(int thread, String name, long result, Long... arguments) {
    batch.add(new TraceEvent.Enter(++ns, thread, name, List.of(arguments), List.of()));
    batch.add(new TraceEvent.Exit(++ns, thread, name, result));
  }

  private void openAndSync(int thread, long descriptor) {
    call(thread, "openat", descriptor, -100L, 0L, 1L);
    call(thread, "fsync", 0, descriptor);
  }

  private void poll() {
    paths.next(List.copyOf(batch)).forEach(resolver::accept);
    batch.clear();
  }

  private void assertSeen(String... calls) {
    poll();
    paths.rest().forEach(resolver::accept);
    assertEquals(List.of(calls), synced);
  }

  @Test
  void shouldNameEvenTheFirstCallsOnAFileThatStaysOpen() {
    openAndSync(1, 5);
    proc.put(5L, "/d/log");
    poll();
    call(1, "close", 0, 5L);
    assertSeen("SYNC /d/log");
  }

  @Test
  void shouldNotGiveAClosedFileTheNameOfTheNextOne() {
    openAndSync(1, 5);
    call(1, "close", 0, 5L);
    openAndSync(1, 5);
    proc.put(5L, "/d/second");
    poll();
    assertSeen("SYNC ", "SYNC /d/second");
  }

  @Test
  void shouldNotTrustAnAnswerIfAnotherThreadClosedTheFileMeanwhile() {
    openAndSync(1, 5);
    proc.put(5L, "/d/second");
    lookUpNs = 1;
    poll();
    call(2, "close", 0, 5L);
    assertSeen("SYNC ");
  }

  @Test
  void shouldNotMindThatAnotherProcessClosedTheSameNumber() {
    openAndSync(1, 5);
    proc.put(5L, "/d/log");
    lookUpNs = 1;
    poll();
    call(3, "close", 0, 5L);
    assertSeen("SYNC /d/log");
  }

  @Test
  void shouldFollowAShellsRedirection() {
    call(1, "openat", 5, -100L, 0L, 1L);
    call(1, "dup2", 1, 5L, 1L);
    call(1, "close", 0, 5L);
    call(1, "fsync", 0, 1L);
    proc.put(1L, "/d/out");
    poll();
    assertSeen("SYNC /d/out");
  }

  @Test
  void shouldCountARenameWhoseNamesItCannotSee() {
    call(1, "rename", 0, 0L, 0L);
    call(1, "rename", -2, 0L, 0L);
    assertSeen("RENAME ");
  }
}
