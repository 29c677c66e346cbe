package org.ackmark.results.judge.crash;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.results.judge.verdict.Evidence;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;

/**
 * Judges a whole crash test from its rows. Immutable.
 *
 * @param asked the kinds of crash that the user named; empty if the guarantees decide
 * @param complete whether the test ran to its end
 */
public record CrashAnswer(CrashResult result, Set<CrashClass> asked, boolean complete) {
  private enum Needed implements Evidence {
    WHOLE_TEST,
    CONTROLS,
    VALID_ROWS,
    /** Each log met the most severe crash that it claims to survive. */
    SEVERE_CRASH,
    ENOUGH_STATES
  }

  public Verdict verdict() {
    if (result.failures().stream().anyMatch(FailingState::fails)
        || result.rows().stream().anyMatch(CrashRow::fails)) {
      return new Verdict.Failed(new CrashAnswerText(result).failed());
    }
    return Verdict.passIf(Needed.class, this::gap, new CrashAnswerText(result).passed());
  }

  private Optional<Gap> gap(Needed needed) {
    return switch (needed) {
      case WHOLE_TEST ->
          Gap.unless(
              complete && !result.rows().isEmpty(),
              "the test did not finish",
              "continue it with --resume");
      case CONTROLS ->
          result.controls().stream()
              .filter(control -> !control.asIntended())
              .findFirst()
              .map(control ->
                  new Gap(
                      "the control \"%s\" failed on %s: %s"
                          .formatted(control.name(), control.fileSystem(), control.seen()),
                      "repeat the test on a quieter machine"));
      case VALID_ROWS ->
          firstGap(result.rows().stream().filter(row -> !row.hasVerdict() && isNeeded(row)));
      case SEVERE_CRASH ->
          result.rows().stream()
              .map(CrashRow::log)
              .filter(log -> asked.isEmpty() && !metSevereCrash(log))
              .findFirst()
              .map(log ->
                  new Gap(
                      "no power loss was tested" + (log.hasCheck() ? "" : " for " + log.variant()),
                      "run as root with /dev/fuse and loop devices, or use --class kill"));
      case ENOUGH_STATES -> firstGap(result.rows().stream().filter(CrashRow::hasVerdict));
    };
  }

  /** Not every log can run on a simulated disk, and a real one is as good. */
  private boolean isNeeded(CrashRow row) {
    return row.verdict() != CrashVerdict.SKIPPED
        || row.crashClass() != CrashClass.SIMULATED
        || asked.contains(CrashClass.SIMULATED);
  }

  private boolean metSevereCrash(CrashedLog log) {
    return !log.mayLose(CrashClass.KERNEL).isLimited()
        || result.rows().stream()
            .anyMatch(row ->
                row.log().equals(log) && row.hasVerdict() && row.crashClass() != CrashClass.KILL);
  }

  private static Optional<Gap> firstGap(Stream<CrashRow> rows) {
    for (CrashRow row : rows.toList()) {
      if (row.judged() instanceof Verdict.NotJudged(Gap gap)) {
        String where =
            row.log().hasCheck()
                ? ""
                : "for %s (%s, %s), "
                    .formatted(row.log().variant(), row.crashClass().label(), row.fileSystem());
        return Optional.of(new Gap(where + gap.reason(), gap.remedy()));
      }
    }
    return Optional.empty();
  }
}
