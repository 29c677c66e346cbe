package org.ackmark.results.ci;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.BackgroundPlace;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Observation;
import org.ackmark.results.Point;
import org.ackmark.results.Quantities;
import org.ackmark.results.answer.ThirdPartyComparison;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.verdict.CountedSyncs;
import org.ackmark.results.verdict.Evidence;
import org.ackmark.results.verdict.Gap;
import org.ackmark.results.verdict.Verdict;

/**
 * Judges whether the logs of a candidate build still keep their data. A log fails if the disk's
 * sync counts or a crash test contradict its guarantee, or if it guarantees less than its base.
 * Immutable.
 *
 * @param observations the candidate's measurements
 * @param before the points of the base
 * @param requested the crash tests of the candidate's code that the user has supplied
 * @param known further crash tests of that code; they can fail a log, but need not be conclusive
 */
public record GuaranteeCheck(
    List<Observation> observations,
    List<Point> before,
    List<CrashRow> requested,
    List<CrashRow> known) {

  private enum Needed implements Evidence {
    CONCLUSIVE_CRASH_TESTS,
    SYNCS_OR_POWER_LOSS
  }

  public GuaranteeCheck {
    observations = List.copyOf(observations);
    before = List.copyOf(before);
    requested = List.copyOf(requested);
    known = List.copyOf(known);
  }

  /** Returns the verdict; empty if no guarantee was tested, and none needs a test. */
  public Optional<Verdict> verdict() {
    List<String> violations = violations();
    if (!violations.isEmpty()) {
      return Optional.of(new Verdict.Failed(String.join("; ", violations)));
    }
    List<String> tried = tried();
    if (tried.isEmpty() && Stream.of(Needed.values()).allMatch(it -> gap(it).isEmpty())) {
      return Optional.empty();
    }
    if (passedTests().noneMatch(GuaranteeCheck::cutsPower)) {
      tried.add("no power loss was tested");
    }
    return Optional.of(Verdict.passIf(Needed.class, this::gap, String.join("; ", tried)));
  }

  private List<String> violations() {
    List<String> violations = new ArrayList<>();
    Groups.by(observations, observation -> observation.point().variant())
        .forEach((log, own) ->
            own.stream()
                .flatMap(observation -> CountedSyncs.violation(observation).stream())
                .findFirst()
                .or(() -> lost(log))
                .or(() -> weakened(log, own))
                .ifPresent(why -> violations.add(log + ": " + why)));
    return violations;
  }

  private Optional<String> lost(String log) {
    return tests()
        .filter(row -> row.broken() && row.log().variant().equals(log))
        .findFirst()
        .map(row ->
            "%s on %s: %s".formatted(row.crashClass().happened(), row.fileSystem(), row.reason()));
  }

  private Optional<String> weakened(String log, List<Observation> own) {
    Guarantee now = strongest(own.stream().map(Observation::point)).orElseThrow();
    return strongest(before.stream().filter(it -> it.variant().equals(log)))
        .filter(was -> was.compareTo(now) > 0)
        .map(was ->
            "its guarantee was lowered from '%s' to '%s'".formatted(was.label(), now.label()));
  }

  private static Optional<Guarantee> strongest(Stream<Point> points) {
    return points.map(Point::guarantee).max(Comparator.naturalOrder());
  }

  private Optional<Gap> gap(Needed needed) {
    return switch (needed) {
      case CONCLUSIVE_CRASH_TESTS ->
          Groups.by(requested, row -> row.log().variant()).values().stream()
              .map(GuaranteeCheck::decisive)
              .filter(rows -> rows.stream().noneMatch(row -> row.judged().passed()))
              .flatMap(List::stream)
              .flatMap(row -> missing(row.log().variant(), row.judged()))
              .findFirst();
      // Ackmark's own logs have their crash tests in its build.
      case SYNCS_OR_POWER_LOSS ->
          counted()
              .filter(GuaranteeCheck::ofThirdParty)
              .filter(it -> !survivedPowerLoss(it.point().variant()))
              .flatMap(it -> missing(it.point().variant(), CountedSyncs.of(it, observations)))
              .findFirst();
    };
  }

  /** A test of power loss also shows kernel crashes, which neither replace nor spoil it. */
  private static List<CrashRow> decisive(List<CrashRow> rows) {
    List<CrashRow> power = rows.stream().filter(GuaranteeCheck::cutsPower).toList();
    return power.isEmpty() ? rows : power;
  }

  private static boolean ofThirdParty(Observation observation) {
    return observation.knobs().value(ThirdPartyComparison.RIVAL).isPresent()
        || observation.metrics().containsKey(CountedSyncs.MAX_IN_FLIGHT);
  }

  private static Stream<Gap> missing(String log, Verdict verdict) {
    return verdict instanceof Verdict.NotJudged(Gap gap)
        ? Stream.of(new Gap(log + ": " + gap.reason(), gap.remedy()))
        : Stream.empty();
  }

  private boolean survivedPowerLoss(String log) {
    return passedTests().anyMatch(row -> cutsPower(row) && row.log().variant().equals(log));
  }

  private static boolean cutsPower(CrashRow row) {
    return row.crashClass() == CrashClass.POWER || row.crashClass() == CrashClass.SIMULATED;
  }

  private List<String> tried() {
    List<String> tried = new ArrayList<>();
    String logs =
        counted()
            .filter(observation -> CountedSyncs.of(observation, observations).passed())
            .map(observation -> observation.point().variant())
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    if (!logs.isEmpty()) {
      tried.add("the kernel counted enough syncs for the commits of " + logs);
    }
    Groups.by(passedTests().toList(), row -> row.log().variant())
        .forEach((log, rows) -> tried.add(log + " passed " + states(rows)));
    return tried;
  }

  private static String states(List<CrashRow> rows) {
    long states = rows.stream().mapToLong(row -> row.outcome().statesDistinct()).sum();
    return rows.stream()
        .map(row -> row.crashClass().label())
        .distinct()
        .collect(Collectors.joining(", ", Quantities.count(states, "crash state") + " (", ")"));
  }

  private Stream<Observation> counted() {
    return observations.stream()
        .filter(
            it -> BackgroundPlace.of(it.point()) == BackgroundPlace.ALONE) // others have no counts
        .filter(it -> CountedSyncs.applyTo(it.point()) && it.cost().commits() != null);
  }

  private Stream<CrashRow> passedTests() {
    return tests().filter(row -> row.judged().passed());
  }

  private Stream<CrashRow> tests() {
    return Stream.concat(requested.stream(), known.stream()).distinct();
  }
}
