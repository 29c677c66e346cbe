package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.ackmark.bench.crash.killed.SmallDiskException;
import org.ackmark.bench.crash.killed.VictimRunner.LogFailedException;
import org.ackmark.bench.crash.lab.FailureGroups.Group;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.machine.device.PagedImage;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.Diagnosis;
import org.ackmark.results.judge.crash.FailingState;
import org.ackmark.results.judge.crash.FailingStateBuilder;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.text.Shell;
import org.ackmark.wal.Variant;

/**
 * Saves reproducers for the first few crashes in which a log violated its guarantee. Each crash is
 * first reduced to a minimal set of lost writes that still causes the failure. Thread-safe, but
 * processes one crash at a time.
 */
final class SmallestFailures {
  /**
   * The limit for each kind of fault. A few states suffice, and a broken log fails in thousands.
   */
  private static final int MAX_STATES = 2;

  private static final int MAX_WARNINGS = 3;
  private static final int SHOWN_PARTS = 3;

  private static final int TRIALS = 100; // a second or two for a log
  private static final int TRIALS_IF_LARGE = 5; // take as long
  private static final long MAX_NS = 20_000_000_000L; // for all trials of a slow driver

  final Path folder;
  private final int max;
  private final List<FailingState> kept = new ArrayList<>(); // guarded by this
  private final Map<Group, FailingState> ofGroups = new LinkedHashMap<>(); // guarded by this
  private final List<String> warnings = new ArrayList<>(); // guarded by this
  private final Map<String, Integer> seen = new ConcurrentHashMap<>();

  /** Stores states in {@code folder}, which need not exist. */
  SmallestFailures(Path folder) {
    this(folder, MAX_STATES);
  }

  /** Stores at most {@code max} states for each kind of fault. */
  SmallestFailures(Path folder, int max) {
    this.folder = folder;
    this.max = max;
  }

  /**
   * Stores a state, unless there are enough. {@code lane} must be free meanwhile.
   *
   * @param group null for none. A group has one state, which gives way to one that has widened its
   *     name, or that may have a proved cause
   */
  void add(CrashableRun run, CrashState state, StateVerdict verdict, RecoveryLane lane, Group group)
      throws IOException {
    // Checked first, to avoid waiting for the lock.
    int number =
        seen.merge(group == null ? verdict.found().fault().name() : group.name(), 1, Integer::sum);
    if (number <= max && (number == 1 || !(isLarge(run) || isExplained(group)))) {
      keep(run, state, verdict, lane, group);
    }
  }

  private synchronized boolean isExplained(Group group) {
    Diagnosis why = ofGroups.containsKey(group) ? ofGroups.get(group).diagnosis() : null;
    return why != null && (group.known || !why.proved().isEmpty());
  }

  private static boolean isLarge(CrashableRun run) {
    return run instanceof RecordedRun && run.trace().sizeBytes() > Reproducer.LARGE_BYTES;
  }

  private synchronized void keep(
      CrashableRun run, CrashState state, StateVerdict verdict, RecoveryLane lane, Group group)
      throws IOException {
    CrashState smallest = shrunk(run, state, lane, group);
    StateVerdict shown =
        broken(run, smallest, lane, group).orElse(verdict); // some states fail only sometimes
    String name = name(state.crashClass(), run, group == null ? kept.size() + 1 : group.number);
    Files.createDirectories(folder);
    Path file = folder.resolve(name + ".gz");
    Diagnosis why = run.diagnoseOrSayWhyNot(smallest, shown, lane);
    String replay = run.keep(smallest, shown, why, file);
    Files.writeString(folder.resolve(name + ".txt"), files(image(run, smallest), lane));
    FailingState failing = failing(run, smallest, shown, replay).with(why);
    ofGroups.remove(group);
    add(failing, group);
  }

  /** Returns the name of a saved state, without an extension. */
  static String name(CrashClass kind, CrashableRun run, int number) {
    String log = run.log().variant().replaceAll("[^\\w.-]+", "-");
    return "%s-%s-%s-%s".formatted(kind.label(), log, run.testedFs().type().text(), number);
  }

  private static String files(PagedImage state, RecoveryLane lane) throws IOException {
    try {
      return lane.visit(state, StateFiles::describe);
    } catch (RecoveryLane.UnmountableException e) {
      return e.getMessage() + "\n";
    }
  }

  /** Looks for a warning about a run, unless there are enough or a state has failed. */
  synchronized void warnOf(CrashableRun run) {
    // Each run of a program has the same limits.
    if ((warnings.isEmpty() || run instanceof RecordedRun)
        && warnings.size() < MAX_WARNINGS
        && max > 0
        && kept().stream().noneMatch(FailingState::fails)) {
      String where = "%s on %s: ".formatted(run.log().variant(), run.testedFs().type().text());
      run.warning().map(where::concat).ifPresent(warnings::add);
    }
  }

  synchronized List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** Records a failure, unless its group has one; {@code group} is null for none. */
  synchronized void add(FailingState failure, Group group) {
    if (group == null) {
      kept.add(failure);
    } else {
      ofGroups.putIfAbsent(group, failure);
    }
  }

  static FailingState beforeAnyCrash(
      CrashClass kind, TestedFileSystem testedFs, LogFailedException failure) {
    String log = failure.label();
    String fileSystem = testedFs.type().text();
    String size = Quantity.ofBytes(testedFs.empty().sizeBytes());
    String option = Variant.labelled(log).isPresent() ? "--variant" : "--log";
    String repeat =
        "ackmark crash --class %s --fs %s --size %s %s %s"
            .formatted(kind.label(), fileSystem, size, option, Shell.word(log));
    return FailingStateBuilder.builder()
        .variant(log)
        .crashClass(kind)
        .fileSystem(fileSystem)
        .found(failure.getMessage())
        .position("before any crash")
        .replay(repeat)
        .build();
  }

  private static CrashState shrunk(
      CrashableRun run, CrashState state, RecoveryLane lane, Group group) throws IOException {
    long startNs = System.nanoTime();
    return state.dropping(
        Shrinking.smallest(
            state.dropped(),
            isLarge(run) ? TRIALS_IF_LARGE : TRIALS,
            dropped ->
                System.nanoTime() - startNs < MAX_NS
                    && broken(run, state.dropping(dropped), lane, group).isPresent()));
  }

  private static Optional<StateVerdict> broken(
      CrashableRun run, CrashState state, RecoveryLane lane, Group group) throws IOException {
    try {
      return lane.judge(run, state, image(run, state))
          .filter(v -> v.breaks(run.log(), state.crashClass()))
          .filter(v -> group == null || group.covers(run.symptom(state, v).orElseThrow()));
    } catch (SmallDiskException e) {
      return Optional.empty();
    }
  }

  private static PagedImage image(CrashableRun run, CrashState state) {
    return new TracePlayer(run.trace()).image(state);
  }

  static FailingState failing(
      CrashableRun run, CrashState state, StateVerdict verdict, String replay) {
    BlockTrace trace = run.trace();
    int pending = trace.writes(state.from(), state.cut()).size();
    long hit = state.dropped().stream().map(Fragment::event).distinct().count();
    return FailingStateBuilder.builder()
        .variant(run.log().variant())
        .crashClass(state.crashClass())
        .fileSystem(run.testedFs().type().text())
        .found(conditions(run, state) + verdict.text())
        .lsn(verdict.found().valid() ? verdict.found().lsn() + 1 : null)
        .position(
            "before device event %s of %s, %s records acknowledged"
                .formatted(state.cut(), trace.events().size(), verdict.ackedLsn()))
        .kept("%s of %s unflushed writes intact".formatted(pending - hit, pending))
        .dropped(dropped(trace, state))
        .replay(replay)
        .build();
  }

  /** Says how the disk of a state differs from the usual test disk. */
  private static String conditions(CrashableRun run, CrashState state) {
    if (FuaCrashes.needsFua(run.trace(), state)) {
      return "on a disk with FUA, such as NVMe, where a direct `O_DSYNC` write flushes no other"
          + " write, ";
    }
    return HiddenReplacements.areShownBy(run.testedFs())
        ? "on " + HiddenReplacements.WHERE + ", "
        : "";
  }

  private static String dropped(BlockTrace trace, CrashState state) {
    if (state.dropped().isEmpty()) {
      return "nothing";
    }
    List<String> parts =
        state.dropped().stream()
            .map(p ->
                "%s bytes at offset %s"
                    .formatted(p.to() - p.from(), trace.write(p.event()).offset() + p.from()))
            .toList();
    return Phrases.first(SHOWN_PARTS, ", ", parts);
  }

  synchronized List<FailingState> kept() {
    List<FailingState> all = new ArrayList<>(kept);
    ofGroups.forEach((group, state) -> all.add(group.label(state)));
    return all;
  }
}
