package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.show.crash.LossTable;

/**
 * Lets a subject go on from the files that a crash has left, and crashes it again. This finds a log
 * that appends behind a torn record, where its reader never looks.
 *
 * @param maxRestarts the most crashes from which it goes on
 */
record CrashesAfterRecovery(
    ShortRuns runs, int maxRestarts, PowerTally tally, SplittableRandom random, CrashNotes notes) {
  private static final int OPERATIONS = 30; // such a flaw shows in the first ones
  private static final int STATES = 6; // of each further run

  private record Start(CrashableRun run, CrashState state, boolean tearsAppend) {}

  /**
   * Blocks until all are checked, or one has failed, or the time is over. Skips a command that does
   * not work a second time.
   *
   * @return why some were left out; empty if none was
   */
  Optional<Gap> run(BooleanSupplier overdue) throws IOException, InterruptedException {
    if (isDecided() || !runs.isRepeatable()) {
      return Optional.empty();
    }
    ShortRuns brief = runs.withOperations(Math.min(OPERATIONS, runs.operations()));
    CrashableRun first = brief.alone();
    CrashedLog log = first.log();
    int restarts = 0;
    for (Start start : starts(first, overdue)) {
      if (isDecided() || restarts == maxRestarts) {
        return Optional.empty();
      }
      if (overdue.getAsBoolean()) {
        return Optional.of(StateBudget.OUT_OF_TIME);
      }
      try {
        restarts += goOn(brief, start) ? 1 : 0;
      } catch (UsageException e) {
        String reason = "after a crash from which its check had recovered, " + e.getMessage();
        if (!runs.ends() && log.mayLose(start.state.crashClass()).isLimited()) {
          return Optional.of(new Gap(reason, "let it go on from such files"));
        }
        notes.warnOnce(log.variant() + " refuses to go on from some crashes", reason);
      }
    }
    return Gap.unless(
        restarts > 0 || isDecided() || runs.ends() || !log.mayLose(notes.scope.worst()).isLimited(),
        "no crash left files from which it could go on writing",
        "repeat the test");
  }

  /** Checks crashes that leave something to repair, and returns them, the most telling first. */
  private List<Start> starts(CrashableRun first, BooleanSupplier overdue)
      throws IOException, InterruptedException {
    List<CrashState> tornWrites =
        TornWrites.of(first.trace(), random).stream()
            .map(state -> cutsPower() ? state : state.asKernelCrash())
            .distinct()
            .toList();
    tally.checkGuarantee(first, tornWrites);
    List<Start> starts = new ArrayList<>();
    if (!isDecided() && !overdue.getAsBoolean()) {
      Optional<TornAppends> appends = TornAppends.of(runs, first);
      if (appends.isPresent()) {
        CrashableRun run = appends.get().run();
        tally.checkGuarantee(run, appends.get().states());
        appends.get().states().forEach(state -> starts.add(new Start(run, state, true)));
      }
    }
    tornWrites.forEach(state -> starts.add(new Start(first, state, false)));
    // The others may all have damaged the file system, or have met a known flaw.
    starts.add(new Start(first, CrashState.atEnd(first.trace(), CrashState.Shape.KEPT), false));
    return starts;
  }

  /** Returns false if the crash has damaged the file system, or the recovery fails. */
  private boolean goOn(ShortRuns brief, Start start) throws IOException, InterruptedException {
    if (runs.harness()
        .lanes()
        .first()
        .isDamaged(new TracePlayer(start.run.trace()).image(start.state))) {
      return false;
    }
    Optional<ShortRuns> recovered = brief.after(start.run, start.state);
    if (recovered.isEmpty()) {
      return false;
    }
    CrashableRun next = recovered.get().alone();
    tally.checkGuarantee(next, states(next));
    notes.cover(LossTable.WRITING_AFTER + (cutsPower() ? "a power loss" : "a kernel crash"));
    if (start.tearsAppend) {
      notes.cover(LossTable.TORN_APPEND);
    }
    return true;
  }

  private boolean cutsPower() {
    return tally.rows().containsKey(CrashClass.POWER);
  }

  private boolean isDecided() {
    return tally.loop().isOver() || tally.rows().keySet().stream().anyMatch(tally::isBroken);
  }

  /** The last suspicious state comes first, because it has all acknowledgements. */
  private List<CrashState> states(CrashableRun run) {
    List<CrashState> states =
        new ArrayList<>(StateSelection.spread(STATES, run.suspicious().reversed()));
    StateSelection.of(run.trace(), STATES / 2, random.nextLong())
        .forEach(chosen -> states.add(chosen.state()));
    // The check of a command knows no state within a second run.
    states.removeIf(state -> runs.ends() && run.acknowledged(run.trace().atNs(state.cut())) == 0);
    states.sort(Comparator.comparingInt(CrashState::cut));
    return states;
  }
}
