package org.ackmark.bench.systems;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.doctor.WorkDirectory;
import org.ackmark.bench.process.Checkout;
import org.ackmark.results.Latency;
import org.ackmark.results.Observation;
import org.ackmark.results.Parameters;
import org.ackmark.results.Run;
import org.ackmark.results.ThreadKind;
import org.ackmark.results.answer.CandidateLog;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.systems.SettingCost;

/**
 * Measures a storage system's commit throughput and latency with one client. An external program,
 * such as PostgreSQL, is measured by running its driver script. For a Java log library, the figures
 * are taken from the saved results of {@code ackmark run}.
 *
 * @param work the directory whose disk is measured
 * @param folder a temporary directory for the system's files, which this class creates and deletes
 * @param fileSystem the file system of that disk
 * @param timeNs how long each driver script runs
 */
record CostRuns(WorkDirectory work, Path folder, String fileSystem, long timeNs) {
  private static final int RECORD_BYTES = 1 << 10; // the size of the drivers' values

  /**
   * Returns the cost of a setting. Blocks while its driver runs.
   *
   * @param version version of the installed system
   * @throws UsageException if it can't be measured; the message says what to do
   */
  SettingCost measure(ListedSetting setting, String version)
      throws IOException, InterruptedException {
    return setting.kind() == ListedSetting.Kind.EXEC
        ? ofDriver(setting, version)
        : ofLog(setting, version);
  }

  private SettingCost ofDriver(ListedSetting setting, String version)
      throws IOException, InterruptedException {
    Observation cost = setting.driver().measureCost(folder, timeNs);
    if (cost.cost().commitsPerSecond() == null) {
      throw new UsageException(cost.reason());
    }
    return cost(
        setting,
        version,
        setting.repeat(CrashClass.POWER, fileSystem) + " --cost",
        cost.point().writers(),
        cost.cost().commitsPerSecond(),
        cost.latency(),
        setting.workload());
  }

  private SettingCost ofLog(ListedSetting setting, String version) {
    String log = setting.command();
    String command =
        setting.kind() == ListedSetting.Kind.LOG
            ? "ackmark run --variant group --log " + log
            : "ackmark run -p variants=" + log;
    String commit = commit(Checkout.git());
    CandidateLog one =
        new LocalCosts(Checkout.runs(), work.path())
            .stored()
            .filter(
                run -> commit(run.run().git()).equals(commit)) // other commits have other adapters
            .flatMap(run -> oneClient(run.observations(), log).stream())
            .findFirst()
            .orElseThrow(() ->
                new UsageException(
                    "this Ackmark version has not yet measured the log with one writer and 1 KiB"
                        + " records; run "
                        + command));
    String workload = "a record of 1 KiB, " + caller(one.point().threadKind());
    return cost(setting, version, command, 1, one.perSecond(), one.summary().latency(), workload);
  }

  private static String commit(Run.Git git) {
    return git == null ? "" : git.commit();
  }

  /** Returns the point that is most like the client of a driver; empty if there is none. */
  static Optional<CandidateLog> oneClient(List<Observation> observations, String log) {
    List<Observation> alike =
        observations.stream()
            .filter(each -> each.point().variant().equals(log))
            .filter(each -> each.point().writers() == 1)
            .filter(each -> each.point().recordBytes() == RECORD_BYTES)
            .filter(each -> each.point().params().equals(Parameters.none()))
            .toList();
    return CandidateLog.of(alike).stream()
        .filter(CandidateLog::valid)
        .min(Comparator.comparing(each -> each.point().threadKind()));
  }

  private static String caller(ThreadKind kind) {
    return switch (kind) {
      case PLATFORM -> "from a thread of the same process, which blocks";
      case VIRTUAL -> "from a virtual thread of the same process, which blocks";
      case CALLBACKS -> "from the callback of the one before";
      case EVENT_LOOP -> "from a thread of the same process that is handed the acknowledgement";
    };
  }

  private SettingCost cost(
      ListedSetting setting,
      String version,
      String repeat,
      int writers,
      double commitsPerSecond,
      Latency latency,
      String workload) {
    return new SettingCost(
        setting.system(),
        setting.setting(),
        fileSystem,
        version,
        repeat,
        Instant.now(),
        writers,
        commitsPerSecond,
        latency,
        setting.setup(),
        workload);
  }
}
