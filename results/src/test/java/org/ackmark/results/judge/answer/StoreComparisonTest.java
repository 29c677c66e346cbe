package org.ackmark.results.judge.answer;

import static org.ackmark.results.judge.tradeoff.StoreRun.tables;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Costs;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Samples;
import org.ackmark.results.model.ThreadKind;
import org.junit.jupiter.api.Test;

class StoreComparisonTest {
  private static Point point(String protocol, String level) {
    Parameters params =
        Parameters.of(new Replication(protocol, 3, 2, 2, level, "processes").parameters());
    String variant = protocol.equals("log") ? "group" : protocol;
    return new Point(
        "store-put", variant, Guarantee.POWER_LOSS, 64, ThreadKind.VIRTUAL, 1024, params);
  }

  private static ObservationBuilder puts(String protocol, String level, int block, long rate) {
    return Samples.observation(point(protocol, level), block)
        .cost(Costs.withUsage(Cost.counted(rate, (double) rate, 0.25), null, 200_000.0));
  }

  private static StoreComparison engines(List<Observation> observations) {
    return StoreComparison.of(tables(observations));
  }

  @Test
  void shouldNotHideWhatTheClientOfEtcdTook() {
    StoreComparison engines =
        engines(
            List.of(
                puts("etcd", "SYNCED", 0, 6_000)
                    .metric(StoreComparison.CLIENT_CPU_PERCENT, 20.0)
                    .ok(),
                puts("etcd", "SYNCED", 1, 8_000)
                    .metric(StoreComparison.CLIENT_CPU_PERCENT, 24.0)
                    .ok(),
                puts("log", "SYNCED", 0, 40_000).ok()));
    assertEquals(
        List.of(
            List.of("Ackmark group", "40,000", "one block", "200 µs", "0.25"),
            List.of("etcd", "7,000", "6,000 to 8,000", "200 µs", "0.25")),
        engines.columns().cells());
    String said = String.join(" ", engines.differences());
    assertTrue(said.contains("the client used 22 %"), said);
    assertFalse(said.contains("Ratis"), said);
  }

  @Test
  void shouldNotCompareWithAWeakerPromiseOrASkippedStore() {
    Observation own = puts("log", "WRITTEN", 0, 90_000).ok();
    Observation skipped = Samples.observation(point("etcd", "WRITTEN"), 0).skipped("missing");
    assertTrue(engines(List.of(own, skipped, puts("ratis", "SYNCED", 0, 8_000).ok())).isEmpty());
    assertFalse(engines(List.of(own, puts("ratis", "WRITTEN", 0, 8_000).ok())).isEmpty());
  }
}
