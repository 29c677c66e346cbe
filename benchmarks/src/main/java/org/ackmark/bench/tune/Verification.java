package org.ackmark.bench.tune;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Slo;
import org.ackmark.results.stats.PairedRatio;
import org.ackmark.results.stats.RatioFamily;

/**
 * Retests the best log configurations that the tuner's search has found. The tests run in rounds,
 * and the order of the configurations alternates between rounds. Only these tests decide whether
 * the objective is met, because a configuration can do well by chance in the short tests of the
 * search.
 *
 * <p>As soon as it is clear which configuration is best, the others are dropped. The best
 * configuration is then tested until the result is conclusive or time runs out. Not thread-safe;
 * single use.
 */
final class Verification {
  private static final int MAX_BLOCKS = 60;

  /** Finalists that this many blocks don't separate are nearly equal. */
  private static final int MAX_PAIRED_BLOCKS = 7;

  private final TimedTrials trials;
  private final Slo slo;
  private final List<Finalist> finalists;
  private final Function<Candidate, List<LoadTestResult>> searched;
  private final long reservedNs;
  private final List<Map<Finalist, LoadTestResult>> blocks = new ArrayList<>();

  /** Creates a verification that leaves {@code reservedNs} of the budget for later work. */
  Verification(
      TimedTrials trials,
      Slo slo,
      List<Finalist> finalists,
      Function<Candidate, List<LoadTestResult>> searched,
      long reservedNs) {
    this.trials = trials;
    this.slo = slo;
    this.finalists = finalists;
    this.searched = searched;
    this.reservedNs = reservedNs;
  }

  /** Returns the result of each finalist, in the given order. Blocks while it measures. */
  List<VerifiedSetting> run() throws IOException, InterruptedException {
    List<Finalist> next = finalists;
    while (!next.isEmpty() && blocks.size() < MAX_BLOCKS && measure(next)) {
      next = undecided();
    }
    return verified();
  }

  /** Measures one block. Returns false if there was no time for all of it. */
  private boolean measure(List<Finalist> settings) throws IOException, InterruptedException {
    // A verdict on one setting is worth more than the loads with the leader in other zones.
    long borrowedNs = settings.size() == 1 ? trials.zonesNs() : 0;
    long keptNs = blocks.size() < TimeBudget.MIN_BLOCKS ? -borrowedNs : reservedNs;
    if (loadsLeft(keptNs) < settings.size()) {
      return false;
    }
    trials.renew(); // all loads of a block write to the same files
    Map<Finalist, LoadTestResult> block = new HashMap<>();
    for (Finalist each : blocks.size() % 2 == 0 ? settings : settings.reversed()) {
      LoadTestResult load =
          trials.load(each.candidate(), each.ratePerSecond(), SettingTrials.Stage.VERIFICATION);
      if (load.wasStopped()) {
        blocks.add(block); // the load before it may have stalled
        return false;
      }
      block.put(each, load);
    }
    blocks.add(block);
    return true;
  }

  private long loadsLeft(long keptNs) {
    return trials.verificationLoads(finalists.getFirst().ratePerSecond(), keptNs);
  }

  /** Returns the finalists that need another block. */
  private List<Finalist> undecided() {
    List<VerifiedSetting> verified = verified();
    VerifiedSetting favourite =
        verified.stream()
            .filter(each ->
                blocks.size() > TimeBudget.MIN_BLOCKS
                    || blocks.getLast().containsKey(each.finalist()))
            .min(
                Comparator.comparing(Verification::isOut)
                    .thenComparingLong(each -> -each.finalist().ratePerSecond())
                    .thenComparingLong(VerifiedSetting::p99Ns))
            .orElseThrow();
    boolean paired = blocks.getLast().size() > 1;
    int missing = TimeBudget.MIN_BLOCKS - blocks.size();
    if (missing > 0) { // if the machine has become slower, only one can still be verified
      boolean fit = loadsLeft(0) >= (long) missing * finalists.size();
      VerifiedSetting first = paired ? verified.getFirst() : favourite;
      return paired && fit
          ? finalists
          : List.of(
              (first.missedNothing() && first.isAsFastAs(favourite) ? first : favourite)
                  .finalist());
    }
    boolean mayPair =
        blocks.size() < MAX_PAIRED_BLOCKS
            && paired
            && !isOut(favourite)
            && loadsLeft(reservedNs) >= finalists.size() + TimeBudget.MIN_BLOCKS;
    if (mayPair && verified.stream().anyMatch(rival -> mayBeFaster(rival, favourite))) {
      return finalists;
    }
    return favourite.isClear() ? List.of() : List.of(favourite.finalist());
  }

  private static boolean isOut(VerifiedSetting setting) {
    return setting.isBroken() || setting.outcome() == Outcome.NOT_MET;
  }

  private boolean mayBeFaster(VerifiedSetting rival, VerifiedSetting favourite) {
    if (rival.equals(favourite)
        || isOut(rival)
        || rival.finalist().ratePerSecond() != favourite.finalist().ratePerSecond()) {
      return false;
    }
    PairedRatio ratio = PairedRatio.of(p99NsByBlock(rival), p99NsByBlock(favourite)).orElseThrow();
    return RatioFamily.mayBeBelow(ratio) && !new RatioFamily(List.of(ratio)).differs(ratio);
  }

  private Map<Integer, Double> p99NsByBlock(VerifiedSetting setting) {
    return IntStream.range(0, blocks.size())
        .boxed()
        .collect(
            Collectors.toMap(i -> i, i -> (double) blocks.get(i).get(setting.finalist()).p99Ns()));
  }

  /**
   * Leaves out the blocks with unusual conditions, for all finalists alike. But a setting that
   * meets the requirement even with those blocks needs no others in their place.
   */
  private List<VerifiedSetting> verified() {
    List<Map<Finalist, LoadTestResult>> judged = blocks.stream().map(this::judged).toList();
    List<VerifiedSetting> strict = verified(judged, LoadTestResult::disturbed);
    List<VerifiedSetting> all = verified(judged, _ -> false);
    return metCount(all) > metCount(strict) ? all : strict;
  }

  /** Marks all loads of a block as disturbed if one of them was. */
  private Map<Finalist, LoadTestResult> judged(Map<Finalist, LoadTestResult> block) {
    boolean disturbed =
        trials.judged(List.copyOf(block.values())).stream().anyMatch(LoadTestResult::disturbed);
    Map<Finalist, LoadTestResult> judged = new HashMap<>(block);
    judged.replaceAll((_, load) -> load.withDisturbed(disturbed));
    return judged;
  }

  private static long metCount(List<VerifiedSetting> verified) {
    return verified.stream().filter(each -> each.outcome() == Outcome.MET).count();
  }

  private List<VerifiedSetting> verified(
      List<Map<Finalist, LoadTestResult>> judged, Predicate<LoadTestResult> isLeftOut) {
    List<VerifiedSetting> verified = new ArrayList<>();
    for (Finalist each : finalists) {
      List<LoadTestResult> loads =
          judged.stream().map(block -> block.get(each)).filter(Objects::nonNull).toList();
      List<LoadTestResult> counted = loads.stream().filter(isLeftOut.negate()).toList();
      List<LoadTestResult> leftOut = loads.stream().filter(isLeftOut).toList();
      verified.add(
          new VerifiedSetting(
              each, slo, counted, leftOut, searched.apply(each.candidate()), List.of(), null));
    }
    return verified.stream().map(each -> SharedStalls.addedTo(each, verified)).toList();
  }
}
