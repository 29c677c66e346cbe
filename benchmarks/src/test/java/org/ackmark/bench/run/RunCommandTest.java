package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.Spread;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;

class RunCommandTest {
  @Test
  void shouldCountPowerCutsAndStayNearThreeMinutes() {
    RunPlan quick = plan("quick", ArmChoice.ONE);
    assertEquals(
        List.of("async", "buffered", "group", "group-direct", "mmap", "mmap-group", "sync"),
        quick.powerCutVariants().stream().map(LogSpec::label).sorted().toList());
    long withoutNs = plan("quick", ArmChoice.ONE, "powerCuts=0s").estimate().timeNs();
    assertTrue(quick.estimate().timeNs() >= withoutNs + 7 * 2e9, quick::summary);
    assertTrue(quick.estimate().timeNs() <= 190e9, quick::summary);
  }

  @Test
  void shouldNotSlowDownSmokeGateReplicasOrComparisons() {
    ArmChoice slowed = new ArmChoice(Optional.empty(), List.of("slow:syncDelay=40us"));
    for (RunPlan plan :
        List.of(
            plan("smoke", ArmChoice.ONE),
            plan("gate", ArmChoice.ONE),
            plan("quick", ArmChoice.ONE, "workloads.quorum=3/2/2"),
            plan("quick", slowed))) {
      assertEquals(List.of(), plan.powerCutVariants(), plan.profile().name());
    }
  }

  @Test
  void shouldNotSucceedIfAVariantBreaksItsGuarantee() {
    RunPlan quick = plan("quick", ArmChoice.ONE);
    assertEquals(ExitCode.DATA_LOST, RunOutcome.code(quick, groupLost(1), RunStatus.COMPLETE));
    assertEquals(ExitCode.OK, RunOutcome.code(quick, groupLost(0), RunStatus.COMPLETE));
    assertEquals(ExitCode.FAILED, RunOutcome.code(quick, groupLost(0), RunStatus.FAILED));
  }

  private static Losses groupLost(long records) {
    Spread lost = new Spread(0, 0, records);
    CrashOutcome outcome =
        new CrashOutcome(
            4,
            90,
            90,
            lost,
            records,
            lost,
            lost,
            null,
            null,
            0,
            0,
            0,
            0,
            0L,
            0L,
            lost,
            null,
            CrashOutcome.METHOD_VERSION,
            null);
    TestedLog group = TestedLog.of(WalOptions.of(Variant.GROUP));
    List<CrashRow> rows = List.of(CrashRow.of(group.log(), CrashClass.SIMULATED, "any", outcome));
    Instant now = Instant.EPOCH;
    Run run =
        Run.started(
            "any", 1, "0", "any", JsonNodeFactory.instance.objectNode(), 1, List.of(), null, now);
    return new Losses(
        List.of(
            CrashResult.of(
                run, "Linux", now, Parameters.none(), rows, List.of(), List.of(), List.of())));
  }

  private static RunPlan plan(String profile, ArmChoice arms, String... overrides) {
    return RunPlan.of(
        SessionOptions.in(Path.of("data")),
        profile,
        List.of(),
        Change.parse(List.of(overrides)),
        List.of(),
        arms,
        OptionalLong.of(1));
  }
}
