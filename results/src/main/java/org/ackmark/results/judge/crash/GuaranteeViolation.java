package org.ackmark.results.judge.crash;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Describes a durability guarantee that was violated in a crash test, for both the terminal and the
 * HTML report. Immutable.
 *
 * @param title names the tested log or program, the kind of crash and the amount lost
 * @param state the post-crash disk state that best explains the violation; empty if none was saved
 * @param repeated whether an earlier violation by the same log or program has the same cause
 */
public record GuaranteeViolation(String title, Optional<FailingState> state, boolean repeated) {
  /**
   * Returns one for each broken row, and for each failing state that belongs to no row. Those with
   * a cause come first.
   */
  public static List<GuaranteeViolation> of(CrashResult result) {
    List<GuaranteeViolation> all = new ArrayList<>();
    Set<List<String>> seen = new HashSet<>();
    List<FailingState> others = new ArrayList<>(result.failures());
    for (CrashRow row : result.rows().stream().filter(CrashRow::fails).toList()) {
      Optional<FailingState> best =
          others.stream()
              .filter(state -> state.of(row) && state.fails())
              .min(Comparator.comparing(state -> firstCause(state).isEmpty()));
      String title =
          title(result, row.log().variant(), row.crashClass(), row.fileSystem(), row.reason());
      all.add(new GuaranteeViolation(title, best, best.filter(s -> repeats(s, seen)).isPresent()));
      others.removeIf(state -> state.of(row) && state.group() == null);
      best.ifPresent(others::remove);
    }
    for (FailingState state : others) {
      String kind = state.fails() ? "a further kind of failure" : "a known flaw";
      String lost = state.group() == null ? state.found() : kind;
      String title = title(result, state.variant(), state.crashClass(), state.fileSystem(), lost);
      all.add(new GuaranteeViolation(title, Optional.of(state), repeats(state, seen)));
    }
    all.sort(
        Comparator.comparing(GuaranteeViolation::isKnown)
            .thenComparing(each -> each.state.flatMap(GuaranteeViolation::firstCause).isEmpty())
            .thenComparing(each -> each.state.isEmpty()));
    return all;
  }

  /** Returns whether the user has accepted it. */
  public boolean isKnown() {
    return state.filter(it -> !it.fails()).isPresent();
  }

  private static String title(
      CrashResult result, String variant, CrashClass crash, String fileSystem, String lost) {
    return "%s%s on %s: %s"
        .formatted(result.hasCheck() ? "" : variant + ", ", crash.happened(), fileSystem, lost);
  }

  private static boolean repeats(FailingState state, Set<List<String>> seen) {
    if (state.group() != null) {
      return !seen.add(List.of(state.variant(), state.group().name()));
    }
    // Numbers differ between states: those of acknowledgements, and those in names of files.
    return firstCause(state)
        .map(cause -> List.of(state.variant(), cause.sentence().replaceAll("[0-9]+", "0")))
        .filter(cause -> !seen.add(cause))
        .isPresent();
  }

  private static Optional<Cause> firstCause(FailingState state) {
    return Optional.ofNullable(state.diagnosis()).flatMap(why -> why.proved().stream().findFirst());
  }
}
