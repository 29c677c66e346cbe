package org.ackmark.bench.tune;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.objective.ReplicaTerms;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.KnobValues;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.Sharding;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Quantities;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.spi.LogProvider;

/**
 * The log configurations from which {@code ackmark tune} starts its search. Also lists the
 * configurations that are rejected without a test, because their durability guarantee is too weak
 * or the disk can't support them. Immutable.
 *
 * @param tried the configurations to test. Third-party logs and the user's current configuration
 *     come first, followed by the built-in variants from most to least promising
 * @param ruledOut the rejected configurations, each with the reason
 * @param looser a configuration that would qualify if the user accepted more data loss; empty if
 *     there is none
 * @param space the parameter values that the search may try
 */
record Candidates(
    List<Candidate> tried, List<RuledOut> ruledOut, Optional<Candidate> looser, SearchSpace space) {
  /** Beyond this share of the device's sync rate, commits that sync one by one queue up. */
  private static final double MAX_UTILIZATION = 0.8;

  /** These are never recommended: one has no file, and the other never syncs. */
  private static final List<Variant> CONTROLS = List.of(Variant.MEMORY, Variant.DIRECT_UNSYNCED);

  /**
   * The most promising first. If writes may be lost, these are the ones that do not sync each
   * commit.
   */
  private static final List<Variant> LIKELIEST =
      List.of(
          Variant.ASYNC,
          Variant.BUFFERED,
          Variant.GROUP,
          Variant.GROUP_DIRECT,
          Variant.MMAP_GROUP,
          Variant.MMAP_ASYNC,
          Variant.MMAP,
          Variant.SYNC,
          Variant.DIRECT,
          Variant.DSYNC,
          Variant.MMAP_SYNC,
          Variant.SYNC_FULL);

  /** All variants except the controls; a variant that is missing in that order comes last. */
  private static final List<Variant> VARIANTS =
      Stream.concat(LIKELIEST.stream(), Arrays.stream(Variant.values()))
          .filter(variant -> !CONTROLS.contains(variant))
          .distinct()
          .toList();

  private static final List<Variant> SYNCED_COPIES =
      List.of(Variant.GROUP, Variant.GROUP_DIRECT, Variant.MMAP_GROUP);

  private static final List<Variant> LOOSE_COPIES = List.of(Variant.ASYNC, Variant.GROUP);

  /** Copies the lists. */
  Candidates {
    tried = List.copyOf(tried);
    ruledOut = List.copyOf(ruledOut);
  }

  /**
   * The facts about the device and the load that are known before the first trial.
   *
   * @param syncNs time of one write and its sync; 0 if not known
   * @param directRefused why O_DIRECT can't be used; null if it can
   * @param writers largest number of records in flight
   * @param recovery recovery times; empty if they do not matter, or are not known
   * @param overwritesInPlace whether the file system is known not to copy on write
   * @param fixed the settings that the user has given with {@code -p}
   * @param shardings one for each number of shards to try
   */
  record Facts(
      double syncNs,
      String directRefused,
      int writers,
      Optional<Recovery> recovery,
      boolean overwritesInPlace,
      List<Change> fixed,
      List<Sharding> shardings) {
    Facts(
        double syncNs,
        String directRefused,
        int writers,
        Optional<Recovery> recovery,
        boolean overwritesInPlace) {
      this(
          syncNs,
          directRefused,
          writers,
          recovery,
          overwritesInPlace,
          List.of(),
          List.of(new Sharding(1, 0, Set.of())));
    }

    /** Creates the facts for an unknown file system, where recovery times do not matter. */
    Facts(double syncNs, String directRefused, int writers) {
      this(syncNs, directRefused, writers, Optional.empty(), false);
    }

    boolean isFixed(String key) {
      return fixed.stream().anyMatch(it -> it.key().endsWith("." + key));
    }

    Facts fixing(List<Change> settings, List<Sharding> shards) {
      return new Facts(
          syncNs, directRefused, writers, recovery, overwritesInPlace, settings, shards);
    }
  }

  /** Returns the time of one write and its sync; 0 if not known. */
  double syncNs() {
    return space.facts().syncNs();
  }

  /** Returns the setting whose knobs are swept first. */
  Candidate likeliest() {
    return tried.stream().min(Comparator.comparingInt(Candidates::rank)).orElseThrow();
  }

  /** Returns the setting that is most like one of another quorum or number of shards. */
  Candidate like(Candidate model) {
    return space.like(
        tried.stream()
            .filter(it -> !it.inUse() && isSameLog(it, model))
            .min(Comparator.comparingInt(Candidates::rank))
            .orElseGet(this::likeliest),
        model);
  }

  /** The name of a built-in log also has its tuned parameters. */
  private static boolean isSameLog(Candidate one, Candidate other) {
    return one.isForeign() || other.isForeign()
        ? one.log().name().equals(other.log().name())
        : one.options().variant() == other.options().variant();
  }

  /** Third-party logs come after the variants, those that do not wait for a sync first. */
  private static int rank(Candidate candidate) {
    return candidate.isForeign()
        ? VARIANTS.size() + (candidate.log().level() == Level.SYNCED ? 1 : 0)
        : VARIANTS.indexOf(candidate.options().variant());
  }

  /** Returns the settings, with the coarse values of the likeliest one's first knob after it. */
  List<Candidate> withCoarseKnobs() {
    Candidate first = likeliest();
    List<Candidate> all = new ArrayList<>(tried);
    space.knobs(first).stream()
        .findFirst()
        .ifPresent(knob -> all.addAll(all.indexOf(first) + 1, space.coarse(first, knob)));
    return all.stream().distinct().toList();
  }

  /**
   * Returns the candidates, including the setting in use and third-party logs, which are tried
   * first.
   */
  static Candidates of(
      Requirement requirement, Facts facts, Optional<WalOptions> inUse, List<LogProvider> foreign) {
    List<Candidate> tried = new ArrayList<>();
    List<RuledOut> ruledOut = new ArrayList<>();
    for (Candidate candidate :
        facts.shardings().stream()
            .flatMap(it -> on(it, requirement, facts, inUse, foreign))
            .toList()) {
      String reason = objection(candidate, requirement, facts);
      if (reason != null) {
        ruledOut.add(RuledOut.untried(candidate, reason));
      } else if (tried.stream().noneMatch(candidate::isSame)) {
        tried.add(candidate);
      }
    }
    Optional<Candidate> looser =
        requirement.replicas().isPresent() || facts.shardings().getLast().shards() > 1
            ? Optional.empty()
            : looser(requirement);
    SearchSpace space = new SearchSpace(requirement, facts, List.copyOf(tried));
    return new Candidates(tried, ruledOut, looser, space);
  }

  private static Stream<Candidate> on(
      Sharding sharding,
      Requirement requirement,
      Facts facts,
      Optional<WalOptions> inUse,
      List<LogProvider> foreign) {
    Requirement ofShard = requirement.withLossPerShard(sharding.shards());
    List<Candidate> all = new ArrayList<>(foreign.stream().map(Candidate::of).toList());
    all.addAll(
        requirement.replicas().isPresent() ? replicated(ofShard, inUse) : single(ofShard, inUse));
    return all.stream().flatMap(it -> withFixed(it, ofShard, facts)).map(it -> it.on(sharding));
  }

  private static Stream<Candidate> withFixed(
      Candidate candidate, Requirement requirement, Facts facts) {
    return candidate.isForeign() || candidate.inUse() || facts.fixed().isEmpty()
        ? Stream.of(candidate)
        : KnobValues.applied(facts.fixed(), candidate.options()).stream()
            .map(it ->
                candidate.promisedLoss(requirement).isNothing()
                    ? it
                    : within(requirement.maxLoss(), it, facts))
            .map(it -> Candidate.of(it, false, candidate.log().replication()));
  }

  /** Limits that only follow the user's interval must not follow it beyond the allowed loss. */
  private static WalOptions within(LossBound maxLoss, WalOptions options, Facts facts) {
    if (options.variant().policy() != Variant.Policy.INTERVAL || maxLoss.isNothing()) {
      return options;
    }
    return options.withInterval(
        options.intervalNs(),
        facts.isFixed("maxLag")
            ? options.lagNs()
            : Math.clamp(maxLoss.ns(), options.intervalNs(), options.lagNs()),
        facts.isFixed("maxLagBytes")
            ? options.lagBytes()
            : Math.min(maxLoss.bytes(), options.lagBytes()));
  }

  /** Returns the candidates by their quorum or their number of shards. */
  Collection<Candidates> byAlternative() {
    return Groups.by(tried, Candidate::alternative).values().stream()
        .map(some -> new Candidates(some, ruledOut, looser, space))
        .toList();
  }

  /** Combines each level of acknowledgement with the variants that suit it. */
  private static List<Candidate> replicated(Requirement requirement, Optional<WalOptions> inUse) {
    ReplicaTerms terms = requirement.replicas().orElseThrow();
    List<Candidate> all = new ArrayList<>();
    inUse.ifPresent(options -> {
      Level level =
          terms.levels().contains(options.variant().level())
              ? options.variant().level()
              : Collections.max(terms.levels());
      terms
          .each()
          .forEach(
              each -> all.add(Candidate.of(options, true, Optional.of(each.replication(level)))));
    });
    for (Replication replication : terms.replications()) {
      boolean synced = replication.quorum().level() == Level.SYNCED;
      for (Variant variant : synced ? SYNCED_COPIES : LOOSE_COPIES) {
        Candidate usual = Candidate.of(WalOptions.of(variant), false, Optional.of(replication));
        all.add(
            usual.promisedLoss(requirement).isNothing()
                ? usual
                : Candidate.of(
                    fitted(variant, requirement.maxLoss()), false, Optional.of(replication)));
      }
    }
    return all;
  }

  private static List<Candidate> single(Requirement requirement, Optional<WalOptions> inUse) {
    List<Candidate> all = new ArrayList<>();
    inUse.ifPresent(options -> all.add(Candidate.of(options, true, Optional.empty())));
    for (Variant variant : VARIANTS) {
      all.add(Candidate.of(fitted(variant, requirement.maxLoss())));
    }
    return all;
  }

  /** Returns a variant's options, with its lag reduced to the allowed loss. */
  private static WalOptions fitted(Variant variant, LossBound maxLoss) {
    WalOptions defaults = WalOptions.of(variant);
    if (variant.policy() != Variant.Policy.INTERVAL || maxLoss.equals(LossBound.NOTHING)) {
      return defaults;
    }
    long lagNs = Math.min(maxLoss.ns(), defaults.lagNs());
    long lagBytes = Math.min(maxLoss.bytes(), defaults.lagBytes());
    return defaults.withInterval(Math.max(1, lagNs / 2), lagNs, lagBytes);
  }

  private static Optional<Candidate> looser(Requirement requirement) {
    return List.of(Variant.ASYNC, Variant.BUFFERED).stream()
        .map(WalOptions::of)
        .filter(options -> !requirement.isPromisedBy(options))
        .filter(options -> options.variant() == Variant.ASYNC || !requirement.maxLoss().isNothing())
        .findFirst()
        .map(Candidate::of);
  }

  /** Returns why the setting needs no trial; null if it needs one. */
  private static String objection(Candidate candidate, Requirement requirement, Facts facts) {
    if (!candidate.isForeign() && CONTROLS.contains(candidate.options().variant())) {
      return "never recommended: it exists only for comparison";
    }
    LossBound promised = candidate.promisedLoss(requirement);
    if (!promised.within(requirement.maxLoss())) {
      return "may lose "
          + promised.inWords()
          + " when "
          + requirement.happens()
          + (candidate.hasUnsyncedReplicas()
                  && promised.isLimited()
                  && promised.nsOrNull() == null
                  && requirement.maxLoss().bytesOrNull() == null
              ? "; a lagging replica can exceed any limit in time, so give --lose a size"
              : "");
    }
    if (candidate.isForeign()) {
      return facts.recovery().isPresent() ? "recovery time is unknown" : null;
    }
    WalOptions options = candidate.options();
    Variant variant = options.variant();
    if (variant.fileMethod().missing().isPresent()) {
      return variant.fileMethod().missing().get();
    }
    if (variant.fileMethod().direct() && facts.directRefused() != null) {
      return facts.directRefused();
    }
    String tooLong = facts.recovery().map(each -> each.objection(options)).orElse(null);
    if (tooLong != null || facts.syncNs() == 0) {
      return tooLong;
    }
    long rate = requirement.ratePerSecond().orElse(0);
    double perSecond = 1e9 / facts.syncNs();
    if (variant.policy() == Variant.Policy.PER_COMMIT
        && rate > MAX_UTILIZATION * perSecond * candidate.log().shards()) {
      return String.format(
          Locale.ROOT,
          "needs one sync per commit, but this disk sustains only about %s syncs/s",
          Quantities.number(Math.round(perSecond)));
    }
    return null;
  }
}
