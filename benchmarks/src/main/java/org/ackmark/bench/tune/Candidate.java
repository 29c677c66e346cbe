package org.ackmark.bench.tune;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.ackmark.bench.input.Label;
import org.ackmark.bench.objective.CrashKind;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.profile.KnobTexts;
import org.ackmark.bench.profile.TunedFile;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.Sharding;
import org.ackmark.quorum.Quorum;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Terms;
import org.ackmark.results.model.Zoning;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.spi.LogProvider;

/**
 * A log configuration that {@code ackmark tune} may recommend. Immutable.
 *
 * @param log a third-party or built-in log. The name of a built-in log includes its tuned
 *     parameters, as in {@code async-interval-5ms-maxlag-10ms}
 * @param inUse whether this is the configuration that the user currently runs
 */
record Candidate(LogSpec log, boolean inUse) {
  static Candidate of(WalOptions options, boolean inUse, Optional<Replication> replication) {
    String name =
        text(options, KnobTexts.changed(options))
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9.]+", "-")
            .replaceAll("-$", "");
    return new Candidate(LogSpec.of(name, options).on(replication), inUse);
  }

  static Candidate of(WalOptions options) {
    return of(options, false, Optional.empty());
  }

  static Candidate of(LogProvider foreign) {
    return new Candidate(LogSpec.of(foreign), false);
  }

  /** Returns it on shards. A setting in use keeps its sizes. */
  Candidate on(Sharding sharding) {
    LogSpec sharded = sharding.of(log);
    return isForeign() || inUse
        ? new Candidate(log.onShards(sharded.shards()), inUse)
        : new Candidate(sharded, false).with(sharded.options().orElseThrow());
  }

  /** Returns other options on the same replicas or shards. */
  Candidate with(WalOptions options) {
    return new Candidate(of(options, false, log.replication()).log.onShards(log.shards()), false);
  }

  boolean isForeign() {
    return log.provider().isPresent();
  }

  /** Returns the options. Must not be called for a third-party log, which has none. */
  WalOptions options() {
    return log.options().orElseThrow();
  }

  /** Returns what {@code tuned.yaml} holds; for a third-party log, in its own terms. */
  Map<String, String> settings() {
    return log.provider().map(TunedFile::settingsOf).orElseGet(() -> options().settings());
  }

  /** Returns whether it has replicas that acknowledge before they sync. */
  boolean hasUnsyncedReplicas() {
    return log.replication().isPresent() && log.level() != Level.SYNCED;
  }

  /** Returns the most that it may lose in the crash that the requirement names. */
  LossBound promisedLoss(Requirement requirement) {
    CrashKind crash = requirement.crash();
    if (log.replication().isEmpty()) {
      return log.mayLose(crash.crashClass()).onShards(log.shards());
    }
    return requirement.replicas().orElseThrow().of(log.replication().get()).mayLose(log, crash);
  }

  /** Returns W and N, as in {@code 2 of 3}, or without replicas the number of shards. */
  String alternative() {
    return log.replication()
        .map(on -> Terms.quorum(on.quorum().w(), log.replicas()))
        .orElse(Quantities.count(log.shards(), "shard"));
  }

  /** Returns whether both are the same setting, in use or not. */
  boolean isSame(Candidate other) {
    return log.equals(other.log);
  }

  /** Returns the number of changes from the default log. The variant and each knob count as one. */
  int changes() {
    return log.options()
        .map(it -> KnobTexts.changed(it).size() + (it.variant() == Variant.GROUP ? 0 : 1))
        .orElse(1);
  }

  /**
   * Returns a title such as {@code async (interval 5ms, maxLag 10ms)}, or {@code group on 3/2/2
   * synced} with N, R, W and the level of the acknowledgements.
   */
  String title() {
    return title(_ -> true);
  }

  /** Returns the title without the value of one knob. */
  String titleWithout(SearchKnob knob) {
    return title(key -> !key.contains("." + knob.key()));
  }

  /** Returns the title without any knobs. */
  String shortTitle() {
    return title(_ -> false);
  }

  private String title(Predicate<String> shownKnobs) {
    if (isForeign()) {
      return log.label();
    }
    Map<String, String> changed = KnobTexts.changed(options());
    changed.keySet().removeIf(shownKnobs.negate());
    return text(options(), changed)
        + log.replication()
            .map(on -> " on " + text(on.quorum()) + emulated(on))
            .orElse(log.shards() == 1 ? "" : " on " + alternative());
  }

  private static String emulated(Replication replication) {
    return replication.zoning().filter(Zoning::emulated).isPresent() ? " (emulated)" : "";
  }

  private static String text(Quorum quorum) {
    return "%s/%s/%s %s".formatted(quorum.n(), quorum.r(), quorum.w(), Label.of(quorum.level()));
  }

  private static String text(WalOptions options, Map<String, String> changed) {
    String variant = options.variant().label();
    return changed.isEmpty()
        ? variant
        : changed.entrySet().stream()
            .map(knob -> knob.getKey().replaceFirst("^[^.]*\\.", "") + " " + knob.getValue())
            .collect(Collectors.joining(", ", variant + " (", ")"));
  }
}
