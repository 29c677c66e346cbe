package org.ackmark.results.judge.answer;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.ackmark.results.judge.sweep.Sweep;
import org.ackmark.results.judge.tradeoff.StoreRun;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Samples;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.stats.PairedRatio;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Simulates runs, and counts how often each kind of sentence claims a difference. */
class ErrorRateTest {
  private final Random random = new Random(7);

  /**
   * Sweeps on two kinds of threads. The last log is faster by {@code factor} at the last value,
   * using callbacks.
   */
  private String sentences(int logs, int values, double factor, IntToDoubleFunction noise) {
    List<Observation> all = new ArrayList<>();
    for (String log : List.of("sync", "group").subList(2 - logs, 2)) {
      for (ThreadKind kind : List.of(ThreadKind.PLATFORM, ThreadKind.CALLBACKS)) {
        for (int i = 0; i < values; i++) {
          Point point =
              new Point("commit", log, Guarantee.POWER_LOSS, 1 << i, kind, 256, Parameters.none());
          boolean faster = log.equals("group") && kind == ThreadKind.CALLBACKS && i == values - 1;
          for (int block = 0; block < 6; block++) {
            double rate = 1e5 * Math.exp(noise.applyAsDouble(i) * random.nextGaussian());
            all.add(Samples.ok(point, block, Math.round(faster ? factor * rate : rate), 1_000));
          }
        }
      }
    }
    return String.join(
        " ", Sweep.of(Samples.run(), StoreRun.tables(all)).orElseThrow().sentences());
  }

  private double claims(int runs, int logs, int values, double factor, IntToDoubleFunction noise) {
    return IntStream.range(0, runs)
            .filter(_ -> sentences(logs, values, factor, noise).contains("times as fast"))
            .count()
        / (double) runs;
  }

  enum Sentence {
    SWEEP,
    GIVEN_RATE,
    CURVE,
    STORES,
    THIRD_PARTY_LOGS
  }

  /**
   * Returns whether a run claims a difference, if its first row is so many times as fast as the
   * rest.
   */
  private boolean claims(Sentence kind, int rows, double factor) {
    IntToDoubleFunction speed =
        row -> (row == 0 ? factor : 1) * Math.exp(0.1 * random.nextGaussian());
    return switch (kind) {
      case SWEEP -> sentences(1, rows, factor, _ -> 0.1).contains("times as fast");
      case GIVEN_RATE -> {
        LoadRun run = new LoadRun(4, List.of(5_000L));
        IntStream.range(0, rows)
            .forEach(row -> run.add("log" + row, 5_000, _ -> 2 / speed.applyAsDouble(row)));
        yield run.sentence().contains("is higher");
      }
      case CURVE -> {
        LoadRun run = new LoadRun(3, List.of());
        for (int i = 0; i < rows; i++) {
          int row = i;
          long capacity = Math.round(100_000 * speed.applyAsDouble(row) / (row == 0 ? factor : 1));
          run.add("log" + row, capacity, _ -> 2 / speed.applyAsDouble(row));
        }
        yield run.sentence().contains("best");
      }
      case STORES ->
          !StoreRace.of(StoreRun.tables(race("store-put", rows, speed)))
              .answer()
              .orElseThrow()
              .contains("not significant");
      case THIRD_PARTY_LOGS -> {
        List<Observation> all = race("commit", rows, speed);
        Document text =
            ThirdPartyComparison.of(Samples.run(), all, StoreRun.tables(all)).document();
        yield !text.render(TableStyle.plain()).contains("not significant");
      }
    };
  }

  /** The first row is Ackmark's. */
  private static List<Observation> race(String benchmark, int rows, IntToDoubleFunction speed) {
    List<Observation> all = new ArrayList<>();
    Map<String, Object> rival =
        Map.of(StoreRace.DIFFERENCES, "None.", ThirdPartyComparison.RIVAL, true);
    for (int row = 0; row < rows; row++) {
      Point point =
          new Point(
              benchmark,
              "log" + row,
              Guarantee.POWER_LOSS,
              64,
              ThreadKind.CALLBACKS,
              256,
              Parameters.none());
      for (int block = 0; block < 6; block++) {
        all.add(
            Samples.ok(point, block, Math.round(1e5 * speed.applyAsDouble(row)), 1_000)
                .withKnobs(Parameters.of(row == 0 ? Map.of() : rival)));
      }
    }
    return all;
  }

  private double share(Sentence kind, int rows, double factor, int runs) {
    return IntStream.range(0, runs).filter(_ -> claims(kind, rows, factor)).count() / (double) runs;
  }

  @ParameterizedTest
  @EnumSource
  void shouldSeldomClaimADifferenceAmongEqualRows(Sentence kind) {
    double wrong = share(kind, 5, 1, 200);
    double found = share(kind, 5, 3, 20);
    assertTrue(wrong <= 0.06 && found >= 0.9, "wrong=" + wrong + " found=" + found);
  }

  /** In 1,000 runs, a true rate of 5 % shows as at most 6.5 % in 98 of 100 cases. */
  @Tag("deep")
  @ParameterizedTest
  @EnumSource
  void shouldKeepTheErrorRateOfEverySentenceAmongTwoToEightRows(Sentence kind) {
    for (int rows : new int[] {2, 3, 4, 6, 8}) {
      double wrong = share(kind, rows, 1, 1_000);
      String all = "%s, %s rows: wrong=%s".formatted(kind, rows, wrong);
      System.out.println(all);
      assertTrue(wrong <= 0.065, all);
    }
  }

  @Tag("deep")
  @ParameterizedTest
  @CsvSource({"1, 2", "1, 3", "1, 5", "1, 8", "2, 2", "2, 8"})
  void shouldKeepItsErrorRateAndFindAFactorOfOneAndAHalf(int logs, int values) {
    double wrong = claims(1_000, logs, values, 1, _ -> 0.1);
    double uneven = claims(300, logs, values, 1, value -> value == 1 ? 0.3 : 0.05);
    double found = claims(300, logs, values, 1.5, _ -> 0.1);
    String all =
        "%s logs, %s values: wrong=%s uneven=%s found=%s"
            .formatted(logs, values, wrong, uneven, found);
    System.out.println(all);
    assertTrue(wrong <= 0.055 && uneven <= 0.1 && found >= 0.9, all);
  }

  @Test
  void shouldNotGiveNoiseAFurtherChanceWithEachExtraRound() {
    assertTrue(shareToldApart(true) <= 0.07);
    assertTrue(shareToldApart(false) > 0.1, "the usual interval should fail this test");
  }

  /** Adds up to twelve rounds to eight blocks of equal rows, until they seem to differ. */
  private double shareToldApart(boolean corrected) {
    int runs = 1_000;
    int apart = 0;
    for (int run = 0; run < runs; run++) {
      Map<Integer, Double> one = new HashMap<>();
      Map<Integer, Double> other = new HashMap<>();
      boolean seen = false;
      for (int block = 1; block <= 20 && !seen; block++) {
        one.put(block, Math.exp(0.3 * random.nextGaussian()));
        other.put(block, Math.exp(0.3 * random.nextGaussian()));
        seen =
            block >= 8
                && (block > 8 && corrected
                        ? PairedRatio.afterExtraRounds(one, other)
                        : PairedRatio.of(one, other))
                    .orElseThrow()
                    .toldApart();
      }
      apart += seen ? 1 : 0;
    }
    return apart / (double) runs;
  }
}
