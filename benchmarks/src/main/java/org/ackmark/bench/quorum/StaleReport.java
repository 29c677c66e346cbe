package org.ackmark.bench.quorum;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.quorum.Quorum;
import org.ackmark.results.judge.verdict.Evidence;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.stats.BinomialShare;
import org.ackmark.results.stats.Interval;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.TableStyle;
import org.ackmark.wal.Variant;

/**
 * The result of measuring how often reads from replicas return stale values. Immutable.
 *
 * @param steps one result for each tested delay between a write's acknowledgement and the following
 *     read, from the shortest delay to the longest
 */
public record StaleReport(Setting setting, List<StaleStep> steps) {
  private static final double CONFIDENCE = 0.95;

  /**
   * The parameters of the measurement. Immutable.
   *
   * @param lagNs delay of the writes to one replica
   */
  public record Setting(Replication replication, Variant variant, long lagNs, long seed) {}

  /** Returns whether a read missed a write although R + W &gt; N. */
  public boolean broken() {
    return quorum().meets() && steps.stream().anyMatch(step -> step.measured().hits() > 0);
  }

  private enum Needed implements Evidence {
    READS
  }

  /** Returns whether the quorum kept its guarantee, if it gives one. */
  Verdict judged() {
    if (broken()) {
      return new Verdict.Failed(
          "R + W > N, but reads missed an acknowledged write: the quorum guarantee was violated");
    }
    long reads = steps.stream().mapToLong(step -> step.measured().trials()).sum();
    return Verdict.passIf(
        Needed.class,
        needed ->
            switch (needed) {
              case READS ->
                  Gap.unless(reads > 0, "No read was measured", "specify a delay with --after");
            },
        quorum().meets()
            ? "R + W > N: read and write quorums overlap, and no read was stale in "
                + Quantities.count(reads, "sample")
            : "R + W <= N, so reads may be stale");
  }

  private Quorum quorum() {
    return setting.replication.quorum();
  }

  public String text(TableStyle style) {
    Document text = new Document();
    heading().lines().forEach(text::paragraph);
    text.line("");
    text.table(
        Columns.of(steps)
            .number(
                "after",
                step -> step.afterNs() == 0 ? "at once" : Quantities.exactTime(step.afterNs()))
            .number("began", step -> Quantities.time(step.beganAfterP50Ns()))
            .number("independent", step -> percent(step.measured(), step.independent()))
            .number("predicted", StaleReport::predicted)
            .text("measured (95 %)", StaleReport::measured)
            .number("reads", step -> Quantities.number(step.measured().trials())));
    text.line("");
    text.paragraph(meaning());
    if (!quorum().meets()) {
      text.paragraph(agreement());
    }
    return text.render(style);
  }

  private String heading() {
    Quorum quorum = quorum();
    return """
    Reads that missed the newest acknowledged write, by delay after the acknowledgement
    N = %s, R = %s, W = %s, acknowledged at %s (%s), variant %s, %s%s (seed %s)
    last writer wins, a single writer that is not a replica, no read repair
    """
        .formatted(
            quorum.n(),
            quorum.r(),
            quorum.w(),
            quorum.level(),
            setting.replication.guarantee(setting.variant),
            setting.variant.label(),
            setting.replication.placement().label(),
            emulated(),
            setting.seed);
  }

  private String emulated() {
    long delayNs = setting.replication.link().delayNs();
    long bandwidth = setting.replication.link().bandwidthBytesPerSecond();
    String bounded = bandwidth == 0 ? "" : ", links of " + Quantities.size(bandwidth) + "/s";
    String delay = delayNs == 0 ? "" : ", each message delayed by " + Quantities.exactTime(delayNs);
    String lag =
        setting.lagNs == 0
            ? ""
            : ", writes to one replica delayed by " + Quantities.exactTime(setting.lagNs);
    return bounded + (delay.isEmpty() && lag.isEmpty() ? "" : delay + lag + " (emulated)");
  }

  private static String predicted(StaleStep step) {
    return step.predicted().map(share -> percent(share, share.seen())).orElse("-");
  }

  private static String measured(StaleStep step) {
    BinomialShare measured = step.measured();
    Interval interval = measured.interval(CONFIDENCE);
    return "%s (%s to %s)"
        .formatted(
            percent(measured, measured.seen()),
            percent(measured, interval.low()),
            atMost(measured));
  }

  /** Formats a share with the digits that its number of trials supports. */
  private static String percent(BinomialShare of, double share) {
    return Quantities.share(share, of.trials());
  }

  /** Formats the upper end of a share's interval, which is never 0 however many trials missed. */
  private static String atMost(BinomialShare of) {
    return Quantities.upperShare(of.interval(CONFIDENCE).high(), of.trials());
  }

  private static String after(StaleStep step) {
    return step.afterNs() == 0
        ? "that begin immediately after the acknowledgement"
        : "that begin " + Quantities.exactTime(step.afterNs()) + " after the acknowledgement";
  }

  private String meaning() {
    Verdict verdict = judged();
    if (quorum().meets() || !verdict.passed()) {
      return verdict.sentence() + ".";
    }
    BinomialShare atOnce = steps.getFirst().measured();
    if (steps.stream().allMatch(step -> step.measured().hits() == 0)) {
      return "R + W <= N, but no stale read was observed. The upper confidence bound is %s for reads %s."
          .formatted(atMost(atOnce), after(steps.getFirst()));
    }
    return "R + W <= N: of reads %s, %s were stale; %s."
        .formatted(after(steps.getFirst()), percent(atOnce, atOnce.seen()), freshFrom());
  }

  private String freshFrom() {
    return steps.reversed().stream()
        .takeWhile(step -> step.measured().hits() == 0)
        .reduce((_, earlier) -> earlier)
        .map(step ->
            "no read was stale after %s or more (upper confidence bound %s)"
                .formatted(Quantities.exactTime(step.afterNs()), atMost(step.measured())))
        .orElse("some reads were still stale at the longest delay");
  }

  private String agreement() {
    List<Boolean> agreements =
        steps.stream()
            .flatMap(step ->
                step.predicted().stream().map(it -> it.agreesWith(step.measured(), CONFIDENCE)))
            .toList();
    return agreements.isEmpty()
        ? "A prediction requires at least two delays: add another with --after."
        : "The prediction matches the measurement within sampling error in %s of %s rows."
            .formatted(Collections.frequency(agreements, true), agreements.size());
  }

  public Map<String, Object> tree() {
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("variant", setting.variant.label());
    tree.put("guarantee", setting.replication.guarantee(setting.variant).name());
    tree.putAll(setting.replication.parameters());
    tree.put("placement", setting.replication.placement().label());
    tree.put("readRepair", "none");
    tree.put("emulatedLagNs", setting.lagNs);
    tree.put("seed", setting.seed);
    tree.put("steps", steps.stream().map(StaleReport::tree).toList());
    return tree;
  }

  private static Map<String, Object> tree(StaleStep step) {
    Interval interval = step.measured().interval(CONFIDENCE);
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("afterNs", step.afterNs());
    tree.put("beganAfterP50Ns", step.beganAfterP50Ns());
    tree.put("reads", step.measured().trials());
    tree.put("stale", step.measured().hits());
    tree.put("staleShare", step.measured().seen());
    tree.put("staleShareLow", interval.low());
    tree.put("staleShareHigh", interval.high());
    tree.put("independentShare", step.independent());
    step.predicted()
        .ifPresent(share -> {
          tree.put("predictedShare", share.seen());
          tree.put("predictedFrom", share.trials());
        });
    return tree;
  }
}
