package org.ackmark.bench.systems;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.results.judge.systems.MeasuredSetting;
import org.ackmark.results.judge.systems.MeasuredSystems;
import org.ackmark.results.judge.systems.SettingLoss;
import org.ackmark.wal.spi.LogProvider;

/**
 * Looks up the measured data loss of each third-party log that a benchmark run includes. The
 * figures come from the crash test results saved by {@code ackmark systems}.
 */
public final class ListedLosses {
  private ListedLosses() {}

  /**
   * Returns the losses by the names of the logs. Results for another release or adapter are
   * ignored.
   */
  public static Map<String, MeasuredSetting> of(
      Collection<LogProvider> logs, MeasuredSystems measured) {
    Map<String, MeasuredSetting> found = new LinkedHashMap<>();
    for (ListedSetting listed : SettingList.embedded()) {
      List<SettingLoss> losses =
          measured.losses().stream()
              .filter(loss -> logs.stream().anyMatch(log -> isOf(loss, listed, log)))
              .toList();
      if (!losses.isEmpty()) {
        found.put(
            listed.command(),
            new MeasuredSetting(listed.system(), listed.setting(), List.of(), losses, List.of()));
      }
    }
    return found;
  }

  private static boolean isOf(SettingLoss loss, ListedSetting listed, LogProvider log) {
    return listed.command().equals(log.name())
        && loss.system().equals(listed.system())
        && loss.setting().equals(listed.setting())
        && log.version().filter(loss.version()::equals).isPresent()
        && listed.setup(log).matches(loss.setup());
  }
}
