package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ackmark.bench.engine.PlannedObservation;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LogProvider;
import org.junit.jupiter.api.Test;

class LogBuildsTest {
  private static final Journal CANDIDATE = new Journal(Guarantee.POWER_LOSS, Optional.of("2"));

  private record Journal(Guarantee guarantee, Optional<String> version) implements LogProvider {
    @Override
    public String name() {
      return "journal";
    }

    @Override
    public ForeignLog open(Path directory) {
      throw new UnsupportedOperationException();
    }
  }

  private static RunPlan against(LogProvider... base) {
    return plan("gate", List.of(), base);
  }

  private static RunPlan plan(String profile, List<String> overrides, LogProvider... base) {
    LogBuilds builds =
        new LogBuilds(
            new LogBuild("old", null, List.of(), List.of(base)),
            new LogBuild("new", null, List.of(), List.of(CANDIDATE)),
            List.of("journal"));
    return RunPlan.of(
        SessionOptions.in(Path.of("data")),
        profile,
        List.of(),
        Change.parse(overrides),
        List.of(),
        new ArmChoice(Optional.empty(), List.of(), Optional.of(builds)),
        OptionalLong.empty());
  }

  @Test
  void shouldMeasureOnlyTheUsersLogAndEachArmsOwnVersionOfIt() {
    RunPlan plan = against(new Journal(Guarantee.POWER_LOSS, Optional.of("1")));
    assertEquals(List.of("journal"), plan.profile().labels());
    assertEquals(List.of(), new PlanNotes(plan).onBuilds());
    for (PlannedObservation each : plan.schedule().observations()) {
      String version = each.arm().equals(ArmChoice.CANDIDATE) ? "2" : "1";
      assertEquals(Optional.of(version), each.log().knobs().value("version"));
    }
  }

  /** Arms take turns, so a second copy of a point would wait for a JVM that is taken. */
  @Test
  void shouldPlanAPointOnceIfAnOverrideMakesWorkloadsEqual() {
    RunPlan plan =
        plan("smoke", List.of("workloads.writers=1", "workloads.threadKind=platform"), CANDIDATE);
    assertEquals(plan.arms().size(), plan.schedule().observations().size());
  }

  @Test
  void shouldNotHideThatBothBuildsAreTheSame() {
    assertTrue(new PlanNotes(against(CANDIDATE)).onBuilds().getFirst().contains("same code"));
  }

  @Test
  void shouldNotLendTheCandidatesLogToABaseThatHasNone() {
    for (PlannedObservation each : against().schedule().observations()) {
      assertEquals(each.arm().equals(ArmChoice.CANDIDATE), each.log().missing().isEmpty());
    }
  }
}
