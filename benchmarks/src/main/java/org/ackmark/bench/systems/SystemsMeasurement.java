package org.ackmark.bench.systems;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.NoFileSystemException;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.EnvironmentReader;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.doctor.WorkDirectory;
import org.ackmark.bench.session.RunConsole;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.systems.MeasuredSystems;
import org.ackmark.results.judge.systems.SettingCost;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;

/**
 * Runs the benchmarks and crash tests for {@code ackmark systems}, skipping crash tests that
 * already have saved results. Saves each new result as soon as it is complete. Not thread-safe.
 */
final class SystemsMeasurement {
  private static final String ENVIRONMENT = "environment.json";

  private final WorkDirectory work;
  private final Path folder;
  private final Path scratch;
  private final List<ListedSetting> left;
  private final RunConsole console;
  private final Environment here;
  private final Map<ListedSetting, String> versions = new HashMap<>();
  private final Set<Cell> givenUp = new HashSet<>();
  private boolean lacksFileSystem;

  private record Cell(ListedSetting setting, CrashClass crashClass, FileSystemType type) {}

  /**
   * Creates a measurement, and stores the machine's description if the directory is new.
   *
   * @param settings the settings; those that are not installed are skipped, with a message
   * @param folder the results directory
   */
  SystemsMeasurement(
      WorkDirectory work, Path folder, List<ListedSetting> settings, RunConsole console)
      throws IOException, InterruptedException {
    this.work = work;
    this.folder = folder;
    this.scratch = work.folder("systems");
    this.left = new ArrayList<>(settings);
    this.console = console;
    this.here = EnvironmentReader.read(KernelFiles.live(), List.of(work.path()), Instant.now());
    if (!Files.exists(folder.resolve(ENVIRONMENT))) {
      RunDirectory.createAt(folder, Redactor.standard()).write(here);
    }
    for (ListedSetting setting : settings) {
      Optional<String> version = setting.version();
      if (version.isEmpty()) {
        skip(
            setting,
            setting.kind() == ListedSetting.Kind.LOG
                ? "the log adapter is not loaded; build the third-party adapters in a source"
                    + " checkout with ./ackmark run peers (that of Artemis needs libaio), or load"
                    + " your own with --log-path"
                : "it is not installed");
      } else {
        versions.put(setting, version.get());
      }
    }
  }

  private void skip(ListedSetting setting, String why) {
    say(setting.title() + " is skipped: " + why);
    left.remove(setting);
  }

  private void say(String sentence) {
    console.overwrite("");
    console.notes().println(sentence);
  }

  private MeasuredSystems measured() {
    return MeasuredSystems.in(List.of(folder));
  }

  /**
   * Measures the costs of each system, and blocks meanwhile. They replace saved ones, which may be
   * from another disk.
   *
   * @return whether any setting was measured
   */
  boolean costs() throws IOException, InterruptedException {
    CostRuns runs =
        new CostRuns(
            work,
            scratch.resolve("cost"),
            here.targets().getFirst().fileSystem(),
            console::overwrite,
            (setting, why) ->
                say("the benchmark of %s is skipped: %s".formatted(setting.title(), why)));
    boolean any = false;
    for (List<ListedSetting> system : Groups.by(left, ListedSetting::system).values()) {
      List<SettingCost> costs = runs.measure(system, versions);
      if (!costs.isEmpty()) { // an older row would be compared with another base
        for (ListedSetting each : system) {
          Files.deleteIfExists(MeasuredSystems.costFile(folder, each.system(), each.setting()));
        }
        costs.forEach(cost -> MeasuredSystems.write(folder, cost));
        any = true;
      }
    }
    return any;
  }

  /**
   * Returns whether a setting that was not skipped has such a result, of this or an earlier call.
   */
  boolean hasLosses(List<CrashClass> classes, List<FileSystemType> types) {
    List<String> names = types.stream().map(FileSystemType::text).toList();
    return classes.stream()
        .flatMap(it -> measured().after(it.isFault() ? it : null).stream())
        .anyMatch(
            it -> isLeft(it.title()) && names.contains(it.fileSystem()) && !it.runs().isEmpty());
  }

  private boolean isLeft(String title) {
    return left.stream().anyMatch(it -> it.title().equals(title));
  }

  /**
   * Crashes the settings whose losses are not complete. The most urgent runs come first on all file
   * systems, so that a short measurement leaves no column empty.
   *
   * @param endNs {@link System#nanoTime} after which no other run begins
   * @return false if a control failed, so that nothing was measured, or a file system could not be
   *     made
   */
  boolean losses(List<CrashClass> classes, List<FileSystemType> types, long endNs)
      throws IOException, InterruptedException {
    for (RunPriority urgency : RunPriority.values()) {
      for (FileSystemType type : types) {
        for (CrashClass crashClass : classes) {
          if (!losses(crashClass, type, urgency, endNs)) {
            return false;
          }
        }
      }
    }
    return !lacksFileSystem;
  }

  private boolean losses(
      CrashClass crashClass, FileSystemType type, RunPriority urgency, long endNs)
      throws IOException, InterruptedException {
    String kernel = here.kernel().name() + " " + here.kernel().release();
    while (System.nanoTime() - endNs < 0) {
      CrashNotes notes = new CrashNotes(stage -> {}, console::overwrite);
      LossRuns runs =
          new LossRuns(
              crashClass, type, urgency, folder, scratch.resolve("lab"), kernel, endNs, notes);
      MeasuredSystems before = measured();
      for (ListedSetting setting : List.copyOf(left)) {
        try {
          if (!givenUp.contains(new Cell(setting, crashClass, type))) {
            runs.add(setting, versions.get(setting), before);
          }
        } catch (UsageException e) {
          skip(setting, e.getMessage());
        }
      }
      if (runs.isEmpty()) {
        return true;
      }
      runs.addControls(before);
      try {
        runs.run(folder.resolve("failed"), ThreadLocalRandom.current().nextLong());
        runs.uncounted()
            .forEach((setting, why) -> {
              givenUp.add(new Cell(setting, crashClass, type));
              say(
                  "stopped testing %s (%s on %s): %s"
                      .formatted(setting.title(), crashClass.happened(), type.text(), why));
            });
        runs.failedControl()
            .ifPresent(control ->
                say(
                    "%s: control test \"%s\" failed, so nothing is measured: %s"
                        .formatted(type.text(), control.name(), control.seen())));
        return runs.failedControl().isEmpty();
      } catch (NoFileSystemException e) {
        left.forEach(setting -> givenUp.add(new Cell(setting, crashClass, type)));
        say(e.gap().text());
        lacksFileSystem = true;
      } catch (UsageException e) {
        skip(runs.running().orElseThrow(() -> e), e.getMessage());
      }
    }
    return true;
  }
}
