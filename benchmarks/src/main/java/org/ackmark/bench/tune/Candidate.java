package org.ackmark.bench.tune;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.objective.CrashKind;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.profile.KnobTexts;
import org.ackmark.bench.replicas.Replication;
import org.ackmark.bench.subject.VariantSetup;
import org.ackmark.quorum.Quorum;
import org.ackmark.results.Metric;
import org.ackmark.results.crash.LossBound;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.spi.LogProvider;

/**
 * A setting that might be the answer. Immutable.
 *
 * @param options the variant and its knobs; without a meaning for a foreign log
 * @param inUse whether it is the one in use today
 * @param replication how copies are kept and acknowledged; empty for a single log
 * @param foreign the provider of a foreign log; empty for a variant
 */
record Candidate(
    WalOptions options,
    boolean inUse,
    Optional<Replication> replication,
    Optional<LogProvider> foreign) {
  Candidate(WalOptions options, boolean inUse, Optional<Replication> replication) {
    this(options, inUse, replication, Optional.empty());
  }

  static Candidate of(WalOptions options) {
    return new Candidate(options, false, Optional.empty());
  }

  static Candidate of(LogProvider foreign) {
    WalOptions likeness = VariantSetup.foreign(foreign.name(), foreign.guarantee()).options();
    return new Candidate(likeness, false, Optional.empty(), Optional.of(foreign));
  }

  TestedLog log() {
    return foreign.map(log -> TestedLog.foreign(log.name())).orElseGet(() -> TestedLog.of(options));
  }

  /** Returns the most that it promises to lose in the crash that the requirement names. */
  LossBound promisedLoss(Requirement requirement) {
    CrashKind crash = requirement.crash();
    if (replication.isEmpty()) {
      return log().log().mayLose(crash.crashClass());
    }
    return requirement.replicas().orElseThrow().keeps(replication.get(), variant(), crash)
        ? LossBound.NOTHING
        : LossBound.ANYTHING;
  }

  /** Returns the log for measurements. */
  VariantSetup setup() {
    return foreign
        .map(log -> VariantSetup.foreign(log.name(), log.guarantee()))
        .orElseGet(() -> new VariantSetup(label(), Metric.COMMITS_PER_SECOND, options));
  }

  /** Whether both are one setting, whoever uses it. */
  boolean isSame(Candidate other) {
    return options.equals(other.options)
        && replication.equals(other.replication)
        && foreign.equals(other.foreign);
  }

  Variant variant() {
    return options.variant();
  }

  /** Returns the level at which it acknowledges. */
  Level level() {
    return replication.map(on -> on.quorum().level()).orElse(variant().level());
  }

  /** Returns the number of changes from the default log; a variant or a knob is one each. */
  int changes() {
    boolean usual = variant() == Variant.GROUP && foreign.isEmpty();
    return KnobTexts.changed(options).size() + (usual ? 0 : 1);
  }

  /**
   * For people, such as {@code async (interval 5ms, maxLag 10ms)}, or {@code group on 3/2/2 synced}
   * with N, R, W and the level of the acknowledgements.
   */
  String title() {
    return text(KnobTexts.changed(options)) + place();
  }

  /** Returns the title without the value of one knob. */
  String titleWithout(SearchKnob knob) {
    Map<String, String> changed = KnobTexts.changed(options);
    changed.keySet().removeIf(key -> key.endsWith("." + knob.key()));
    return text(changed) + place();
  }

  private String place() {
    return replication.map(on -> " on " + copies(on.quorum())).orElse("");
  }

  private static String copies(Quorum quorum) {
    return "%s/%s/%s %s"
        .formatted(
            quorum.n(), quorum.r(), quorum.w(), quorum.level().name().toLowerCase(Locale.ROOT));
  }

  private String text(Map<String, String> changed) {
    if (foreign.isPresent()) {
      return foreign.get().name();
    }
    return changed.isEmpty()
        ? variant().label()
        : changed.entrySet().stream()
            .map(knob -> knob.getKey().replaceFirst("^[^.]*\\.", "") + " " + knob.getValue())
            .collect(Collectors.joining(", ", variant().label() + " (", ")"));
  }

  /** Of the log alone, for names of files, such as {@code async-interval-5ms-maxlag-10ms}. */
  String label() {
    return foreign.isPresent()
        ? foreign.get().name()
        : text(KnobTexts.changed(options))
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9.]+", "-")
            .replaceAll("-$", "");
  }
}
