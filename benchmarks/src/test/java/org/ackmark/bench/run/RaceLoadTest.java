package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.ackmark.bench.load.LoadPlan;
import org.ackmark.bench.load.OpenLoops;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.answer.ThirdPartyComparison;
import org.junit.jupiter.api.Test;

class RaceLoadTest {
  private static final Path RESULTS = Path.of("/secret/race");

  private static LoadPlan load() {
    SessionOptions session =
        SessionOptions.in(Path.of("data"))
            .withOut(Optional.of(RESULTS))
            .withCommand(List.of("run", "--out", RESULTS.toString()));
    RunPlan race =
        RunPlan.of(
            session,
            "peers/peers.yaml",
            List.of(),
            Change.parse(List.of("openLoadPercent=0")),
            List.of(),
            new ArmChoice(Optional.empty(), List.of()),
            OptionalLong.of(1));
    ThirdPartyComparison.Peak peak =
        new ThirdPartyComparison.Peak(200_000, 1024, Set.of("group", "group-growing"));
    return RaceLoad.plan(race, peak, List.of(10, 50), RESULTS);
  }

  @Test
  void shouldLoadEachLogInEachBlockAtItsShareOfThePeak() {
    assertEquals(2, load().blocks());
    assertEquals(List.of(20_000L, 100_000L), load().ratesPerSecond());
    assertEquals(
        List.of("group", "group-growing"), load().subjects().stream().map(LogSpec::label).toList());
  }

  @Test
  void shouldNotCleanALogThatGrowsInTheRace() {
    LoadPlan load = load();

    assertEquals(List.of(false, true), OpenLoops.grow(load));
  }

  @Test
  void shouldNotStoreTheFolderOfTheRace() {
    assertEquals(List.of("run", "--out", "<out>"), load().session().command());
  }
}
