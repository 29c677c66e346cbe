package org.ackmark.quorum.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.ackmark.quorum.log.ServiceSchedule.Outcome;
import org.ackmark.quorum.log.ServiceSchedule.Sabotage;
import org.ackmark.wal.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Many schedules, {@code -Dquorum.schedules=} of them, beginning with {@code -Dseed=}: backups
 * restore and can be continued, and enough sound replicas serve.
 */
class ServiceScheduleIT {
  private static final int SCHEDULES = Integer.getInteger("quorum.schedules", 200);
  private static final long SEED = Long.getLong("seed", 20_261_230);

  @Test
  void shouldRestoreEveryBackupAndServeWithEnoughSoundReplicas() {
    int continued = 0;
    int slow = 0;
    int tight = 0;
    for (int i = 0; i < SCHEDULES; i++) {
      Outcome outcome = run(i, Sabotage.NONE);
      assertEquals("", violations(outcome), "schedule=" + i + " seed=" + SEED + " " + outcome);
      continued += outcome.continuedBackups();
      slow += Long.signum(outcome.slowReads());
      tight += Long.signum(outcome.refusedWrites());
    }
    String counts =
        "schedules=%s seed=%s continued backups=%s, with a slow check=%s, without room=%s"
            .formatted(SCHEDULES, SEED, continued, slow, tight);
    System.out.println(counts);
    assertTrue(continued > SCHEDULES / 4 && Math.min(slow, tight) > SCHEDULES / 20, counts);
  }

  private static String violations(Outcome outcome) {
    return outcome.badBackup() + outcome.violation();
  }

  private static Outcome run(int number, Sabotage sabotage) {
    return ServiceSchedule.run(Seeds.nth(SEED, number), sabotage);
  }

  @ParameterizedTest
  @CsvSource({"CORE_TOO_SMALL, does not serve", "BACKUP_WITHOUT_SNAPSHOT, does not restore"})
  void shouldNoticeASabotage(Sabotage sabotage, String finding) {
    assertTrue(
        IntStream.range(0, 100).anyMatch(i -> violations(run(i, sabotage)).contains(finding)));
  }

  @Test
  void shouldGiveTheSameRunForTheSameSeed() {
    for (int i = 0; i < 5; i++) {
      assertEquals(run(i, Sabotage.NONE), run(i, Sabotage.NONE));
    }
  }
}
