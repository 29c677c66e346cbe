package org.ackmark.results.judge.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.ackmark.results.judge.compare.JmhRounds;
import org.ackmark.results.judge.compare.Margin;
import org.ackmark.results.judge.compare.Margins;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.gate.GateResult;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.show.report.HistoryPage;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.jmh.JmhFile;
import org.ackmark.results.store.json.JsonText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** Simulates the nightly job of a JMH suite, with its rounds as in {@code ackmark-ci}. */
class PairedNightsTest {
  private static final Margins MARGINS = Margins.all(Margin.DEFAULT);
  private static final Instant START = Instant.parse("2026-01-01T03:17:00Z");
  private static final int TEAMS = 20;
  private static final int NIGHTS = 60;
  private static final double[] ONE_CPU = {1};
  private static final double[] THREE_CPUS = {1, 1.15, 1.3};

  @TempDir private Path folder;
  private PairedNights nights = new PairedNights(List.of());
  private Random random = new Random(Long.getLong("seed", 1));
  private double noise = 0.03;
  private String accepted = "aaaa";

  @Test
  void shouldNotDependOnTheCpuOfAJob() {
    int[] alone = teams(ONE_CPU);
    int[] pool = teams(THREE_CPUS);
    System.out.printf(
        "false alarms: %s on one CPU, %s on three; found in the first night: %s and %s%n",
        alone[0], pool[0], alone[1], pool[1]);
    assertTrue(pool[0] <= alone[0] && pool[0] <= TEAMS * NIGHTS / 200, pool[0] + " false alarms");
  }

  /** Returns the red nights of unchanged code, and the teams that fail in the first slow night. */
  private int[] teams(double[] cpus) {
    int[] counts = new int[2];
    for (int team = 0; team < TEAMS; team++) {
      random = new Random(team);
      nights = new PairedNights(List.of());
      accepted = "aaaa";
      Random draw = new Random(-team);
      double base = 1;
      for (int night = 0; night < NIGHTS; night++) {
        if (night == 50) {
          accepted = "bbbb";
          base = 1.25;
        }
        double cpu = cpus[draw.nextInt(cpus.length)];
        Outcome outcome = night(cpu, new double[] {base, 1, 1}, night < 40 ? 1 : 1.25, 1, 1);
        int red = outcome == Outcome.REGRESSED ? 1 : 0;
        if (night < 40 || night >= 50) {
          counts[0] += red;
        } else if (night == 40) {
          counts[1] += red;
        } else {
          assertEquals(Outcome.REGRESSED, outcome, "team " + team + ", night " + night);
        }
        assertFalse(night == 50 && red == 1, "one acceptance is enough");
      }
    }
    return counts;
  }

  @Test
  void shouldNotTurnGreenInANoisyNight() {
    assertEquals(Outcome.SAME, night(1));
    assertEquals(Outcome.REGRESSED, night(1.5));
    noise = 1;
    assertEquals(Outcome.REGRESSED, night(1.1));
    assertEquals(Outcome.INCONCLUSIVE, nights.nights().getLast().comparison().outcome());
    assertTrue(page().contains(">1 open regression in 1 benchmark<"));

    accepted = "bbbb";
    assertEquals(Outcome.INCONCLUSIVE, night(1.1));
    assertTrue(page().contains("the reference is now commit bbbb"));
  }

  @Test
  void shouldNotPassALossAtTheMarginByLookingOften() {
    long passed = IntStream.range(0, 200).filter(_ -> alone(1.1) == Outcome.SAME).count();
    assertTrue(passed <= 10, passed + " of 200");
  }

  private Outcome alone(double time) {
    nights = new PairedNights(List.of());
    return night(time);
  }

  @Test
  void shouldNotStayInconclusiveAboutALastingLoss() {
    noise = 0.01;
    List<Outcome> outcomes = IntStream.range(0, 6).mapToObj(_ -> night(1.11)).toList();
    assertEquals(Outcome.INCONCLUSIVE, outcomes.getFirst());
    assertEquals(Outcome.REGRESSED, outcomes.getLast());
  }

  @Test
  void shouldNotTradeAGainForALossWithinTheMargin() {
    noise = 0.001;
    assertEquals(Outcome.IMPROVED, night(1, new double[] {1, 1}, 0.5, 1.06));
    assertEquals(List.of(), nights.judgedLast().notes());
    assertEquals(Outcome.IMPROVED, night(1, new double[] {1, 1}, 0.5, 0.97));
    assertEquals(List.of("faster, and no benchmark is slower"), nights.judgedLast().notes());
  }

  @Test
  void shouldNotStayRedAfterAFix() {
    assertEquals(Outcome.REGRESSED, night(1.5));
    assertEquals(Outcome.SAME, night(1));
    noise = 1;
    assertEquals(Outcome.INCONCLUSIVE, night(1.1));
  }

  @Test
  void shouldFailARemovedBenchmarkButNotANewOne() {
    assertEquals(Outcome.FAILED, night(1, new double[] {1, 1}, 1));
    assertEquals(Outcome.SAME, night(1, new double[] {1}, 1, 1));
    assertTrue(nights.judgedLast().notes().getFirst().startsWith("new, and not judged: "));
  }

  @Test
  void shouldNotForgetAFailureInItsFile() throws IOException {
    night(1.5);
    Path kept = folder.resolve("nights");
    assertThrows(ResultsException.class, () -> PairedNights.read(kept));
    Files.createDirectory(kept);
    Files.writeString(
        kept.resolve("2025-12-31.json"), JsonText.pretty(List.of(nights.judgedLast())));
    nights = PairedNights.read(kept);
    noise = 1;
    assertEquals(Outcome.REGRESSED, night(1.1));

    Files.writeString(kept.resolve("2026-01-01.json"), "[{\"schemaVersion\":");
    assertThrows(ResultsException.class, () -> PairedNights.read(kept));
  }

  private String page() {
    GateResult result = GateResult.of("jmh", null, List.of(nights.judgedLast()));
    return HistoryPage.render(nights.history(result), "test");
  }

  private Outcome night(double time) {
    return night(1, new double[] {1}, time);
  }

  /** The runner's speed wanders by 1 % from one run of JMH to the next. */
  private Outcome night(double cpu, double[] base, double... candidate) {
    JmhRounds rounds = JmhRounds.of(accepted, "tonight");
    double runner = cpu;
    for (int round = 1; rounds.needMore(MARGINS); round++) {
      Map<Boolean, StoredRun> files = new HashMap<>();
      for (boolean isBase : List.of(round % 2 == 1, round % 2 == 0)) {
        runner *= Math.exp(0.01 * random.nextGaussian());
        files.put(isBase, measured(runner, isBase ? base : candidate));
      }
      rounds = rounds.plus(files.get(true), files.get(false));
    }
    nights =
        nights.plus(START.plus(Duration.ofDays(nights.nights().size())), rounds.compared(MARGINS));
    return nights.judgedLast().outcome();
  }

  private StoredRun measured(double runner, double[] times) {
    ObjectNode[] results =
        IntStream.range(0, times.length)
            .mapToObj(i ->
                JmhFile.result(
                    "m" + i,
                    "avgt",
                    "us/op",
                    runner * times[i] * Math.exp(noise * random.nextGaussian())))
            .toArray(ObjectNode[]::new);
    return StoredRun.skim(JmhFile.write(folder.resolve("round.json"), results));
  }
}
