package org.ackmark.bench.systems;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.power.DiskFaultLab;
import org.ackmark.bench.crash.power.PowerLab;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.device.FileSystemLike;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.process.Checkout;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashControl;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashVerdict;
import org.ackmark.results.judge.systems.MeasuredSystems;
import org.ackmark.results.judge.systems.RunLoss;
import org.ackmark.results.judge.systems.SettingLoss;
import org.ackmark.results.store.json.Redactor;

/**
 * Crash-tests storage system settings in turn, for one crash type and file system. Saves the
 * measured data loss after each run. Not thread-safe; single use.
 */
final class LossRuns implements PowerLab.Schedule {
  static final String OTHER_SETUP =
      "the existing results used different settings, or a different driver or adapter; use another"
          + " --out";

  private static final StateBudget NO_BUDGET =
      StateBudget.ofStates(1); // each run has its own number of states

  private final CrashClass crashClass;
  private final CrashClass fault; // null for power cuts
  private final FileSystemType fileSystem;
  private final RunPriority urgency;
  private final Path folder;
  private final Path work;
  private final String kernel;
  private final String ackmark = Checkout.versionAndCommit();
  private final long endNs;
  private final CrashNotes notes;
  private final Map<ListedSetting, SettingLoss> losses = new LinkedHashMap<>();
  private final Map<ListedSetting, Lab.Subject> subjects = new HashMap<>();
  private final Map<ListedSetting, String> uncounted = new LinkedHashMap<>();
  private ListedSetting running; // null before the first run
  private int rows; // number of rows from earlier runs

  /**
   * Creates runs for the settings whose losses on a file system are not complete.
   *
   * @param crashClass a power loss or a disk fault
   * @param urgency settings that are less urgent are left out
   * @param folder the results directory
   * @param work directory for the devices, which is created and deleted
   * @param kernel name and release of the kernel
   * @param endNs {@link System#nanoTime} after which no other run begins
   */
  LossRuns(
      CrashClass crashClass,
      FileSystemType fileSystem,
      RunPriority urgency,
      Path folder,
      Path work,
      String kernel,
      long endNs,
      CrashNotes notes) {
    this.crashClass = crashClass;
    this.fault = crashClass.isFault() ? crashClass : null;
    this.fileSystem = fileSystem;
    this.urgency = urgency;
    this.folder = folder;
    this.work = work;
    this.kernel = kernel;
    this.endNs = endNs;
    this.notes = notes;
  }

  /**
   * Adds a setting, if its losses are not complete.
   *
   * @param version version of the installed system
   * @throws UsageException if another version was measured, or with another kernel or setup
   */
  void add(ListedSetting setting, String version, MeasuredSystems measured) {
    Path file =
        MeasuredSystems.lossFile(
            folder, setting.system(), setting.setting(), fileSystem.text(), fault);
    SettingLoss loss =
        measured
            .loss(setting.system(), setting.setting(), fileSystem.text(), fault)
            .orElseGet(() -> empty(setting, version));
    if (!setting.setup().matches(loss.setup())) {
      throw new UsageException(OTHER_SETUP);
    }
    if (!isDue(loss) || measured.unreadable().containsKey(file)) {
      return;
    }
    if (!loss.version().equals(version) || !loss.kernel().equals(kernel)) {
      throw new UsageException(
          "the existing results are for version %s on %s, but this machine has version %s on %s; use another --out"
              .formatted(loss.version(), loss.kernel(), version, kernel));
    }
    losses.put(setting, loss);
  }

  /** Reuses the controls of this build on this kernel, so that they need not be repeated. */
  void addControls(MeasuredSystems measured) {
    measured.after(fault).stream()
        .filter(loss -> loss.fileSystem().equals(fileSystem.text()))
        .filter(loss -> loss.kernel().equals(kernel))
        .filter(loss -> loss.ackmark().equals(ackmark))
        .findFirst()
        .ifPresent(loss -> loss.controls().forEach(notes::add));
  }

  private SettingLoss empty(ListedSetting setting, String version) {
    return new SettingLoss(
        setting.system(),
        setting.setting(),
        fileSystem.text(),
        setting.documented(),
        version,
        kernel,
        ackmark,
        setting.repeat(crashClass, fileSystem.text()),
        List.of(),
        List.of(),
        List.of(),
        setting.setup(),
        fault,
        null);
  }

  boolean isEmpty() {
    return losses.isEmpty();
  }

  /**
   * Runs the settings until all are complete or the time is over. Blocks until then.
   *
   * @param failed directory for states with an undocumented loss; need not exist
   */
  void run(Path failed, long seed) throws IOException, InterruptedException {
    FileSystemLike spec =
        new FileSystemLike(fileSystem, List.of(), "", List.of())
            .ofSize(Quantity.bytes(ListedSetting.DISK_SIZE));
    if (fault == null) {
      new PowerLab(seed, NO_BUDGET, spec, work, failed).run(this, SettingLoss.STATES, notes);
    } else {
      new DiskFaultLab(fault, seed, NO_BUDGET, spec, work, failed).run(this, notes);
    }
  }

  @Override
  public Optional<Lab.Subject> next() {
    if (running != null) {
      keep();
    }
    rows = notes.rows().size();
    running =
        System.nanoTime() - endNs >= 0 || failedControl().isPresent()
            ? null
            : losses.keySet().stream()
                .filter(setting -> isDue(losses.get(setting)))
                .min(Comparator.comparingInt(setting -> losses.get(setting).runs().size()))
                .orElse(null);
    if (running != null) {
      notes.progress(
          "%s on %s: run %s"
              .formatted(
                  running.title(), fileSystem.text(), losses.get(running).runs().size() + 1));
    }
    return Optional.ofNullable(running)
        .map(next -> subjects.computeIfAbsent(next, ListedSetting::subject));
  }

  private boolean isDue(SettingLoss loss) {
    return !loss.isFull() && RunPriority.of(loss).compareTo(urgency) <= 0;
  }

  private void keep() {
    List<CrashRow> all = notes.rows();
    if (all.getLast().outcome() == null) {
      uncounted.put(running, all.getLast().reason());
      losses.remove(running);
      return;
    }
    List<CrashRow> ofRun = all.subList(rows, all.size());
    Optional<CrashRow> undecided =
        ofRun.stream().filter(row -> row.verdict() == CrashVerdict.NOT_JUDGED).findFirst();
    if (undecided.isPresent() && ofRun.stream().noneMatch(CrashRow::broken)) {
      uncounted.put(running, undecided.get().reason());
      losses.remove(running);
      return;
    }
    SettingLoss before = losses.get(running);
    SettingLoss after =
        before.with(
            ackmark,
            notes.controls(),
            RunLoss.of(Instant.now(), ofRun),
            notes.failures().stream()
                .filter(each -> each.variant().equals(subjects.get(running).label()))
                .filter(each -> !before.failures().contains(each))
                .toList());
    // A system that fails names its files.
    MeasuredSystems.write(
        folder, after, running.hiddenBy(Redactor.standard().hiding(work, "target")));
    losses.put(running, after);
  }

  @Override
  public boolean needsFailures(Lab.Subject subject) {
    SettingLoss loss = losses.get(running);
    return !loss.documented().damages() && loss.failures().isEmpty();
  }

  /** Returns true for the run that can first lead to "none", if nothing is lost by then. */
  @Override
  public boolean needsSteps() {
    List<RunLoss> runs = losses.get(running).runs();
    return runs.size() == CrashOutcome.MIN_RUNS - 1
        && runs.stream().allMatch(run -> run.losing() + run.damaged() == 0);
  }

  /** Returns a failed control, which prevents all measurements; empty if there is none. */
  Optional<CrashControl> failedControl() {
    return notes.controls().stream().filter(control -> !control.asIntended()).findFirst();
  }

  /** Returns the settings that were given up because their runs do not count, with the reason. */
  Map<ListedSetting, String> uncounted() {
    return uncounted;
  }

  /** Returns the setting whose run is in progress; empty if there is none. */
  Optional<ListedSetting> running() {
    return Optional.ofNullable(running);
  }
}
