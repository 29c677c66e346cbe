package org.ackmark.bench.crash;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.text.TableStyle;

/**
 * The planned tests of {@code ackmark crash} and their duration, as printed by {@code --dry-run}.
 * Immutable.
 *
 * @param subjects the names of the logs or the program to be tested
 * @param timeNs the total duration of all tests; null if any test has no time limit
 * @param leftOut the reason why the tests on real file systems are skipped; null if those tests
 *     will run or were not requested
 */
record CrashPlan(List<String> subjects, List<Step> steps, Long timeNs, String leftOut) {
  /**
   * One lab of the run. It ends at whichever limit it reaches first.
   *
   * @param states the limit for each subject; null if there is none
   * @param timeNs the limit for all subjects together; null if there is none
   */
  record Step(String title, Long states, Long timeNs) {
    static Step of(String title, StateBudget budget, int turns) {
      return new Step(
          title,
          budget.states() == Long.MAX_VALUE ? null : budget.states(),
          budget.timeNs() == Long.MAX_VALUE ? null : budget.timeNs() * turns);
    }

    String text() {
      List<String> limits = new ArrayList<>();
      if (states != null) {
        limits.add(Quantities.count(states, "state") + " each");
      }
      if (timeNs != null) {
        limits.add(Quantities.duration(timeNs));
      }
      return title + ": " + String.join(", or ", limits);
    }
  }

  static CrashPlan of(CrashOptions options) throws IOException {

    List<String> subjects = options.anySubjects().stream().map(Lab.Subject::label).toList();
    List<Step> steps = new ArrayList<>();
    options
        .cost()
        .ifPresent(cost -> steps.add(new Step("measuring commit cost", null, cost.timeNs())));
    Map<String, CrashClass> labs = new LinkedHashMap<>();
    labs.put(Labs.KILLED, CrashClass.KILL);
    labs.put(Labs.SIMULATED, CrashClass.SIMULATED);
    ToLongFunction<CrashClass> seconds =
        kind -> CrashExtent.secondsForVerdicts(kind, options.anySubjects());
    labs.values().removeIf(kind -> !Labs.wants(options, kind) || seconds.applyAsLong(kind) == 0);
    Optional<String> missing = Labs.leftOut(options);
    if (missing.isEmpty()) {
      for (CrashClass kind : Labs.onRealFileSystems(options)) {
        RealFileSystems.titles(options, kind).forEach(title -> labs.put(title, kind));
      }
    }
    long whole = labs.values().stream().mapToLong(seconds).sum();
    labs.forEach((title, kind) ->
        steps.add(
            options
                .timeNs()
                .map(ns ->
                    new Step(title, null, LabSchedule.share(ns, seconds.applyAsLong(kind), whole)))
                .orElseGet(() ->
                    Step.of(title, options.budget(kind), LabSchedule.turns(kind, subjects)))));
    boolean timed = steps.stream().allMatch(step -> step.timeNs != null);
    Long timeNs = timed ? steps.stream().mapToLong(Step::timeNs).sum() : null;
    return new CrashPlan(subjects, steps, timeNs, missing.orElse(null));
  }

  String text(TableStyle style) {
    boolean fixed = steps.stream().allMatch(step -> step.states == null);
    String time =
        timeNs == null
            ? "with no time limit"
            : "for about "
                + Quantities.duration(timeNs)
                + (fixed
                    ? " in all, beginning with what each verdict needs"
                    : ", plus time for controls, fault injection and the crashes that a verdict"
                        + " needs");
    List<String> lines = new ArrayList<>();
    lines.addAll(style.wrapped("Would crash " + String.join(", ", subjects) + " " + time + ".", 0));
    steps.forEach(step -> lines.add("  " + step.text()));
    if (leftOut != null) {
      lines.addAll(style.wrapped(RealFileSystems.LEFT_OUT + leftOut, 2));
    }
    return String.join("\n", lines) + "\n";
  }
}
