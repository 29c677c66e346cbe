package org.ackmark.results.judge.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.PooledTails;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Samples;
import org.ackmark.results.model.Zoning;
import org.ackmark.results.show.report.RunSections;
import org.ackmark.results.show.table.ResultTable;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;

class ZoneFailureTest {
  private final List<Observation> observations = new ArrayList<>();

  /** Adds a block for each median; a null round trip stands for real hosts. */
  private void add(int w, String leader, String down, Long roundTripNs, int... mediansUs) {
    Map<String, Object> settings =
        new Replication("log", 3, 4 - w, w, "SYNCED", "processes").parameters();
    settings.putAll(
        new Zoning(roundTripNs != null, leader, null, down, "", roundTripNs, null, "a", 1)
            .parameters());
    Point point = Samples.point("group", Guarantee.POWER_LOSS, 16).with(Parameters.of(settings));
    for (int block = 0; block < mediansUs.length; block++) {
      observations.add(
          Samples.ok(point, block, 16_000_000 / mediansUs[block], 1_000L * mediansUs[block]));
    }
  }

  private String answer() {
    return RunSections.of(Samples.run(), observations, LossEvidence.NONE, PooledTails.NONE)
        .document(false)
        .render(TableStyle.plain())
        .replaceAll("\\s+", " ");
  }

  private void assertSays(String words) {
    assertTrue(answer().contains(words), answer());
  }

  @Test
  void noiseDoesNotMoveTheLeader() {
    add(2, "far", null, 2_000_000L, 1_900, 2_300);
    add(2, "near", null, 1_000_000L, 2_000, 2_600);
    assertSays("consider group on 2 of 3 replicas (leader in near");
    assertSays("too few measurements");
  }

  @Test
  void oneBlockDoesNotMakeALargeDifferenceNoise() {
    add(2, "far", null, 80_000_000L, 80_000);
    add(2, "near", null, 20_000_000L, 20_000);
    assertSays("0.25× across zones with the leader in far");
    assertSays("too few measurements");
  }

  @Test
  void shortRoundTripDoesNotHideANarrowLink() {
    add(2, "far", null, 2_000_000L, 2_200, 2_300);
    add(2, "near", null, 1_000_000L, 9_000, 9_100);
    assertSays("consider group on 2 of 3 replicas (leader in far");
  }

  @Test
  void realHostsNameTheWorstOutageAndWhatIsLeftOut() {
    add(2, "a", null, null, 1_000);
    add(2, "a", "b", null, 5_000);
    add(2, "a", "c", null, 1_100);
    assertSays("0.20× with zone b down");
    assertSays(Zoning.ONE_PLACE);
    assertFalse(answer().contains("emulated") || answer().contains("be in one zone"), answer());
  }

  @Test
  void quorumsThatDoNotOutliveAZoneAreCalledSo() {
    add(1, "a", null, 0L, 300);
    add(3, "a", null, 2_000_000L, 2_300);
    assertSays("can be in one zone, because W is 1");
    assertSays("writes stop if that zone is a: that leaves 2 of 3 replicas, and W is 3");
  }

  @Test
  void tableKeepsTheLayoutsApart() {
    add(2, "central", null, 1_000_000L, 1_300);
    add(2, "east", null, 1_000_000L, 1_300);
    add(2, "central", "europe", 2_000_000L, 2_300);
    String table = ResultTable.of(observations).render(TableStyle.plain());
    assertEquals(2, table.lines().filter(line -> line.contains(" central ")).count(), table);
    assertTrue(table.contains("europe") && table.contains("emulated"), table);
  }

  @Test
  void fastOutageIsNotRecommended() {
    add(2, "a", null, 1_000_000L, 5_000, 5_000);
    add(2, "a", "c", 1_000_000L, 1_300, 1_300);
    assertSays("consider group on 2 of 3 replicas (leader in a synced)");
  }
}
