package org.ackmark.bench.systems;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.ackmark.bench.objective.CrashKind;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.objective.Slo;
import org.ackmark.bench.systems.MeasuredVariant.Load;
import org.ackmark.results.Objective.Outcome;
import org.ackmark.results.systems.MeasuredSetting;
import org.ackmark.results.verdict.Gap;
import org.ackmark.results.verdict.Verdict;

/**
 * Determines which durability settings of a storage system meet the user's requirement. The
 * performance of each setting is an estimate. The setting is matched to an Ackmark log variant that
 * syncs in the same way, and that variant's benchmark results on this machine are used. Immutable.
 *
 * @param bounds the required latency limits; absent if there are none
 * @param judged the settings whose possible data loss is acceptable, best first
 * @param left the number of settings that were excluded because they may lose too much data or are
 *     not advisable
 */
record Advice(StorageSystem system, String bounds, List<Judged> judged, int left) {

  Advice {
    judged = List.copyOf(judged);
  }

  /**
   * A setting and whether it meets the requirement.
   *
   * @param load the measured load that decided; absent if none was needed or measured
   * @param reason why it is not judged although it is fast enough; absent otherwise
   */
  record Judged(DurabilitySetting setting, Outcome outcome, Load load, String reason) {
    Judged(DurabilitySetting setting, Outcome outcome, Load load) {
      this(setting, outcome, load, null);
    }
  }

  private enum Needed implements org.ackmark.results.verdict.Evidence {
    SOURCE,
    NO_COUNTEREXAMPLE,
    REAL_SYNCS
  }

  static Advice of(
      StorageSystem system,
      Requirement asked,
      Map<String, MeasuredVariant> here,
      List<MeasuredSetting> tested) {
    List<Judged> judged =
        system.settings().stream()
            .filter(DurabilitySetting::advisable)
            .filter(each -> each.loses().bound(asked.crash()).within(asked.maxLoss()))
            .map(each -> judged(each, asked, here.get(each.variant()), tested))
            .sorted(
                Comparator.comparing(Judged::outcome)
                    .thenComparing(each -> !each.setting().usual())
                    .thenComparing(each -> each.setting().guarantee(), Comparator.reverseOrder()))
            .toList();
    String bounds = asked.slo().map(Slo::toString).orElse(null);
    return new Advice(system, bounds, judged, system.settings().size() - judged.size());
  }

  private static Judged judged(
      DurabilitySetting setting,
      Requirement asked,
      MeasuredVariant measured,
      List<MeasuredSetting> tested) {
    Judged speed = bySpeed(setting, asked, measured);
    if (speed.outcome() != Outcome.MET) {
      return speed;
    }
    boolean refuted =
        asked.crash() == CrashKind.POWER
            && tested.stream()
                .filter(each -> each.setting().equals(setting.title()))
                .flatMap(each -> each.losses().stream())
                .anyMatch(loss -> loss.isBeyondDocumented() && !loss.keptAcknowledged());
    Verdict verdict =
        Verdict.passIf(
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
                          !refuted,
                          "a crash test contradicts its documentation",
                          "see ackmark systems");
                  case REAL_SYNCS ->
                      Optional.ofNullable(speed.load())
                          .filter(_ -> setting.loses().bound(CrashKind.POWER).isLimited())
                          .map(_ -> measured.droppedSyncs());
                },
            "its documented loss is within the requirement");
    return verdict.passed()
        ? speed
        : new Judged(setting, Outcome.INCONCLUSIVE, speed.load(), verdict.sentence());
  }

  private static Judged bySpeed(
      DurabilitySetting setting, Requirement asked, MeasuredVariant measured) {
    if (asked.slo().isEmpty() && asked.ratePerSecond().isEmpty()) {
      return new Judged(setting, Outcome.MET, null);
    }
    if (measured == null || !setting.costsAsVariant()) {
      return new Judged(setting, Outcome.INCONCLUSIVE, null);
    }
    return measured.loads().stream()
        .map(load -> costing(load, setting.syncs()))
        .map(load -> new Judged(setting, outcome(load, asked), load))
        .min(Comparator.comparing(Judged::outcome))
        .orElseThrow();
  }

  /** Returns the load as it would be if each group waited for this many syncs. */
  private static Load costing(Load load, int syncs) {
    return new Load(load.writers(), load.commitsPerSecond() / syncs, load.latency().times(syncs));
  }

  private static Outcome outcome(Load load, Requirement asked) {
    OptionalLong rate = asked.ratePerSecond();
    Outcome fastEnough =
        rate.isEmpty() || load.commitsPerSecond() >= rate.getAsLong()
            ? Outcome.MET
            : Outcome.NOT_MET;
    Outcome soonEnough = asked.slo().map(slo -> slo.outcome(load.latency())).orElse(Outcome.MET);
    return Outcome.ofAll(Stream.of(fastEnough, soonEnough));
  }

  /** Describes a load, including the latencies that were checked. */
  String words(Load load) {
    return bounds == null ? load.words() : load.words(Slo.parse(bounds));
  }

  /** Returns the settings that a new run on this machine would decide. */
  Stream<DurabilitySetting> unmeasured() {
    return judged.stream()
        .filter(each -> each.outcome() == Outcome.INCONCLUSIVE && each.reason() == null)
        .filter(each -> each.load() == null || each.load().predates(Slo.parse(bounds)))
        .map(Judged::setting)
        .filter(DurabilitySetting::costsAsVariant);
  }

  /** Returns the recommended setting; empty if none is known to meet the requirement. */
  Optional<DurabilitySetting> taken() {
    return judged.stream()
        .filter(each -> each.outcome() == Outcome.MET)
        .map(Judged::setting)
        .findFirst();
  }

  Outcome outcome() {
    return judged.stream()
        .map(Judged::outcome)
        .min(Comparator.naturalOrder())
        .orElse(Outcome.NOT_MET);
  }
}
