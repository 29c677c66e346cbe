package org.ackmark.quorum.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Set;
import org.ackmark.quorum.log.Rules.Guard;
import org.ackmark.wal.Seeds;
import org.junit.jupiter.api.Test;

/**
 * Many schedules with a damaged replica, {@code -Dquorum.schedules=} of them, beginning with {@code
 * -Dseed=}: the others lose nothing, and without the guards they do.
 */
class DamageScheduleIT {
  private static final int SCHEDULES = Integer.getInteger("quorum.schedules", 300);
  private static final int MAX_SCHEDULES = 5_000;
  private static final long SEED = Long.getLong("seed", 20_261_231);

  @Test
  void shouldNotLetDamageSpreadOrStay() throws IOException {
    int damages = 0;
    int undetectable = 0;
    for (int i = 0; i < SCHEDULES; i++) {
      DamageSchedule.Outcome outcome = DamageSchedule.run(Seeds.nth(SEED, i), Set.of());
      assertEquals(
          "",
          outcome.loss() + outcome.violation(),
          "schedule=" + i + " seed=" + SEED + " " + outcome);
      damages += outcome.damages();
      undetectable += outcome.undetectable() ? 1 : 0;
    }
    String counts =
        "schedules=%s seed=%s damaged files=%s, with an undetectable loss=%s"
            .formatted(SCHEDULES, SEED, damages, undetectable);
    System.out.println(counts);
    assertTrue(damages > 2 * SCHEDULES && undetectable < SCHEDULES / 10, "vacuous: " + counts);
  }

  @Test
  void shouldLoseRecordsIfAMissingSnapshotCountsAsNoStore() throws IOException {
    Set<Guard> without =
        Set.of(Guard.SENDER_OF_STORE, Guard.RECEIVER_OF_STORE, Guard.LEADER_WITHOUT_SNAPSHOT);
    int tried = 0;
    while (DamageSchedule.run(Seeds.nth(SEED, tried), without).loss().isEmpty()) {
      assertTrue(++tried < MAX_SCHEDULES, "the mutant survives seed=" + SEED);
    }
  }
}
