package org.ackmark.results.compare;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ackmark.results.Arm;
import org.ackmark.results.GateQuestion;
import org.ackmark.results.Metric;
import org.ackmark.results.Observation;
import org.ackmark.results.Point;
import org.ackmark.results.Run;
import org.ackmark.results.RunStatus;
import org.ackmark.results.Status;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.stats.Holm;
import org.ackmark.results.stats.Interval;
import org.ackmark.results.stats.SequentialMean;
import org.ackmark.results.stats.SignFlip;
import org.ackmark.results.stats.SignedRank;
import org.ackmark.results.verdict.Gap;

/**
 * Compares two builds that were measured alternately in one benchmark run. Each measurement round
 * (block) gives one log ratio, ln(candidate ÷ base), per metric. The reported change is the
 * Hodges–Lehmann estimate of the typical log ratio. The confidence interval is computed by the
 * Wilcoxon signed-rank method, and the p value by the sign-flip permutation test. Pure.
 *
 * <p>With n rounds, the p value cannot be below 2/2ⁿ. If even that value would not be significant
 * after Holm's correction, the run is too short and gets no verdict.
 *
 * <p>A run that stops when it is decided would break the error rates of these tests. It is judged
 * by a {@link SequentialMean}, and its base is the geometric mean of all copies of the base build.
 * Blocks that shared their JVMs are averaged into one value, because they are not independent.
 *
 * <p>A benchmark that was measured until the time limit gets a last look with a narrower interval.
 * The repeated looks and the last one each pass a loss beyond the margin with a probability of at
 * most 2.5 %.
 */
public final class PairedComparison {
  private final StoredRun stored;
  private final Run run;
  private final Blocks blocks;
  private final Margins margins;
  private final Family family;
  private final GateQuestion question;
  private final boolean sequential;
  private final Map<String, Coverage> coverages = new HashMap<>();

  private PairedComparison(StoredRun stored, Margins margins, GateQuestion question) {
    this.question = question;
    this.sequential = question.isSequential();
    this.stored = stored;
    this.run = stored.run();
    this.blocks = new Blocks(stored.observations());
    this.margins = margins;
    this.family = new Family(Design.PAIRED_BLOCKS, question);
  }

  /** Compares one arm with the base; see {@link #of(StoredRun, List, Margins)}. */
  public static Comparison of(StoredRun stored, Arm candidate, Margins margins) {
    return of(stored, List.of(candidate), margins).getFirst();
  }

  /**
   * Compares several arms with their base. The metrics of all arms form one family, because the
   * worst of them decides the verdict.
   *
   * @throws IllegalArgumentException if the run has no base, or a candidate is not one of its arms
   */
  public static List<Comparison> of(StoredRun stored, List<Arm> candidates, Margins margins) {
    return of(stored, candidates, margins, GateQuestion.of(stored.run()));
  }

  private static List<Comparison> of(
      StoredRun stored, List<Arm> candidates, Margins margins, GateQuestion question) {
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
    return new PairedComparison(stored, margins, question).compared(bases.getFirst(), candidates);
  }

  /**
   * Compares a control with the base as if the number of blocks had been fixed, with new JVMs for
   * each.
   */
  public static Comparison ofNoise(StoredRun stored, Arm control) {
    GateQuestion asked = GateQuestion.of(stored.run());
    List<Observation> inNewJvms =
        stored.observations().stream()
            .filter(it -> asked.firstInJvm(it.block()) == it.block())
            .toList();
    StoredRun part =
        new StoredRun(stored.path(), stored.run(), stored.environment(), inNewJvms, stored.torn());
    return of(part, List.of(control), Margins.all(Margin.DEFAULT), GateQuestion.NONE).getFirst();
  }

  private List<Comparison> compared(Arm base, List<Arm> candidates) {
    List<List<LogEffect>> each = candidates.stream().map(arm -> effects(base, arm, true)).toList();
    List<LogEffect> all = each.stream().flatMap(List::stream).toList();
    String obstacle = obstacle(all);
    List<Effect> judged = obstacle == null ? family.judged(all) : family.shown(all, true);
    List<Comparison> comparisons = new ArrayList<>();
    int from = 0;
    for (int i = 0; i < candidates.size(); i++) {
      int to = from + each.get(i).size();
      comparisons.add(compared(base, candidates.get(i), judged.subList(from, to), obstacle));
      from = to;
    }
    return comparisons;
  }

  private Comparison compared(Arm base, Arm candidate, List<Effect> judged, String obstacle) {
    List<Effect> controls = controls(base, candidate);
    List<Effect> others = family.shown(effects(base, candidate, false), false);
    List<String> notes = new ArrayList<>(notes());
    notes.addAll(contrast(base, candidate).notes());
    Optional<Gap> itself =
        Gap.unless(
            !candidate.equals(base),
            "the base was compared with its own measurements",
            "name another build with --arm");
    Overall overall = Overall.of(judged, controls, run, itself);
    if (overall.advice() != null) {
      notes.add(overall.advice());
    }
    return Comparison.of(run, Design.PAIRED_BLOCKS, side(base), side(candidate))
        .blocks(blocks.count())
        .dropped(blocks.dropped)
        .effects(Stream.concat(judged.stream(), others.stream()).toList())
        .controls(controls)
        .verdict(obstacle == null ? overall.verdict() : null)
        .noVerdict(obstacle)
        .notes(notes)
        .build();
  }

  private Side side(Arm arm) {
    return new Side(arm.name(), List.of(run.id()), List.of(arm.build()));
  }

  private List<Effect> controls(Arm base, Arm candidate) {
    List<Effect> all = new ArrayList<>();
    for (Arm control : run.arms(Arm.Role.CONTROL)) {
      if (!control.equals(candidate)) {
        List<LogEffect> effects = effects(base, control, true);
        boolean able = obstacle(effects) == null;
        all.addAll(able ? family.judged(effects) : family.shown(effects, true));
      }
    }
    return all;
  }

  private Contrast contrast(Arm base, Arm candidate) {
    return new Contrast(run, coverage(base), coverage(candidate));
  }

  private List<LogEffect> effects(Arm base, Arm candidate, boolean primaries) {
    return contrast(base, candidate)
        .effects(primaries, (point, metric) -> effect(point, metric, base, candidate));
  }

  private Coverage coverage(Arm arm) {
    return coverages.computeIfAbsent(
        arm.name(),
        name -> blocks.coverage(name, run.status() == RunStatus.INTERRUPTED, sequential));
  }

  private Gaps gaps(Point point, Arm base, Arm candidate) {
    String lacking = coverage(candidate).lacking(point);
    String ofBase = coverage(base).lacking(point);
    return new Gaps(
        lacking != null ? lacking : stored.failedAsAWhole(),
        ofBase != null ? ofBase : coverage(base).cold(point));
  }

  private LogEffect effect(Point point, Metric metric, Arm base, Arm candidate) {
    List<Blocks.Pair> pairs = blocks.pairs(point, base.name(), candidate.name());
    Margin margin = margins.of(point, metric);
    List<double[]> values = new ArrayList<>();
    Map<Integer, DoubleSummaryStatistics> byJvm = new LinkedHashMap<>();
    int lost = 0;
    for (Blocks.Pair pair : pairs) {
      double before = metric.of(pair.base()).orElse(0);
      double after = metric.of(pair.candidate()).orElse(0);
      if (before > 0 && after > 0) {
        boolean pooled = sequential && candidate.role() == Arm.Role.CANDIDATE;
        double reference = pooled ? ofAllCopies(pair.base(), metric) : before;
        values.add(new double[] {reference, after});
        byJvm
            .computeIfAbsent(
                question.firstInJvm(pair.base().block()), _ -> new DoubleSummaryStatistics())
            .accept(Math.log(after / reference));
      } else if (before > 0) {
        lost++;
      }
    }
    Gaps ran = gaps(point, base, candidate);
    Gaps gaps = lost == 0 ? ran : ran.lacking(metric, lost, pairs.size());
    if (values.isEmpty()) {
      String why = gaps.complete() ? "no valid block has this metric for both builds" : null;
      double[] none = {};
      return LogEffect.none(point, metric, none, none, margin, why, gaps);
    }
    double[] logs =
        byJvm.values().stream().mapToDouble(DoubleSummaryStatistics::getAverage).toArray();
    SequentialMean mean =
        new SequentialMean(
            logs.length,
            Arrays.stream(logs).average().orElseThrow(),
            Spread.standardDeviation(logs));
    return new LogEffect(
        point,
        metric,
        Spread.median(values.stream().mapToDouble(v -> v[0]).toArray()),
        Spread.median(values.stream().mapToDouble(v -> v[1]).toArray()),
        logs.length,
        sequential ? mean.mean() : SignedRank.center(logs),
        sequential
            ? interval(point, mean)
            : SignedRank.centerInterval(logs, Rules.STANDARD.confidence()),
        sequential ? mean.pValue() : SignFlip.pValue(logs, run.seed()),
        mean.deviation(),
        margin,
        null,
        gaps);
  }

  private Interval interval(Point point, SequentialMean mean) {
    double confidence = Rules.STANDARD.confidence();
    return Boolean.TRUE.equals(run.outOfTime()) && blocks.isInLast(point)
        ? mean.lastInterval(confidence)
        : mean.interval(confidence);
  }

  private double ofAllCopies(Observation base, Metric metric) {
    Stream<Observation> controls =
        run.arms(Arm.Role.CONTROL).stream()
            .map(arm -> blocks.valid(base.point(), arm.name()).get(base.block()))
            .filter(control -> control != null && (base.cold() || !control.cold()));
    return Math.exp(
        Stream.concat(Stream.of(base), controls)
            .flatMapToDouble(each -> metric.of(each).stream())
            .filter(value -> value > 0)
            .map(Math::log)
            .average()
            .orElseThrow());
  }

  /** Returns why no verdict is possible; null if one is. */
  private String obstacle(List<LogEffect> primaries) {
    if (blocks.count() == 0) {
      return "no valid measurement blocks: " + blocks.dropped.size() + " were disturbed";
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

  private List<String> notes() {
    List<String> notes = new ArrayList<>();
    if (question.blocksPerJvm() > 1) {
      notes.add(
          "n counts sets of JVMs, each of which measured up to %s blocks"
              .formatted(question.blocksPerJvm()));
    }
    if (stored.torn()) {
      notes.add("the last measurement is ignored because a crash left it partly written");
    }
    switch (run.status()) {
      case COMPLETE -> {}
      case INTERRUPTED ->
          notes.add(
              "the run was interrupted, so the comparison uses partial results; continue with"
                  + " ackmark run --resume");
      case FAILED -> notes.add("the run failed: " + run.reason());
    }
    return notes;
  }

  /**
   * The blocks of a run with arms, and the pairs in them. A disturbed block of a benchmark is
   * excluded for all arms, even if the disturbance was seen in only one.
   */
  private static final class Blocks {
    private final List<DroppedBlock> dropped = new ArrayList<>();
    private final TreeMap<Integer, List<Observation>> all = new TreeMap<>();
    private final TreeMap<Integer, List<Observation>> kept = new TreeMap<>();

    private final Map<Measured, TreeMap<Integer, Observation>> valid = new HashMap<>();

    record Pair(Observation base, Observation candidate) {}

    private record Measured(Point point, String arm) {}

    Blocks(List<Observation> observations) {
      observations.forEach(o -> all.computeIfAbsent(o.block(), _ -> new ArrayList<>()).add(o));
      all.forEach(this::add);
    }

    private void add(int block, List<Observation> inBlock) {
      Map<Point, String> disturbed = new LinkedHashMap<>();
      inBlock.stream()
          .filter(o -> o.status() == Status.DISTURBED && !o.cold())
          .forEach(o -> disturbed.putIfAbsent(o.point(), o.reason()));
      disturbed.values().stream()
          .findFirst()
          .ifPresent(why -> dropped.add(new DroppedBlock(block, why)));
      if (inBlock.stream()
              .anyMatch(o -> o.status() != Status.SKIPPED && !disturbed.containsKey(o.point()))
          || disturbed.isEmpty()) {
        kept.put(block, inBlock);
      }
      inBlock.stream()
          .filter(o -> o.comparable() && !disturbed.containsKey(o.point()))
          .forEach(o ->
              valid
                  .computeIfAbsent(new Measured(o.point(), o.arm()), _ -> new TreeMap<>())
                  .putIfAbsent(block, o));
    }

    boolean isInLast(Point point) {
      return all.lastEntry().getValue().stream().anyMatch(each -> each.point().equals(point));
    }

    int count() {
      return kept.size();
    }

    /**
     * Returns the coverage of an arm. The last block of an interrupted run may be incomplete, and a
     * sequential run leaves out what is decided.
     */
    Coverage coverage(String arm, boolean interrupted, boolean sequential) {
      Collection<List<Observation>> whole =
          interrupted && !all.isEmpty() ? kept.headMap(all.lastKey()).values() : kept.values();
      return new Coverage(
          arm, all.values(), sequential ? List.of() : whole, o -> arm.equals(o.arm()));
    }

    /** Returns a pair for each block in which both arms have a valid observation. */
    List<Pair> pairs(Point point, String base, String candidate) {
      Map<Integer, Observation> others = valid(point, candidate);
      return valid(point, base).values().stream()
          .filter(one -> others.containsKey(one.block()))
          .map(one -> new Pair(one, others.get(one.block())))
          .toList();
    }

    /** Returns the valid observations by block. */
    private Map<Integer, Observation> valid(Point point, String arm) {
      return valid.getOrDefault(new Measured(point, arm), new TreeMap<>());
    }
  }
}
