package org.ackmark.wal.schedules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No order of threads breaks a promise of the log or the store. Each build tries the same seeds.
 *
 * <ul>
 *   <li>{@code -Dschedules.count=N} tries so many schedules
 *   <li>{@code -Dschedules.minutes=60} searches for that long, from {@code -Dseed} on
 *   <li>{@code -Dschedules.only=N} repeats the schedule that a failure names
 *   <li>{@code -Dschedules.bugs=true} must find every {@link Bug}, and says in which schedule
 * </ul>
 */
class ScheduleSearchIT {
  private static final long FIRST_SEED = Long.getLong("seed", 1);
  private static final int SCHEDULES = Integer.getInteger("schedules.count", 1500);

  /** The limit of a search for a known race, which ends as soon as it finds it. */
  private static final int MAX_SCHEDULES = 7500;

  /** Only a guard against hangs: a search that ends here before its last schedule fails. */
  private static final int MAX_SECONDS = 900;

  /** Fray itself can't end a thread that spins without a hook. */
  private static final int GRACE_SECONDS = 120;

  private static FrayRuntime fray;

  @BeforeAll
  static void makeRuntime(@TempDir Path folder) throws Exception {
    FrayRuntime.missing().ifPresent(ScheduleSearchIT::skip);
    try {
      fray = new FrayRuntime(folder);
    } catch (FrayRuntime.NotLinkable e) {
      skip("jlink can't make a runtime from this JDK: " + e.getMessage());
    }
  }

  private static void skip(String reason) {
    String message = "SKIPPED: NO ORDERS OF THREADS WERE SEARCHED: " + reason;
    System.err.println(message);
    abort(message);
  }

  private static String search(List<Path> changed, long first, long schedules, long seconds)
      throws IOException, InterruptedException {
    Process search = fray.start(changed, first, schedules, seconds);
    try {
      var _ =
          search
              .onExit()
              .orTimeout(seconds + GRACE_SECONDS, TimeUnit.SECONDS)
              .whenComplete((_, _) -> search.toHandle().destroyForcibly());
      String output = new String(search.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return output + "exit code " + search.waitFor();
    } finally {
      search.destroyForcibly();
    }
  }

  @Test
  void shouldFindNoOrderThatBreaksAPromise() throws Exception {
    Long only = Long.getLong("schedules.only");
    Long minutes = Long.getLong("schedules.minutes");
    String output =
        only != null
            ? search(List.of(), only, 1, MAX_SECONDS)
            : minutes != null
                ? search(List.of(), FIRST_SEED, Integer.MAX_VALUE, 60 * minutes)
                : search(List.of(), FIRST_SEED, SCHEDULES, MAX_SECONDS);
    System.out.println("ScheduleSearchIT: " + output);
    assertTrue(output.contains(Search.NOTHING) && output.endsWith("exit code 0"), output);
    if (only == null && minutes == null) {
      assertTrue(output.contains("schedules=" + SCHEDULES + " "), output);
    }
  }

  @Test
  void shouldRepeatAnOrderFromItsSeedAlone() throws Exception {
    String afterOthers = search(List.of(), 1, 10, MAX_SECONDS);
    String alone = search(List.of(), 10, 1, MAX_SECONDS);

    assertTrue(alone.contains("last order="), alone);
    assertEquals(
        afterOthers.replaceAll("(?s).*last order", ""), alone.replaceAll("(?s).*last order", ""));
  }

  /** One is the control of every build; of the others it checks that they still fit the code. */
  static Stream<Bug> bugs() throws IOException {
    for (Bug bug : Bug.values()) {
      bug.source();
    }
    boolean all = Boolean.getBoolean("schedules.bugs");
    return all ? Stream.of(Bug.values()) : Stream.of(Bug.LISTENER_FORGOTTEN);
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void shouldFind(Bug bug, @TempDir Path classes) throws Exception {
    bug.compile(classes);
    String output = search(List.of(fray.withHooks(classes)), 1, MAX_SCHEDULES, MAX_SECONDS);

    assertTrue(output.contains(Search.FOUND), output);
    System.out.println(
        bug
            + " "
            + output.substring(output.indexOf(Search.FOUND)).lines().findFirst().orElseThrow());
  }
}
