package org.ackmark.bench.crash.killed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.FailureGroups;
import org.ackmark.bench.crash.lab.Failures;
import org.ackmark.bench.crash.lab.SmallLog;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.process.ClassPath;
import org.ackmark.bench.process.OwnLogSource;
import org.ackmark.bench.process.Plugin;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code -Dcrash.kills=1000} kills each log more often than the build does. */
@Timeout(3600)
class KillLabIT {
  private static final long KILLS = Long.getLong("crash.kills", 4);
  private static final long MAX_TO_CATCH = 300;

  @TempDir private Path folder;

  private KillLab lab() {
    long seed = Long.getLong("seed", 20_261_123);
    System.out.println("KillLabIT seed=" + seed);
    Path failed = folder.resolve("failed");
    SplittableRandom random = new SplittableRandom(seed);
    return new KillLab(folder.resolve("logs"), "any", random, StateBudget.ofStates(1), failed);
  }

  private List<KillResults> kill(List<TestedLog> subjects, Failures failures, LongPredicate enough)
      throws Exception {
    List<KillResults> kills =
        subjects.stream()
            .map(it -> new KillResults(it, new CrashTally(), new FailureGroups(Set.of())))
            .toList();
    lab().killAll(kills, failures, enough);
    return kills;
  }

  private static TestedLog small(Variant variant) {
    return SmallLog.of(TestedLog.of(WalOptions.of(variant)));
  }

  @Test
  void shouldFindAllThatWasAcknowledgedByLogsThatAreKilled() throws Exception {
    List<TestedLog> subjects =
        List.of(
            small(Variant.GROUP),
            small(Variant.BUFFERED),
            small(Variant.MMAP_ASYNC),
            TestedLog.foreign("plain-file"));
    Failures failures = new Failures(folder.resolve("failed"));
    List<KillResults> kills = kill(subjects, failures, count -> count >= KILLS);

    for (KillResults each : kills) {
      CrashOutcome outcome = each.tally().outcome(true);
      assertTrue(each.count() >= KILLS, each.subject()::label);
      assertTrue(outcome.lostNothing(), () -> each.subject().label() + " " + outcome);
      assertEquals(0, outcome.damaged(), () -> each.subject().label() + " " + outcome);
    }
    assertEquals(List.of(), failures.kept());
    assertFalse(Files.exists(folder.resolve("logs")), "its files are deleted");
  }

  /**
   * The negative control for the test above. Some incarnations end before the first record, so it
   * may take some dozens of kills.
   */
  @Test
  void shouldCatchALogThatAcknowledgesWhatItHasNotWritten() throws Exception {
    Failures failures = new Failures(folder.resolve("failed"));
    List<KillResults> kills =
        kill(
            List.of(TestedLog.foreign(HastyProvider.NAME)),
            failures,
            count -> count >= MAX_TO_CATCH || hasAny(failures));
    System.out.println("KillLabIT caught it after kills=" + kills.getFirst().count());

    assertFalse(kills.getFirst().tally().outcome(true).lostNothing());
    assertFalse(failures.kept().isEmpty());
  }

  private static boolean hasAny(Failures failures) {
    try {
      return !failures.kept().isEmpty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void shouldReportWhyALogWasNeverOpened() throws Exception {
    List<KillResults> kills =
        kill(
            List.of(TestedLog.foreign("broken")),
            new Failures(folder.resolve("failed")),
            count -> true);
    String refusal = kills.getFirst().obstacle().orElseThrow().reason();
    assertTrue(refusal.contains("this log never opens"), refusal);
  }

  @Test
  void shouldLeaveNothingWhenItIsInterrupted() {
    KillLab lab = lab();
    Thread caller = Thread.currentThread();
    Set<ProcessHandle> before = children(); // of other tests
    assertThrows(
        InterruptedException.class,
        () ->
            lab.killAll(
                List.of(
                    new KillResults(
                        small(Variant.BUFFERED), new CrashTally(), new FailureGroups(Set.of()))),
                new Failures(folder.resolve("failed")),
                count -> {
                  caller.interrupt();
                  return false;
                }));

    assertFalse(Files.exists(folder.resolve("logs")), "its files are deleted");
    assertTrue(before.containsAll(children()), "its processes are ended");
  }

  private static Set<ProcessHandle> children() {
    return ProcessHandle.current()
        .children()
        .filter(ProcessHandle::isAlive)
        .collect(Collectors.toSet());
  }

  @Test
  void shouldFindARecordThatOnlyTheNextAppendWrites() throws Exception {
    Path classes =
        OwnLogSource.template()
            .with("private final Path path;", "private final Path path; private byte[] held = {};")
            .with(
                "attempt(() -> file.write(entry.array()));",
                "attempt(() -> file.write(held)); held = entry.array();")
            .compile(folder.resolve("classes"));
    ClassPath.add(List.of(new Plugin(List.of(classes), List.of())));
    try {
      KillResults kills =
          new KillResults(
              TestedLog.foreign("my-log"), new CrashTally(), new FailureGroups(Set.of()));
      Failures failures = new Failures(folder.resolve("failed"));
      lab()
          .killAll(
              List.of(kills),
              failures,
              count ->
                  count >= 60
                      || (kills.tally().tried() > 0 && !kills.tally().outcome(true).lostNothing()));
      assertTrue(failures.kept().getFirst().group().name().startsWith("kill:lost-commits"));
    } finally {
      ClassPath.add(List.of());
    }
  }
}
