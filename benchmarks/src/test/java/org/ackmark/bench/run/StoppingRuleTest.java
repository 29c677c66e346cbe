package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.results.model.GateQuestion;
import org.ackmark.results.model.Point;
import org.ackmark.results.store.StoredRun;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** A comparison that stops too early, or wastes time. */
class StoppingRuleTest {
  private final StoredRun recorded =
      // 48 blocks, in which the arm slow10 lost 14.7 % and slow20 26.9 %
      StoredRun.read(Path.of("src/test/resources/released/runs/builds"));
  private final Point group = recorded.observations().getFirst().point();

  @Test
  void shouldStopOnlyWhenTheMarginOfTheRunIsDecided() {
    assertEquals(Set.of(), decided(0, 500));
    assertEquals(Set.of(), decided(3, 500));
    assertEquals(Set.of(group), decided(4, 500));
    assertEquals(Set.of(), decided(4, 10));
  }

  @Test
  void shouldNotBeginABlockThatWouldEndTooLate() {
    AtomicLong nowNs = new AtomicLong();
    StoppingRule rule = new StoppingRule(100, nowNs::get);
    nowNs.set(40);
    rule.measured(group, true);
    assertTrue(rule.hasTimeFor(Set.of(group)));
    nowNs.set(80);
    rule.measured(group, true);
    assertFalse(rule.hasTimeFor(Set.of(group)));
  }

  @Test
  void shouldNotStartJvmsWhoseBlocksWouldNotAllFit() {
    AtomicLong nowNs = new AtomicLong();
    StoppingRule rule = new StoppingRule(100, nowNs::get);

    nowNs.set(40);
    rule.measured(group, true);
    nowNs.set(60);
    rule.measured(group, false);

    assertFalse(rule.hasTimeFor(Set.of(group)));
  }

  private Set<Point> decided(int blocks, double marginPercent) {
    ObjectNode profile = (ObjectNode) recorded.run().profile().deepCopy();
    new GateQuestion(marginPercent, 1, 1).putInto(profile);
    return StoppingRule.decided(
        new StoredRun(
            recorded.path(),
            recorded.run().withProfile(profile),
            recorded.environment(),
            recorded.observations().stream().filter(each -> each.block() < blocks).toList(),
            false));
  }
}
