package org.ackmark.results.judge.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.ackmark.results.model.Arm;
import org.ackmark.results.model.GateQuestion;
import org.ackmark.results.model.Run;
import org.ackmark.results.stats.Holm;
import org.ackmark.results.stats.SignFlip;
import org.ackmark.results.store.StoredRun;

/**
 * Judges builds that were measured alternately in one run, by their {@link BlockSamples}. Pure.
 *
 * <p>With n blocks, the p value cannot be below 2/2ⁿ. If even that value would not be significant
 * after Holm's correction, the run is too short and gets no verdict.
 */
public final class PairedComparison {
  private final Run run;
  private final BlockSamples samples;
  private final Family family;
  private final boolean sequential;

  private PairedComparison(StoredRun stored, Arm base, Margins margins) {
    GateQuestion question = GateQuestion.of(stored.run());
    this.run = stored.run();
    this.samples = new BlockSamples(stored, base, margins, question);
    this.family = new Family(Design.PAIRED_BLOCKS, question);
    this.sequential = question.isSequential();
  }

  /**
   * Compares several arms with their base. The metrics of all arms form one family, because the
   * worst of them decides the verdict.
   *
   * @throws IllegalArgumentException if the run has no base, or a candidate is not one of its arms
   */
  public static List<Comparison> of(StoredRun stored, List<Arm> candidates, Margins margins) {
    for (Arm candidate : candidates) {
      if (stored.run().arms() == null || !stored.run().arms().contains(candidate)) {
        throw new IllegalArgumentException(
            "candidate=" + candidate + ", the run did not measure this build");
      }
    }
    List<Arm> bases = stored.run().arms(Arm.Role.BASE);
    if (bases.isEmpty()) {
      throw new IllegalArgumentException(
          "arms=" + stored.run().arms() + ", the run has no base build to compare with");
    }
    return new PairedComparison(stored, bases.getFirst(), margins).compared(candidates);
  }

  private List<Comparison> compared(List<Arm> candidates) {
    List<List<LogEffect>> each =
        candidates.stream().map(arm -> samples.effects(arm, true)).toList();
    List<LogEffect> all = each.stream().flatMap(List::stream).toList();
    String obstacle = obstacle(all);
    List<Effect> judged = family.judged(all, obstacle);
    List<Comparison> comparisons = new ArrayList<>();
    int from = 0;
    for (int i = 0; i < candidates.size(); i++) {
      int to = from + each.get(i).size();
      comparisons.add(compared(candidates.get(i), judged.subList(from, to), obstacle));
      from = to;
    }
    return comparisons;
  }

  private Comparison compared(Arm candidate, List<Effect> judged, String obstacle) {
    List<Effect> others = family.shown(samples.effects(candidate, false), false);
    return samples
        .assembly(candidate)
        .comparison(Design.PAIRED_BLOCKS, judged, others, controls(candidate), obstacle)
        .withDropped(samples.blocks().dropped())
        .withFirstNotes(samples.notes(candidate));
  }

  private List<Effect> controls(Arm candidate) {
    return run.arms(Arm.Role.CONTROL).stream()
        .filter(control -> !control.equals(candidate))
        .map(control -> samples.effects(control, true))
        .flatMap(effects -> family.judged(effects, obstacle(effects)).stream())
        .toList();
  }

  /** Returns why no verdict is possible; null if one is. */
  private String obstacle(List<LogEffect> primaries) {
    Blocks blocks = samples.blocks();
    if (blocks.count() == 0) {
      return "no valid measurement blocks: " + blocks.dropped().size() + " were disturbed";
    }
    int size = primaries.size();
    double smallest = SignFlip.smallestPValue(blocks.count());
    if (!sequential && size > 0 && Holm.largestFamily(smallest, Rules.STANDARD.alpha()) < size) {
      return String.format(
          Locale.ROOT,
          "too few blocks (%s): the smallest possible p value is %.2g, but judging %s"
              + " requires p below %.2g; at least %s blocks are needed",
          blocks.count(),
          smallest,
          size == 1 ? "one primary metric" : size + " primary metrics",
          Rules.STANDARD.alpha() / size,
          family.minBlocks(size));
    }
    return null;
  }
}
