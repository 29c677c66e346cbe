package org.ackmark.results.judge.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.results.judge.answer.SeparateDisk.Conclusion;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.BackgroundUse;
import org.ackmark.results.model.BackgroundUse.Disks;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.model.Costs;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackgroundComparisonTest {
  private static final long MS = 1_000_000;
  private static final Point ALONE =
      new Point("commit", "sync", Guarantee.POWER_LOSS, 1, ThreadKind.PLATFORM, 1024, null);

  private final List<Observation> observations = new ArrayList<>();

  /** Adds a block for each word, which is a p99 in ms, or p99/max. */
  private void add(BackgroundPlace place, String blocks, Disks disks, String problem) {
    for (String block : blocks == null ? new String[0] : blocks.split(" ", -1)) {
      String[] ms = block.split("/", -1);
      long p99Ns = Long.parseLong(ms[0]) * MS;
      long maxNs = ms.length > 1 ? Long.parseLong(ms[1]) * MS : 2 * p99Ns;
      boolean alone = place == BackgroundPlace.ALONE;
      Point point =
          alone
              ? ALONE
              : ALONE.with(
                  Parameters.of(
                      Map.of(
                          BackgroundPlace.IO, "checkpoint", BackgroundPlace.PLACE, place.label())));
      BackgroundUse use =
          alone
              ? null
              : new BackgroundUse(
                  1,
                  0,
                  1 << 20,
                  4 << 20,
                  List.of(new BackgroundUse.Burst(MS, 2 * MS)),
                  Latency.none(),
                  disks,
                  problem);
      observations.add(
          Observation.of(point, observations.size(), 0)
              .time(Instant.EPOCH, MS)
              .cost(Costs.of(1000, MS, 1, 1, 1))
              .latency(new Latency(1L, p99Ns, maxNs, maxNs, null))
              .breakdown(new Breakdown(use, new Breakdown.Timeline(MS, List.of(1L, maxNs)), null))
              .ok());
    }
  }

  private BackgroundComparison compared(
      String alone, String beside, String second, Disks disks, String problem) {
    add(BackgroundPlace.BESIDE, beside, Disks.SAME, problem);
    add(BackgroundPlace.ALONE, alone, null, null);
    add(BackgroundPlace.SECOND_DIRECTORY, second, disks, null);
    return BackgroundComparison.in(observations, List.of()).getFirst();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "10 10 10 | 80 90 70 | 10 12 11 | SEPARATE   | PAYS",
        "10 10 10 | 80 90 70 | 10 12 11 | SAME_BELOW | PAYS",
        "10 10 10 | 80 90 70 | 10 12 11 | SAME       | ONE_DISK",
        "10 10 10 | 80 90 70 | 80 70 90 | SAME_BELOW | ONE_DISK",
        "10 10 10 | 80 90 70 | 10 12 11 | NO_DISK    | INCONCLUSIVE",
        "10 10 10 | 80 90 70 | 80 70 90 | SEPARATE   | DOES_NOT_PAY",
        "10 10 10 | 80 90 70 | 80 70 90 | UNKNOWN    | INCONCLUSIVE",
        "10 10 10 | 80 90 11 | 10 12 11 | SEPARATE   | INCONCLUSIVE",
        "10 10    | 80 90    | 10 12    | SEPARATE   | INCONCLUSIVE",
        "10 10 10 | 80 90 70 |          |            | MAY_PAY",
        "10 10 10 | 10/300 10/400 10/200 | |         | MAY_PAY",
        "10 10 10 | 11 10 11 |          |            | DOES_NOT_PAY",
        "10 90 90 | 80 90 70 |          |            | INCONCLUSIVE",
        "10 10 10 | 5 5 5 80 90 70 |    |            | MAY_PAY",
      })
  void shouldConcludeOnlyWhatEveryBlockShows(
      String alone, String beside, String second, Disks disks, Conclusion expected) {
    assertEquals(
        expected, compared(alone, beside, second, disks, null).separateDisk().conclusion());
  }

  @Test
  void shouldNotCallHarmlessWhatDidNotRunToItsEnd() {
    SeparateDisk answer =
        compared("10 10 10", "10 10 10", null, null, "it was cut; allow more").separateDisk();
    assertEquals(
        "It is not clear whether a separate disk helps: it was cut; allow more; then measure"
            + " again.",
        answer.sentence());
  }

  @ParameterizedTest
  @CsvSource({"missed, even alone", "failed, No space left", "capped, raise observation.bytes"})
  void shouldNotCallHarmlessWhatWasNotMeasuredAsPlanned(String fate, String sentence) {
    ObservationBuilder odd =
        Observation.of(ALONE, 0, 0)
            .time(Instant.EPOCH, MS)
            .metric("endedAtBytes", fate.equals("capped") ? 1 : 0);
    observations.add(
        switch (fate) {
          case "missed" -> odd.missed("too slow");
          case "failed" -> odd.failed("No space left");
          default -> odd.ok();
        });
    SeparateDisk answer = compared("10 10 10", "10 10 10", null, null, null).separateDisk();
    assertEquals(Conclusion.INCONCLUSIVE, answer.conclusion());
    assertTrue(answer.sentence().contains(sentence), answer.sentence());
  }

  @Test
  void shouldNotJudgeALogWhoseSyncsAreDropped() {
    List<BackgroundBlocks> places = compared("10 10 10", "10 10 10", null, null, null).places();
    Optional<Gap> dropped = Optional.of(new Gap("tmpfs drops syncs", "use a disk"));
    assertEquals(
        Conclusion.INCONCLUSIVE,
        SeparateDisk.of(places.get(0), places.get(1), null, dropped).conclusion());
  }

  @Test
  void shouldFitATerminalAndSayThatTheBackgroundFellBehind() {
    BackgroundComparison comparison =
        compared("10 10 10", "80 90 70", "10 12 11", Disks.SEPARATE, null);
    String text =
        BackgroundComparison.document(List.of(comparison)).render(TableStyle.plain().withWidth(80));
    assertTrue(text.contains("The second disk helps: p99 is 80.0 ms beside"), text);
    assertTrue(text.contains("reached only 25 % of 4 MiB/s"), text);
    assertTrue(text.lines().allMatch(line -> line.length() <= 80), text);
    assertTrue(JsonText.pretty(comparison).contains("\"pays\""));
  }
}
