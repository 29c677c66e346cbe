package org.ackmark.results.judge.gate;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.judge.crash.Coverage;
import org.ackmark.results.judge.crash.CoverageText;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.FailingState;
import org.ackmark.results.judge.crash.LossLabels;
import org.ackmark.results.judge.crash.MeasuredLoad;
import org.ackmark.results.judge.verdict.CountedSyncs;
import org.ackmark.results.judge.verdict.Evidence;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;

/**
 * Judges whether the logs of a candidate build still keep their data. A log fails if the disk's
 * sync counts or a crash test contradict its guarantee. Immutable.
 *
 * @param observations the candidate's measurements
 * @param requested the crash tests of the candidate's code that the user has supplied
 * @param known further crash tests of that code; they can fail a log, but need not be conclusive
 * @param failures the failing states of all these tests
 */
public record GuaranteeCheck(
    List<Observation> observations,
    List<CrashRow> requested,
    List<CrashRow> known,
    List<FailingState> failures) {

  private enum Needed implements Evidence {
    CONCLUSIVE_CRASH_TESTS,
    SYNCS_OR_POWER_LOSS
  }

  public GuaranteeCheck {
    observations = List.copyOf(observations);
    requested = List.copyOf(requested);
    known = List.copyOf(known);
    failures = List.copyOf(failures);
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
    Verdict verdict = Verdict.passIf(Needed.class, this::gap, String.join("; ", tried));
    String limits =
        Phrases.joined(
            "; ",
            LossLabels.knownFlaws(tests().toList()).map("no new flaw, only "::concat).orElse(""),
            powerWasCut() ? "" : lesserEvidence() + "power loss not tested");
    return Optional.of(
        verdict instanceof Verdict.Passed passed && !limits.isEmpty()
            ? passed.only(limits)
            : verdict);
  }

  /** Beside a third-party log, Ackmark's own logs are only a yardstick. */
  private boolean powerWasCut() {
    List<Observation> others = observations.stream().filter(GuaranteeCheck::ofThirdParty).toList();
    List<Observation> judged = others.isEmpty() ? observations : others;
    return !hasThirdPartyStore()
        && judged.stream().anyMatch(this::survivedPowerLoss)
        && judged.stream()
            .filter(it -> it.point().guarantee() == Guarantee.POWER_LOSS)
            .allMatch(this::survivedPowerLoss);
  }

  private boolean hasThirdPartyStore() {
    return observations.stream()
        .filter(it -> MeasuredLoad.of(it).thirdParty())
        .filter(it -> it.knobs().value(CrashedLog.GROWS).isEmpty())
        .map(Observation::point)
        .anyMatch(Point::usesStore);
  }

  private String lesserEvidence() {
    if (counted().anyMatch(it -> CountedSyncs.of(it, observations).passed())) {
      return "syncs counted, ";
    }
    return passedTests().anyMatch(it -> it.crashClass() == CrashClass.KILL) ? "kills tested, " : "";
  }

  private List<String> violations() {
    List<String> violations = new ArrayList<>();
    Groups.by(observations, observation -> observation.point().variant())
        .forEach((log, own) ->
            own.stream()
                .flatMap(observation -> CountedSyncs.violation(observation).stream())
                .findFirst()
                .or(() -> lost(log))
                .ifPresent(why -> violations.add(log + ": " + why)));
    return violations;
  }

  private Optional<String> lost(String log) {
    return tests()
        .filter(row -> row.fails() && row.log().variant().equals(log))
        .findFirst()
        .map(row -> LossLabels.violation(row) + example(row));
  }

  /** Names the error, its group for the file of known flaws, and how to see it again. */
  private String example(CrashRow row) {
    List<FailingState> states =
        failures.stream()
            .filter(it -> it.fails() && it.variant().equals(row.log().variant()))
            .sorted(Comparator.comparing(it -> !it.of(row)))
            .toList();
    List<String> groups =
        states.stream()
            .flatMap(it -> Stream.ofNullable(it.group()))
            .map(FailingState.Group::name)
            .distinct()
            .toList();
    return states.isEmpty()
        ? ""
        : "; "
            + Phrases.joined(
                "; ",
                "for example: " + states.getFirst().found(),
                groups.isEmpty()
                    ? ""
                    : (groups.size() == 1 ? "failure group: " : "failure groups: ")
                        + String.join(", ", groups),
                "to replay it: " + states.getFirst().replay());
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
              .filter(it -> !survivedPowerLoss(it))
              .flatMap(it ->
                  missing(it.point().variant(), CountedSyncs.of(it, observations))
                      .map(gap -> uncovered(it, requested).findFirst().orElse(gap)))
              .findFirst();
    };
  }

  /** Returns the gap of the first measurement whose log has passed, but only under other loads. */
  private Optional<Gap> uncovered(List<CrashRow> tests) {
    return observations.stream().flatMap(it -> uncovered(it, tests)).findFirst();
  }

  private static Stream<Gap> uncovered(Observation observation, List<CrashRow> tests) {
    String log = observation.point().variant();
    MeasuredLoad load = MeasuredLoad.of(observation);
    List<CrashRow> rows =
        decisive(tests.stream().filter(row -> row.log().variant().equals(log)).toList());
    return rows.stream()
        .filter(_ -> rows.stream().noneMatch(load::isVouchedBy))
        .flatMap(row -> load.gap(row).stream())
        .map(gap -> new Gap(log + ": " + gap.reason(), gap.remedy()));
  }

  /** A test of power loss also shows kernel crashes, which neither replace nor spoil it. */
  private static List<CrashRow> decisive(List<CrashRow> rows) {
    List<CrashRow> power = rows.stream().filter(CrashRow::cutsPower).toList();
    return power.isEmpty() ? rows : power;
  }

  private static boolean ofThirdParty(Observation observation) {
    return MeasuredLoad.of(observation).thirdParty()
        || observation.metrics().containsKey(CountedSyncs.MAX_IN_FLIGHT);
  }

  private static Stream<Gap> missing(String log, Verdict verdict) {
    return verdict instanceof Verdict.NotJudged(Gap gap)
        ? Stream.of(new Gap(log + ": " + gap.reason(), gap.remedy()))
        : Stream.empty();
  }

  private boolean survivedPowerLoss(Observation observation) {
    return tests()
        .filter(row -> row.cutsPower() && row.log().variant().equals(observation.point().variant()))
        .anyMatch(MeasuredLoad.of(observation)::isVouchedBy);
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
        .forEach((log, rows) -> tried.add(log + " passed " + states(rows) + covered(log, rows)));
    uncovered(tests().toList()).ifPresent(gap -> tried.add(gap.text()));
    if (hasThirdPartyStore() && passedTests().findAny().isPresent()) {
      tried.add("only the log was crashed, not its store");
    }
    return tried;
  }

  private String covered(String log, List<CrashRow> rows) {
    List<MeasuredLoad> loads =
        observations.stream()
            .filter(it -> it.point().variant().equals(log))
            .map(MeasuredLoad::of)
            .toList();
    return Coverage.of(rows).map(it -> " with " + CoverageText.of(it, loads)).orElse("");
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
