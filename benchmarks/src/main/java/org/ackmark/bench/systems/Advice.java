package org.ackmark.bench.systems;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.objective.CrashKind;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.results.judge.systems.MeasuredSetting;
import org.ackmark.results.judge.systems.SettingLoss;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Slo;

/**
 * Determines which durability settings of a storage system lose no more than the user allows. It
 * never judges speed, which only the system itself can show. Immutable.
 *
 * @param bounds the required latency limits; absent if there are none
 * @param judged the settings whose documented data loss is acceptable, best first
 * @param left the number of settings that were excluded because they may lose too much data or are
 *     not advisable
 */
record Advice(StorageSystem system, String bounds, List<Judged> judged, int left) {
  private static final String NO_SPEED = "its speed is not judged";

  Advice {
    judged = List.copyOf(judged);
  }

  /**
   * A setting and whether it meets the requirement.
   *
   * @param reason why it is not known to meet it; absent otherwise
   */
  record Judged(DurabilitySetting setting, Outcome outcome, String reason) {
    /** Returns whether nothing but its speed is in doubt. */
    boolean losesLittleEnough() {
      return reason == null || reason.equals(NO_SPEED);
    }
  }

  private enum Needed implements org.ackmark.results.judge.verdict.Evidence {
    SOURCE,
    NO_COUNTEREXAMPLE,
    TESTED_LIKE_ITS_RIVALS
  }

  /** Judges the settings of a system, given the measurements of that system. */
  static Advice of(StorageSystem system, Requirement asked, List<MeasuredSetting> tested) {
    List<DurabilitySetting> allowed =
        system.settings().stream()
            .filter(DurabilitySetting::advisable)
            .filter(each -> each.loses().bound(asked.crash()).within(asked.maxLoss()))
            .toList();
    List<MeasuredSetting> relevant = asked.crash() == CrashKind.POWER ? tested : List.of();
    boolean anyRefuted = allowed.stream().anyMatch(each -> isRefuted(each, relevant));
    List<Judged> judged =
        allowed.stream()
            .map(each ->
                each.onlyIf() != null
                    ? conditional(each, system)
                    : judged(each, verdict(each, relevant, anyRefuted), asked))
            .sorted(
                Comparator.comparing((Judged each) -> !each.losesLittleEnough())
                    .thenComparing(each -> each.setting().onlyIf() != null)
                    .thenComparing(each -> each.setting().topology() != null)
                    .thenComparing(each -> !each.setting().usual())
                    .thenComparing(each -> !isTested(each.setting(), tested))
                    .thenComparing(each -> each.setting().guarantee(), Comparator.reverseOrder()))
            .toList();
    String bounds = asked.slo().map(Slo::toString).orElse(null);
    return new Advice(system, bounds, judged, system.settings().size() - judged.size());
  }

  /** The user's lines lack a part of this setting, so it says nothing in their favour. */
  private static Judged conditional(DurabilitySetting setting, StorageSystem system) {
    boolean described = system.settings().stream().anyMatch(each -> each.onlyIf() == null);
    return new Judged(
        setting, described ? Outcome.NOT_MET : Outcome.INCONCLUSIVE, "only if " + setting.onlyIf());
  }

  private static Judged judged(DurabilitySetting setting, Verdict loss, Requirement asked) {
    if (!loss.passed()) {
      return new Judged(setting, Outcome.INCONCLUSIVE, loss.sentence());
    }
    return asked.slo().isEmpty() && asked.ratePerSecond().isEmpty()
        ? new Judged(setting, Outcome.MET, null)
        : new Judged(setting, Outcome.INCONCLUSIVE, NO_SPEED);
  }

  private static Verdict verdict(
      DurabilitySetting setting, List<MeasuredSetting> tested, boolean anyRefuted) {
    return Verdict.passIf(
        Needed.class,
        needed ->
            switch (needed) {
              case SOURCE ->
                  Gap.unless(
                      setting.evidence() != Evidence.UNVERIFIED,
                      "its guarantee is unverified",
                      "test it with ackmark crash");
              case NO_COUNTEREXAMPLE ->
                  Gap.unless(
                      !isRefuted(setting, tested),
                      "a crash test contradicts its documentation",
                      "see ackmark systems");
              case TESTED_LIKE_ITS_RIVALS ->
                  Gap.unless(
                      !anyRefuted || isTested(setting, tested),
                      "another setting failed its crash test, and this one has had none",
                      "test it with ackmark crash");
            },
        "its documented loss is within the requirement");
  }

  private static Stream<SettingLoss> losses(
      DurabilitySetting setting, List<MeasuredSetting> tested) {
    return tested.stream()
        .filter(each -> each.setting().equals(setting.title()))
        .flatMap(each -> each.losses().stream());
  }

  private static boolean isTested(DurabilitySetting setting, List<MeasuredSetting> tested) {
    return losses(setting, tested).findAny().isPresent();
  }

  private static boolean isRefuted(DurabilitySetting setting, List<MeasuredSetting> tested) {
    return losses(setting, tested).anyMatch(SettingLoss::isBeyondDocumented);
  }

  /** Returns the setting to take as far as loss is concerned; empty if none is known to be safe. */
  Optional<DurabilitySetting> taken() {
    return judged.stream().filter(Judged::losesLittleEnough).map(Judged::setting).findFirst();
  }

  Outcome outcome() {
    return judged.isEmpty() ? Outcome.NOT_MET : judged.getFirst().outcome();
  }
}
