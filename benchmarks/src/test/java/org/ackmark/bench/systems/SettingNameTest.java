package org.ackmark.bench.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.ackmark.bench.input.UsageException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingNameTest {
  private static final Systems SYSTEMS = Systems.embedded();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          postgresql | wal_sync_method=fdatasync | synchronous_commit = on
          postgresql | fsync | fsync = off
          postgresql | FSYNC = On | synchronous_commit = on
          sqlite | synchronous=1 | journal_mode = WAL, synchronous = NORMAL
          sqlite | synchronous=NORMAL | journal_mode = WAL, synchronous = NORMAL
          sqlite | journal_mode=delete,synchronous=1 | journal_mode = DELETE, synchronous = NORMAL
          sqlite | journal_mode=persist | journal_mode = TRUNCATE or PERSIST, synchronous = FULL
          mysql | innodb_flush_log_at_trx_commit=2 | innodb_flush_log_at_trx_commit = 2, sync_binlog = 1
          mysql | sync_binlog=100 | innodb_flush_log_at_trx_commit = 1, sync_binlog = N (N > 1)
          mysql | sync_binlog=2 | innodb_flush_log_at_trx_commit = 1, sync_binlog = N (N > 1)
          rocksdb | DBOptions.use_fsync=true | WriteOptions.sync = true, DBOptions.use_fsync = true
          """)
  void shouldFindTheSettingThatPeopleMean(String system, String typed, String title) {
    assertEquals(title, one(system, typed).title());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          redis | appendfsync=alway | known values are everysec, always, no; did you mean 'always'?
          mysql | sync_binlog=2.5 | has no known value
          redis | apendfsync=always | no setting 'apendfsync'; did you mean 'appendfsync'?
          redis | appendfsync | add a value: appendfsync=everysec, appendfsync=always
          redis | appendonly=no,appendfsync=always | unknown combination of Redis settings
          postgresql | wal_sync_method=fdatasink | did you mean 'fdatasync'?
          postgresql | commit_delay=5 | 'commit_delay' of PostgreSQL can't be checked
          """)
  void shouldNameTheCauseOfARefusal(String system, String typed, String cause) {
    UsageException e = assertThrows(UsageException.class, () -> one(system, typed));
    assertTrue(e.getMessage().contains(cause), e.getMessage());
  }

  /** People paste the setting that a check has offered. */
  @Test
  void shouldFindEverySettingByItsTitle() {
    for (StorageSystem system : SYSTEMS.all()) {
      for (DurabilitySetting setting : system.settings()) {
        assertTrue(SettingName.parse(setting.title()).matches(setting), setting.title());
      }
    }
  }

  private static DurabilitySetting one(String system, String typed) {
    return SettingName.parse(typed).one(SYSTEMS.named(system).orElseThrow());
  }
}
