package org.ackmark.results.judge.systems;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashControl;
import org.ackmark.results.judge.crash.FailingState;
import org.ackmark.results.judge.crash.WorstLoss;
import org.ackmark.results.judge.crash.WorstLoss.Kind;
import org.ackmark.results.model.Checks;

/**
 * The accumulated crash test results for one storage system, durability setting and file system.
 * Immutable.
 *
 * @param setting such as {@code journal_mode = WAL, synchronous = FULL}
 * @param documented the loss that the documentation allows
 * @param version version of the system
 * @param kernel name and release of the kernel whose file system was used
 * @param ackmark version of Ackmark in the latest measurement
 * @param repeat the command that repeats the measurement
 * @param controls crashes with a known result, from the latest measurement
 * @param failures the first states that lost more than documented, each shrunk to a minimal case
 * @param setup how the system was run; absent in older results
 * @param fault the disk fault that was injected in each run; absent for power-loss tests
 * @param bundled true if it comes with Ackmark, and so is from another machine; absent otherwise
 */
@RecordBuilder
public record SettingLoss(
    String system,
    String setting,
    String fileSystem,
    DocumentedLoss documented,
    String version,
    String kernel,
    String ackmark,
    String repeat,
    List<CrashControl> controls,
    List<RunLoss> runs,
    List<FailingState> failures,
    Setup setup,
    CrashClass fault,
    Boolean bundled)
    implements SettingLossBuilder.With {
  /** With no loss in this many runs, fewer than 1 run in 10 loses data, with 95 % confidence. */
  public static final int RUNS = 30;

  /** The minimum number of states for a run without a loss to count. */
  public static final int STATES = 10;

  private static final int MAX_FAILURES = 2;

  public SettingLoss {
    Checks.text("system", system);
    Checks.text("setting", setting);
    Checks.text("fileSystem", fileSystem);
    Checks.present("documented", documented);
    Checks.text("version", version);
    Checks.text("kernel", kernel);
    Checks.text("ackmark", ackmark);
    Checks.text("repeat", repeat);
    controls = List.copyOf(Checks.present("controls", controls));
    runs = List.copyOf(Checks.present("runs", runs));
    failures = List.copyOf(Checks.present("failures", failures));
  }

  /** Returns the losses of both file systems as one, for a single cell. */
  SettingLoss and(SettingLoss other) {
    return with()
        .fileSystem(fileSystem + ", " + other.fileSystem)
        .runs(Stream.concat(runs.stream(), other.runs.stream()).toList())
        .build();
  }

  public String title() {
    return system + " " + setting;
  }

  /** Returns a copy with one more run. Only the first few failures are kept. */
  public SettingLoss with(
      String ackmark, List<CrashControl> controls, RunLoss run, List<FailingState> failures) {
    Stream<FailingState> all = Stream.concat(this.failures.stream(), failures.stream());
    return with()
        .ackmark(ackmark)
        .controls(controls)
        .runs(Stream.concat(runs.stream(), Stream.of(run)).toList())
        .failures(all.limit(MAX_FAILURES).toList())
        .build();
  }

  /** Returns the number of runs that had a fault, have enough states, or show a loss. */
  public long conclusiveRuns() {
    return runs.stream()
        .filter(run -> fault != null || run.states() >= STATES || !run.lostNothing())
        .count();
  }

  @JsonIgnore
  public boolean isFull() {
    return conclusiveRuns() >= RUNS;
  }

  public boolean lostNothing() {
    return runs.stream().allMatch(RunLoss::lostNothing);
  }

  /** Returns whether every acknowledged commit was recovered intact in every state. */
  public boolean keptAcknowledged() {
    return runs.stream().allMatch(run -> run.losing() == 0 && run.damaged() == run.torn());
  }

  /** Returns whether it lost or falsified more commits than its documentation allows. */
  @JsonIgnore
  public boolean isBeyondDocumented() {
    return runs.stream().anyMatch(documented::isExceededBy);
  }

  /** Returns the worst of all runs. Only runs with a verdict, and so with controls, are stored. */
  public WorstLoss worst() {
    if (lostNothing()) {
      return WorstLoss.ofNothing(runs.size(), runs.stream().mapToLong(RunLoss::states).sum());
    }
    if (max(RunLoss::wrong) > 0) {
      return new WorstLoss(Kind.DAMAGED);
    }
    // A refused start reads as if a repair might bring everything back.
    if (max(RunLoss::refused) > 0 && !lostWholeRun()) {
      return new WorstLoss(
          max(run -> run.refused() - run.late()) > 0 ? Kind.NO_START : Kind.TOO_SLOW);
    }
    return keptAcknowledged() ? new WorstLoss(Kind.TORN) : amount();
  }

  /**
   * Returns the largest loss. It is a time only if a time is documented, since it otherwise depends
   * on the client's pace.
   */
  WorstLoss amount() {
    if (lostWholeRun()) {
      return new WorstLoss(Kind.WHOLE_RUN);
    }
    if (!documented.bound().isLimited() && runs.stream().anyMatch(run -> run.lostWhole() == null)) {
      return new WorstLoss(Kind.UNBOUNDED); // no limit is documented, and no run could show one
    }
    return max(RunLoss::lostNs) > 0 && documented.mostNs() != null
        ? WorstLoss.ofTime(
            max(RunLoss::lostNs),
            runs.stream().anyMatch(run -> run.losing() > 0 && run.methodVersion() == null))
        : new WorstLoss(Kind.COMMITS, max(RunLoss::lostCommits));
  }

  private boolean lostWholeRun() {
    return runs.stream().anyMatch(run -> Boolean.TRUE.equals(run.lostWhole()));
  }

  private long max(ToLongFunction<RunLoss> value) {
    return runs.stream().mapToLong(value).max().orElse(0);
  }
}
