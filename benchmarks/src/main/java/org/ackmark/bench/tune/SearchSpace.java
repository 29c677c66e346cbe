package org.ackmark.bench.tune;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.profile.KnobValues;
import org.ackmark.results.model.Quantities;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.FileMethod;

/**
 * Defines the values that the tuner may try for each log parameter, given the user's requirement
 * and the disk's characteristics. Immutable.
 *
 * @param starts the settings from which the search starts
 */
record SearchSpace(Requirement requirement, Candidates.Facts facts, List<Candidate> starts) {
  static final List<Preallocation> PREALLOCATIONS =
      List.of(
          Preallocation.APPEND,
          Preallocation.SPARSE,
          Preallocation.RECYCLED,
          Preallocation.ZERO_FILLED);

  /** Round numbers that are about a quarter apart. */
  private static final long[] DECADE = {10, 12, 15, 20, 25, 30, 40, 50, 60, 80};

  private static final long ASSUMED_SYNC_NS = 200_000;

  /** A delay of many syncs can pay where the processor or the host limits the rate of syncs. */
  private static final int MAX_DELAY_SYNCS = 100;

  private static final long MAX_LAG_NS = 1_000_000_000;

  /** More would not fit into the disk space that was planned for the first settings. */
  private static final long MAX_LAG_BYTES = 128L << 20;

  private static final int DEFAULT_SIBLINGS = WalOptions.of(Variant.GROUP).groupSiblings();

  /** Below this many commits per sync, a second group is seldom in flight. */
  private static final double MIN_COMMITS_PER_SYNC = 0.5;

  /** Returns the knobs that have more than one value for this setting. */
  List<SearchKnob> knobs(Candidate candidate) {
    return Arrays.stream(SearchKnob.values())
        .filter(knob -> values(candidate, knob).size() > 1)
        .toList();
  }

  /** Returns the setting with each value of the knob, its own included, in rising order. */
  List<Candidate> curve(Candidate candidate, SearchKnob knob) {
    return values(candidate, knob).stream().map(value -> with(candidate, knob, value)).toList();
  }

  /** Returns the other values of the first sweep, which are orders of magnitude apart. */
  List<Candidate> coarse(Candidate candidate, SearchKnob knob) {
    List<Candidate> curve = curve(candidate, knob);
    int own = curve.indexOf(candidate);
    List<Candidate> coarse = new ArrayList<>();
    for (int i = own % knob.coarseSteps(); i < curve.size(); i += knob.coarseSteps()) {
      if (i != own) {
        coarse.add(curve.get(i));
      }
    }
    return coarse;
  }

  /** Returns the setting with the model's values, as far as both have the same knobs. */
  Candidate like(Candidate candidate, Candidate model) {
    Candidate alike = candidate;
    for (SearchKnob knob : knobs(model)) {
      long value = knob.value(model.options());
      if (values(alike, knob).contains(value)) {
        alike = with(alike, knob, value);
      }
    }
    return alike;
  }

  private Candidate with(Candidate candidate, SearchKnob knob, long value) {
    if (value == knob.value(candidate.options())) {
      return candidate;
    }
    WalOptions options = knob.with(candidate.options(), value);
    Candidate changed =
        candidate.with(
            switch (knob) {
              case DELAY -> withSiblingsOfDelay(options, candidate.options().groupDelayNs());
              case LAG -> withBytesOfLag(options, candidate.log().shards());
              default -> options;
            });
    return starts.stream().filter(changed::isSame).findFirst().orElse(changed);
  }

  /**
   * A delay begins without siblings, because at a moderate rate it would otherwise apply only now
   * and then. The default is tried once the best delay is known.
   */
  private WalOptions withSiblingsOfDelay(WalOptions options, long formerDelayNs) {
    if (facts.isFixed(SearchKnob.SIBLINGS.key())
        || (formerDelayNs != 0 && options.groupDelayNs() != 0)) {
      return options;
    }
    return SearchKnob.SIBLINGS.with(options, options.groupDelayNs() == 0 ? DEFAULT_SIBLINGS : 0);
  }

  /** With the default limit in bytes, a longer lag would change little under load. */
  private WalOptions withBytesOfLag(WalOptions options, int shards) {
    Requirement ofShard = requirement.withLossPerShard(shards);
    WalOptions usual = WalOptions.of(options.variant());
    long bytes =
        options.lagNs() > usual.lagNs()
            ? Math.min(
                Math.max(usual.lagBytes(), MAX_LAG_BYTES / shards),
                KnobValues.lagBytesFor(options.lagNs()))
            : usual.lagBytes();
    WalOptions wide = options.withInterval(options.intervalNs(), options.lagNs(), bytes);
    return facts.isFixed("maxLagBytes")
        ? options
        : ofShard.isPromisedBy(wide)
            ? wide
            : options.withInterval(
                options.intervalNs(), options.lagNs(), Math.min(bytes, ofShard.maxLoss().bytes()));
  }

  private List<Long> values(Candidate candidate, SearchKnob knob) {
    if (candidate.isForeign()) {
      return List.of();
    }
    LongStream own = LongStream.of(knob.value(candidate.options()));
    boolean lacksSiblings =
        knob == SearchKnob.DELAY
            && candidate.log().shards() > 1
            && facts.writers() / candidate.log().shards() < DEFAULT_SIBLINGS;
    boolean varies = knob.affects(candidate) && !lacksSiblings && objection(knob).isEmpty();
    return (varies ? LongStream.concat(own, range(candidate, knob)) : own)
        .distinct()
        .sorted()
        .boxed()
        .toList();
  }

  private LongStream range(Candidate candidate, SearchKnob knob) {
    WalOptions options = candidate.options();
    long syncNs = facts.syncNs() == 0 ? ASSUMED_SYNC_NS : Math.round(facts.syncNs());
    return switch (knob) {
      case DELAY -> delays(syncNs, candidate.log().shards());
      case SIBLINGS ->
          options.groupDelayNs() == 0 ? LongStream.empty() : LongStream.of(0, DEFAULT_SIBLINGS);
      case IN_FLIGHT -> // after a long delay the last group is no longer in flight
          options.groupDelayNs() < 2 * syncNs ? LongStream.of(1, 2, 4, 8, 16) : LongStream.empty();
      case LAG -> lags(options);
      case INTERVAL -> grid(2 * syncNs, options.lagNs() / 2); // it syncs at half the lag anyway
      case PREALLOCATION -> preallocations(options);
    };
  }

  /** A delay saves few syncs unless two more commits arrive during it. */
  private LongStream delays(long syncNs, int shards) {
    long gapNs = shards * 1_000_000_000L / requirement.ratePerSecond().orElse(Long.MAX_VALUE);
    long maxNs = Math.min(MAX_DELAY_SYNCS * syncNs, requirement.bounds().lowestLimitNs());
    return LongStream.concat(LongStream.of(0), grid(Math.max(syncNs / 2, 2 * gapNs), maxNs));
  }

  /** Zero-filling costs more than recycling and gains nothing, and a mapped file can't grow. */
  private static LongStream preallocations(WalOptions options) {
    boolean mapped = options.variant().fileMethod() == FileMethod.MAPPED;
    return Stream.of(Preallocation.APPEND, Preallocation.SPARSE, Preallocation.RECYCLED)
        .filter(kind -> !mapped || kind != Preallocation.APPEND)
        .mapToLong(PREALLOCATIONS::indexOf);
  }

  /** A lag below the default only makes writers wait sooner, so the search goes up. */
  private LongStream lags(WalOptions options) {
    long minNs = Math.max(options.intervalNs(), WalOptions.of(options.variant()).lagNs());
    return grid(minNs, MAX_LAG_NS)
        .filter(ns -> requirement.isPromisedBy(SearchKnob.LAG.with(options, ns)));
  }

  private static LongStream grid(long minNs, long maxNs) {
    return LongStream.iterate(100, scale -> scale <= maxNs, scale -> 10 * scale)
        .flatMap(scale -> Arrays.stream(DECADE).map(value -> value * scale))
        .filter(ns -> ns >= minNs && ns <= maxNs);
  }

  /** Returns why a knob can't matter here; empty if it can. */
  Optional<String> objection(SearchKnob knob) {
    if (facts.isFixed(knob.key())) {
      return Optional.of("set with -p");
    }
    if ((knob == SearchKnob.DELAY || knob == SearchKnob.SIBLINGS)
        && facts.writers() < DEFAULT_SIBLINGS) {
      return Optional.of(
          "the group delay needs at least %s concurrent commits, but the writer limit is %s"
              .formatted(DEFAULT_SIBLINGS, facts.writers()));
    }
    if (knob == SearchKnob.IN_FLIGHT && isSparse()) {
      return Optional.of(
          "commits rarely overlap at this rate, because a sync takes only "
              + Quantities.time(facts.syncNs()));
    }
    return knob == SearchKnob.PREALLOCATION && facts.overwritesInPlace()
        ? Optional.of("recycled segments need no metadata writes on this file system")
        : Optional.empty();
  }

  private boolean isSparse() {
    return facts.syncNs() > 0
        && requirement.ratePerSecond().stream()
            .anyMatch(rate -> rate * facts.syncNs() / 1e9 < MIN_COMMITS_PER_SYNC);
  }

  /** Returns the knobs of the initial settings that are not searched, with their reasons. */
  List<String> skippedKnobs() {
    Map<String, String> byReason = new LinkedHashMap<>();
    for (SearchKnob knob : SearchKnob.values()) {
      objection(knob)
          .filter(_ -> starts.stream().anyMatch(knob::affects))
          .ifPresent(why -> byReason.merge(why, knob.key(), (some, more) -> some + ", " + more));
    }
    return byReason.entrySet().stream()
        .map(each -> each.getValue() + " (" + each.getKey() + ")")
        .toList();
  }
}
