package org.ackmark.bench.crash.systems;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.crash.CrashNotes;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.driver.DriverCosts;
import org.ackmark.bench.doctor.WorkDirectory;
import org.ackmark.bench.explain.LocalCosts;
import org.ackmark.bench.explain.MeasuredVariant.Load;
import org.ackmark.bench.session.Checkout;
import org.ackmark.bench.session.UsageException;
import org.ackmark.results.Latency;
import org.ackmark.results.Observation;
import org.ackmark.results.systems.SettingCost;

/**
 * Finds what the commits of settings cost with one client. A driver is run for that; a log of
 * Ackmark or of another project was measured by {@code ackmark run}.
 *
 * @param work its disk is measured
 * @param folder folder for the files, which is created and deleted
 * @param fileSystem that of the disk
 * @param timeNs time for each driver
 */
public record CostRuns(WorkDirectory work, Path folder, String fileSystem, long timeNs) {
  /**
   * Returns the cost of a setting. Blocks while its driver runs.
   *
   * @param version version of the installed system
   * @throws UsageException if it can't be measured, with what to do
   */
  public SettingCost measure(ListedSetting setting, String version)
      throws IOException, InterruptedException {
    return setting.kind() == ListedSetting.Kind.EXEC
        ? ofDriver(setting, version)
        : ofLog(setting, version);
  }

  private SettingCost ofDriver(ListedSetting setting, String version)
      throws IOException, InterruptedException {
    CrashNotes notebook = new CrashNotes(stage -> {}, detail -> {});
    new DriverCosts(folder, timeNs).run(List.of((Driver) setting.subject()), notebook);
    Observation cost = notebook.costs().getFirst();
    if (cost.cost().commitsPerSecond() == null) {
      throw new UsageException(cost.reason());
    }
    return cost(
        setting,
        version,
        setting.repeat(fileSystem) + " --cost",
        cost.point().writers(),
        cost.cost().commitsPerSecond(),
        cost.latency());
  }

  private SettingCost ofLog(ListedSetting setting, String version) {
    String log = setting.command();
    String command =
        setting.kind() == ListedSetting.Kind.LOG
            ? "ackmark run --variant group --log " + log
            : "ackmark run -p variants=" + log;
    Load one =
        Optional.ofNullable(new LocalCosts(Checkout.runs(), work.path()).of(List.of(log)).get(log))
            .map(measured -> measured.loads().getFirst())
            .filter(load -> load.writers() == 1)
            .orElseThrow(() -> new UsageException("no run has measured it; do so with " + command));
    return cost(setting, version, command, 1, one.commitsPerSecond(), one.latency());
  }

  private SettingCost cost(
      ListedSetting setting,
      String version,
      String repeat,
      int writers,
      double commitsPerSecond,
      Latency latency) {
    return new SettingCost(
        setting.system(),
        setting.setting(),
        fileSystem,
        version,
        repeat,
        Instant.now(),
        writers,
        commitsPerSecond,
        latency);
  }
}
