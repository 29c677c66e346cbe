package org.ackmark.quorum.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.check.History;
import org.ackmark.quorum.check.Operation;
import org.ackmark.quorum.check.Outcome;
import org.ackmark.quorum.sim.FaultKind;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Registers under seeded faults. {@code -Dquorum.schedules=10000} runs more schedules, {@code
 * -Dseed=} sets the first.
 */
class ScheduleIT {
  private static final int SCHEDULES = Integer.getInteger("quorum.schedules", 120);
  private static final int FEW = 60;

  private static LongStream seeds(int count) {
    long first = Long.getLong("seed", 1);
    return LongStream.range(first, first + count);
  }

  private static long violations(Setup setup) {
    return seeds(FEW).filter(seed -> Schedule.run(setup, seed).violates()).count();
  }

  private static void assertViolated(String what, Setup setup) {
    OptionalLong first =
        seeds(SCHEDULES).filter(seed -> Schedule.run(setup, seed).violates()).findFirst();
    System.out.println(what + ": first violation by seed=" + first.orElse(-1));
    assertTrue(first.isPresent(), what);
  }

  /** What the schedules of one setup had in them. */
  private static final class Tally {
    private final Map<FaultKind, Integer> schedulesWith = new EnumMap<>(FaultKind.class);
    private final Map<Outcome, Long> outcomes = new EnumMap<>(Outcome.class);
    private long failedWrites;
    private int schedules;
    private int minOverlappingPercent = 100;
    private int minOperations = Integer.MAX_VALUE;

    void add(Schedule.Result result) {
      schedules++;
      Schedule.fired(result.faults()).forEach(kind -> schedulesWith.merge(kind, 1, Integer::sum));
      for (Outcome outcome : Outcome.values()) {
        outcomes.merge(outcome, result.count(outcome), Long::sum);
      }
      failedWrites +=
          result
              .history()
              .operations()
              .filter(o -> o.isWrite() && o.outcome() == Outcome.FAIL)
              .count();
      minOverlappingPercent = Math.min(minOverlappingPercent, result.overlappingPercent());
      minOperations = Math.min(minOperations, result.history().size());
    }

    @Override
    public String toString() {
      return "schedules=%s with=%s outcomes=%s failedWrites=%s overlapping>=%s%% operations>=%s"
          .formatted(
              schedules,
              schedulesWith,
              outcomes,
              failedWrites,
              minOverlappingPercent,
              minOperations);
    }
  }

  /** ABD is linearizable whatever happens to messages, processes, power and clocks. */
  @Test
  void shouldNeverBreakLinearizabilityByAbdWithSyncedReplicas() {
    Tally tally = new Tally();
    seeds(SCHEDULES)
        .forEach(seed -> {
          Schedule.Result result = Schedule.run(Setup.abd(), seed);
          assertFalse(result.violates(), () -> "seed=" + seed + " " + result.verdict());
          tally.add(result);
        });
    System.out.println("ABD: " + tally);
    if (SCHEDULES > 1) {
      assertDidWork(tally);
    }
  }

  /** With W = 1 a lost directory can't be filled, so only then may a replica stay out. */
  @ParameterizedTest
  @EnumSource(Level.class)
  void shouldNeitherBreakLinearizabilityNorStayShortOfAReplicaAfterLosses(Level level) {
    int schedules = Math.ceilDiv(SCHEDULES, 2);
    Setup setup = Setup.losing(level);
    Map<Losses.Kind, Integer> schedulesWith = new EnumMap<>(Losses.Kind.class);
    long succeeded = 0;
    for (long seed : seeds(schedules).toArray()) {
      Schedule.Result result = Schedule.run(setup, seed);
      assertFalse(result.violates(), () -> "seed=" + seed + " " + result.verdict());
      if (setup.options().apply(seed).quorum().w() > 1) {
        assertEquals(Map.of(), result.problems(), "seed=" + seed);
      }
      result.losses().forEach(kind -> schedulesWith.merge(kind, 1, Integer::sum));
      succeeded += result.count(Outcome.OK);
    }
    String did = "schedules=%s with=%s succeeded=%s".formatted(schedules, schedulesWith, succeeded);
    System.out.println("ABD at " + level + ": " + did);
    if (schedules > 1) {
      for (Losses.Kind kind : Losses.Kind.values()) {
        assertTrue(schedulesWith.getOrDefault(kind, 0) * 4 >= schedules, did);
      }
      assertTrue(succeeded * 3 >= (long) schedules * Schedule.OPERATIONS, did);
    }
  }

  private static void assertDidWork(Tally tally) {
    assertTrue(tally.minOperations >= Schedule.OPERATIONS, tally::toString);
    assertTrue(tally.minOverlappingPercent >= 30, tally::toString);
    for (FaultKind kind : FaultKind.values()) {
      int with = tally.schedulesWith.getOrDefault(kind, 0);
      assertTrue(with * 10 >= tally.schedules, () -> kind + " fired too seldom: " + tally);
    }
    long succeeded = tally.outcomes.get(Outcome.OK);
    assertTrue(succeeded * 2 >= (long) tally.schedules * Schedule.OPERATIONS, tally::toString);
    assertTrue(tally.outcomes.get(Outcome.INFO) > tally.schedules, tally::toString);
    assertTrue(tally.failedWrites > tally.schedules, tally::toString);
  }

  /** Q21: the same seed gives the same history, to the nanosecond: a failure can be run again. */
  @Test
  void shouldGiveTheSameHistoryForTheSameSeed() {
    seeds(20)
        .forEach(seed -> {
          List<Operation> once = operations(seed);
          assertEquals(once, operations(seed), "seed=" + seed);
          assertNotEquals(once, operations(seed + 6), "seed=" + seed); // of the same options
        });
  }

  private static List<Operation> operations(long seed) {
    History history = Schedule.run(Setup.abd(), seed).history();
    return history.operations().toList();
  }

  /** X1: replicas that acknowledge what they have not synced forget it when power is lost. */
  @Test
  void shouldBreakLinearizabilityWhenReplicasForgetWhatTheyAcknowledged() {
    RegisterOptions written =
        RegisterOptions.abd(Cities.THREE, new Quorum(3, 2, 2, Level.WRITTEN))
            .withTimeout(Setup.TIMEOUT);
    Setup forgetful = Setup.of(written).acknowledgingAt(Variant.BUFFERED, Level.WRITTEN);
    assertViolated("amnesia", forgetful);
    assertEquals(0, violations(forgetful.without(FaultKind.POWER_CRASH)));
  }

  /** When R + W does not exceed N, reads miss acknowledged writes. */
  @Test
  void shouldBreakLinearizabilityWhenQuorumsDoNotMeet() {
    assertViolated("R=1 W=2", Setup.of(Setup.three(1, 2)));
    assertViolated("R=2 W=1", Setup.of(Setup.three(2, 1)));
  }

  /** A sloppy quorum acknowledges writes that a quorum of replicas has never seen. */
  @Test
  void shouldBreakLinearizabilityByASloppyQuorum() {
    RegisterOptions sloppy =
        Setup.three().withHandoff(Handoff.sloppy(Duration.ofMillis(3), Setup.THEBES));
    assertViolated("sloppy quorum", Setup.of(sloppy));
  }

  /** Last writer wins is linearizable only while clocks agree, although its reads write back. */
  @Test
  void shouldBreakLinearizabilityByLastWriterWinsOnlyWhenClocksDiffer() {
    RegisterOptions options = Setup.three();
    Setup lww =
        Setup.of(
            RegisterOptions.lww(options.replicas(), options.quorum(), ReadRepair.WRITE_BACK)
                .withTimeout(Setup.TIMEOUT));
    assertViolated("last writer wins", lww);
    assertEquals(0, violations(lww.without(FaultKind.CLOCK_JUMP)));
  }
}
