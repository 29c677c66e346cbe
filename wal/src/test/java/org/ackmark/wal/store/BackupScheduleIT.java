package org.ackmark.wal.store;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Optional;
import org.ackmark.wal.Seeds;
import org.junit.jupiter.api.Test;

/**
 * Searches for a backup that does not restore to what it reported, is refused although it is a
 * prefix of its source, is continued although it is not, or loses records that the manual says it
 * keeps. {@code -Dbackup.schedules} sets the number of schedules.
 */
class BackupScheduleIT {
  private final long seed = Seeds.of(BackupScheduleIT.class);

  private void search(int schedules, Map<String, Object> wrongAnswers) throws Exception {
    for (int i = 0; i < schedules; i++) {
      try {
        new BackupSchedule(Seeds.nth(seed, i), wrongAnswers).run();
      } catch (AssertionError e) {
        throw new AssertionError("schedule=" + i + ": " + e.getMessage(), e);
      }
    }
  }

  private void assertFound(String text, Map<String, Object> wrongAnswers) {
    String message =
        assertThrows(AssertionError.class, () -> search(2000, wrongAnswers)).getMessage();
    assertTrue(message.contains(text), message);
  }

  @Test
  void shouldRestoreEveryBackupAndContinueOnlyAPrefix() throws Exception {
    search(Integer.getInteger("backup.schedules", 100), Map.of());
  }

  @Test
  void shouldNotRefuseASourceThatOnlyMovedForward() {
    for (int i = 0; i < Integer.getInteger("backup.schedules", 100); i++) {
      assertDoesNotThrow(
          new BackupSchedule(Seeds.nth(seed, i), Map.of())::runForward, "schedule=" + i);
    }
  }

  @Test
  void shouldNotRefuseASnapshotThatReplacesWhatAFailedUpdateAdded() throws Exception {
    for (int rare : new int[] {10_171, 60_749}) {
      new BackupSchedule(Seeds.nth(20_261_123, rare), Map.of()).run();
    }
  }

  @Test
  void shouldNotJoinTheSnapshotOfAFailedUpdateToReplicasThatWentBack() throws Exception {
    for (int rare : new int[] {10_556, 11_778}) {
      new BackupSchedule(Seeds.nth(4004, rare), Map.of()).run();
    }
  }

  @Test
  void shouldNoticeALogThatHidesItsSnapshot() {
    assertThrows(AssertionError.class, () -> search(2000, Map.of("directory", Optional.empty())));
  }

  @Test
  void shouldNoticeALogThatHidesATruncation() {
    assertFound("another history was continued", Map.of("originOf", 1L));
  }
}
