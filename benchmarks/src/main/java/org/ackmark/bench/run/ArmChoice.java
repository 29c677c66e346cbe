package org.ackmark.bench.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.subject.Handicap;
import org.ackmark.results.model.Arm;

/**
 * The builds that the user wants to compare within one benchmark run. Immutable.
 *
 * @param against the build of Ackmark to use as the baseline, given as a jar or a Git reference;
 *     empty if no other build is compared
 * @param handicaps deliberately slowed copies of the current build, each given as {@code
 *     name:handicap}
 * @param logs two builds of the user's logs; empty if all arms have the same plugins
 */
record ArmChoice(Optional<String> against, List<String> handicaps, Optional<LogBuilds> logs) {
  /** Measures only this build, once. */
  static final ArmChoice ONE = new ArmChoice(Optional.empty(), List.of());

  static final String BASE = "base";
  static final String CANDIDATE = "candidate";
  static final String CONTROL = "base-again";

  /** Chooses builds of Ackmark. */
  ArmChoice(Optional<String> against, List<String> handicaps) {
    this(against, handicaps, Optional.empty());
  }

  /**
   * Returns the arms in order; empty if there is nothing to compare. The arms always include a
   * control, which is the base measured again.
   *
   * @throws UsageException if a handicap can't be parsed
   */
  List<RunArm> arms() {
    List<RunArm> arms = new ArrayList<>();
    if (against.isEmpty() && logs.isEmpty() && handicaps.isEmpty()) {
      return arms;
    }
    String other = against.orElse(null);
    arms.add(new RunArm(BASE, Arm.Role.BASE, other, Optional.empty()));
    if (other != null || logs.isPresent()) {
      arms.add(new RunArm(CANDIDATE, Arm.Role.CANDIDATE, null, Optional.empty()));
    }
    arms.add(new RunArm(CONTROL, Arm.Role.CONTROL, other, Optional.empty()));
    handicaps.forEach(text -> arms.add(handicapped(text)));
    requireDistinct(arms);
    return arms;
  }

  private static RunArm handicapped(String text) {
    int colon = text.indexOf(':');
    if (colon < 1) {
      throw new UsageException(
          "handicap '" + text + "' has no name: write name:handicap, as in slow:syncDelay=40us");
    }
    String name = text.substring(0, colon);
    if (!name.matches("[A-Za-z0-9][A-Za-z0-9.-]{0,30}")) {
      throw new UsageException(
          "handicap name '" + name + "' must be at most 31 letters, digits, dots and hyphens");
    }
    try {
      Handicap handicap = Handicap.parse(text.substring(colon + 1));
      return new RunArm(name, Arm.Role.CANDIDATE, null, Optional.of(handicap));
    } catch (IllegalArgumentException e) {
      throw new UsageException(e.getMessage());
    }
  }

  private static void requireDistinct(List<RunArm> arms) {
    for (RunArm arm : arms) {
      if (arms.stream().filter(other -> other.name().equals(arm.name())).count() > 1) {
        throw new UsageException("two compared builds are named '" + arm.name() + "'");
      }
    }
  }
}
