package org.ackmark.bench.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.driver.DriverGuarantee;
import org.ackmark.bench.crash.power.Reproducer;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashVerdict;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.judge.systems.MeasuredSystems;
import org.ackmark.results.judge.systems.SettingLoss;
import org.ackmark.results.judge.tune.TuneResult;
import org.ackmark.results.judge.tune.TunedSetting;
import org.ackmark.results.store.RunDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The promises that a release has stored still open, and allow the same losses as they did then.
 */
class ReleasedLossesTest {
  private static final Path RELEASED = Path.of("src/test/resources/released/losses");
  private static final long MS = 1_000_000;

  private static RunDirectory run(String name) {
    return RunDirectory.open(RELEASED.resolve(name));
  }

  private static List<CrashRow> rows(String name) {
    return CrashResult.read(run(name)).getFirst().rows();
  }

  private static CrashRow judgedAgain(CrashRow row) {
    return CrashRow.of(row.log(), row.crashClass(), row.fileSystem(), row.outcome());
  }

  @Test
  void shouldNotChangeThePromiseOfAKeptDriverState() throws IOException {
    Driver driver = Reproducer.read(RELEASED.resolve("driver/power-unsynced-ext4-2.gz")).driver();
    assertEquals(DriverGuarantee.parse("process,1ms,order"), driver.promise());
    assertEquals(LossBound.NOTHING, driver.log().mayLose(CrashClass.KILL));
    assertEquals(LossBound.ofTime(MS), driver.log().mayLose(CrashClass.POWER));
    assertEquals(rows("driver").getFirst().log(), driver.log());
    assertEquals(Driver.OPERATIONS, driver.operations());
  }

  @Test
  void shouldNotExcuseALossBeyondAStoredWindow() {
    assertEquals(2, rows("driver").size());
    for (CrashRow stored : rows("driver")) {
      assertTrue(judgedAgain(stored).broken());
      // The release worded the same reason differently.
      assertEquals(
          stored.reason().replace("and promises", "but guarantees"), judgedAgain(stored).reason());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          group    | none         | KEPT
          async    | 20 ms/4 MiB  | KEPT
          buffered | unbounded    | NO_PROMISE
          """)
  void shouldNotChangeTheVerdictOfAStoredCrash(
      String variant, String mayLose, CrashVerdict verdict) {
    CrashRow row =
        rows("logs").stream()
            .filter(each -> each.log().variant().equals(variant))
            .findFirst()
            .orElseThrow();
    assertEquals(mayLose, row.log().mayLose(row.crashClass()).cell());
    assertEquals(verdict, judgedAgain(row).verdict());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          variant = group                           | none     | false
          variant = async                           | 20 ms    | false
          variant = buffered                        | unbounded | false
          MDB_NOMETASYNC = set                      | 1 commit | false
          journal_mode = DELETE, synchronous = FULL | 1 commit | false
          fsync = off                               | all      | false
          appendonly = yes, appendfsync = everysec  | 2 s      | false
          """)
  void shouldNotChangeTheDocumentedLossOfASystem(String setting, String mayLose, boolean beyond) {
    MeasuredSystems measured = MeasuredSystems.in(List.of(RELEASED.resolve("systems")));
    assertEquals(Map.of(), measured.unreadable());
    SettingLoss stored =
        measured.losses().stream()
            .filter(each -> each.setting().equals(setting))
            .findFirst()
            .orElseThrow();
    assertEquals(mayLose, stored.documented().words());
    assertEquals(beyond, stored.isBeyondDocumented());
    ListedSetting today =
        SettingList.embedded().stream()
            .filter(each -> each.setting().equals(setting))
            .findFirst()
            .orElseThrow();
    assertEquals(stored.documented().mostCommits(), today.documented().mostCommits());
    assertEquals(stored.documented().mostNs(), today.documented().mostNs());
  }

  @Test
  void shouldNotChangeWhichSettingsAStoredTuningAllows() {
    TuneResult tuned = TuneResult.read(run("tune")).orElseThrow();
    assertEquals(LossBound.ofTime(10 * MS), tuned.tolerated());
    Map<String, TunedSetting> settings =
        tuned.settings().stream().collect(Collectors.toMap(TunedSetting::setting, each -> each));
    assertEquals(LossBound.NOTHING, settings.get("group-direct").mayLose());
    assertTrue(tuned.allows(settings.get("group-direct")));
    assertTrue(tuned.allows(settings.get("async (interval 5ms, maxLag 10ms)")));
    assertEquals("20 ms and 4 MiB", settings.get("async").mayLose().inWords());
    assertFalse(tuned.allows(settings.get("async")));
    assertEquals(LossBound.ANYTHING, settings.get("buffered").mayLose());
    assertFalse(tuned.allows(settings.get("buffered")));
  }
}
