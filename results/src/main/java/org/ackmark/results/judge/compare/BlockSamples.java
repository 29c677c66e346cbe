package org.ackmark.results.judge.compare;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.model.Arm;
import org.ackmark.results.model.GateQuestion;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.store.StoredRun;

/**
 * Reduces a run that measured several builds alternately to samples. Each measurement round (block)
 * gives one log ratio, ln(candidate ÷ base), per metric. Blocks that shared their JVMs are averaged
 * into one value, because they are not independent. In a run that stops when it is decided, the
 * base is the geometric mean of all copies of the base build. Not thread-safe.
 */
final class BlockSamples {
  private final StoredRun stored;
  private final Run run;
  private final Arm base;
  private final Blocks blocks;
  private final Margins margins;
  private final GateQuestion question;
  private final Map<String, Coverage> coverages = new HashMap<>();

  BlockSamples(StoredRun stored, Arm base, Margins margins, GateQuestion question) {
    this.stored = stored;
    this.run = stored.run();
    this.base = base;
    this.blocks = new Blocks(stored.observations());
    this.margins = margins;
    this.question = question;
  }

  Blocks blocks() {
    return blocks;
  }

  Assembly assembly(Arm candidate) {
    Optional<Gap> itself =
        Gap.unless(
            !candidate.equals(base),
            "the base was compared with its own measurements",
            "name another build with --arm");
    return new Assembly(run, side(base), side(candidate), blocks.count(), itself);
  }

  private Side side(Arm arm) {
    return new Side(arm.name(), List.of(run.id()), List.of(arm.build()));
  }

  List<LogEffect> effects(Arm candidate, boolean primaries) {
    return contrast(candidate)
        .effects(primaries, (point, metric) -> effect(point, metric, candidate));
  }

  private Contrast contrast(Arm candidate) {
    return new Contrast(run, coverage(base), coverage(candidate));
  }

  private Coverage coverage(Arm arm) {
    boolean interrupted = run.status() == RunStatus.INTERRUPTED;
    return coverages.computeIfAbsent(
        arm.name(), name -> blocks.coverage(name, interrupted, question.isSequential()));
  }

  private Gaps gaps(Point point, Arm candidate) {
    String lacking = coverage(candidate).lacking(point);
    String ofBase = coverage(base).lacking(point);
    return new Gaps(
        lacking != null ? lacking : stored.failedAsAWhole(),
        ofBase != null ? ofBase : coverage(base).cold(point));
  }

  private LogEffect effect(Point point, Metric metric, Arm candidate) {
    List<Blocks.Pair> pairs = blocks.pairs(point, base.name(), candidate.name());
    List<double[]> values = new ArrayList<>();
    Map<Integer, DoubleSummaryStatistics> byJvm = new LinkedHashMap<>();
    int lost = 0;
    for (Blocks.Pair pair : pairs) {
      double before = metric.of(pair.base()).orElse(0);
      double after = metric.of(pair.candidate()).orElse(0);
      if (before > 0 && after > 0) {
        boolean pooled = question.isSequential() && candidate.role() == Arm.Role.CANDIDATE;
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
    Gaps ran = gaps(point, candidate);
    Gaps gaps = lost == 0 ? ran : ran.lacking(metric, lost, pairs.size());
    LogEffect effect = LogEffect.of(point, metric, margins.of(point, metric), gaps);
    double[] ratios =
        byJvm.values().stream().mapToDouble(DoubleSummaryStatistics::getAverage).toArray();
    if (ratios.length == 0) {
      return effect.unknown(ratios, ratios, "no valid block has this metric for both builds");
    }
    boolean lastLook = Boolean.TRUE.equals(run.outOfTime()) && blocks.isInLast(point);
    return effect.estimated(
        Spread.median(values.stream().mapToDouble(v -> v[0]).toArray()),
        Spread.median(values.stream().mapToDouble(v -> v[1]).toArray()),
        ratios.length,
        question.isSequential()
            ? Estimate.ofLooks(ratios, lastLook)
            : Estimate.ofPairs(ratios, run.seed()));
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

  List<String> notes(Arm candidate) {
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
    notes.addAll(contrast(candidate).notes());
    return notes;
  }
}
