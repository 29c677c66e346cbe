package org.ackmark.results.judge.verdict;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.ackmark.results.model.Checks;

/**
 * Evidence that is missing. Immutable.
 *
 * @param reason what could not be observed, as a clause without a full stop
 * @param remedy what the user can do about it, as an imperative clause without a full stop
 */
public record Gap(String reason, String remedy) {
  public Gap {
    Checks.text("reason", reason);
    Checks.text("remedy", remedy);
  }

  /** Returns a gap unless the evidence is present. */
  public static Optional<Gap> unless(boolean present, String reason, String remedy) {
    return present ? Optional.empty() : Optional.of(new Gap(reason, remedy));
  }

  /** Returns the first gap that these checks found. */
  public static Optional<Gap> first(List<Optional<Gap>> checks) {
    return checks.stream().flatMap(Optional::stream).findFirst();
  }

  public String text() {
    return reason + "; " + remedy;
  }

  /** Returns the gap of the first test, unless one of the tests has the evidence. */
  public static <T> Optional<Gap> ofAll(List<T> tests, Function<T, Optional<Gap>> gap) {
    boolean all = tests.stream().map(gap).allMatch(Optional::isPresent);
    return tests.stream().filter(_ -> all).findFirst().flatMap(gap);
  }
}
