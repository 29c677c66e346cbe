package org.ackmark.bench.load;

import java.util.Locale;
import org.ackmark.bench.profile.Parameter;
import org.ackmark.bench.profile.Point;
import org.ackmark.results.judge.tradeoff.LoadNames;
import org.ackmark.results.model.Quantities;

/** Renders the plan of {@code ackmark load} as text. Has no side effects. */
final class PlanText {
  private PlanText() {}

  static String announcement(LoadPlan plan) {
    LoadEstimate estimate = new LoadEstimate(plan);
    Point largest = plan.rows().getLast();
    int rates = estimate.loadsPerRow() / plan.blocks();
    long windowNs = plan.scenario().windowNs(plan.windowNs());
    boolean longer =
        (plan.drawsCurve() && plan.lengthens())
            || plan.ratesPerSecond().stream().anyMatch(it -> plan.windowNs(it) > windowNs);
    return "open loop%s: %s, %s%s for %s%s, about %s\non a fast disk about %s written%s"
        .formatted(
            largest.benchmark().usesStore()
                ? " of puts into " + Quantities.count(largest.value(Parameter.KEYS), "key")
                : "",
            Quantities.count(
                plan.rows().size(),
                plan.replicated()
                    ? "replicated log"
                    : plan.shards().isEmpty() && plan.recordSizes().size() == 1
                        ? "variant"
                        : "configuration"),
            plan.searches() || plan.drawsCurve() ? "about " : "",
            Quantities.count(rates, plan.compares() ? "load" : "rate"),
            (longer ? "at least " : "") + Quantities.exactTime(windowNs),
            rates == 1 ? "" : " each",
            Quantities.duration(estimate.timeNs()),
            Quantities.size(estimate.likelyBytes()),
            plan.blocks() == 1
                ? ""
                : "\n%s in %s blocks%s"
                    .formatted(
                        plan.rows().size() > 1 ? "they are interleaved" : "measured",
                        plan.blocks(),
                        plan.drawsCurve() && plan.lengthens()
                            ? "; a slow disk takes several times as long"
                            : ""));
  }

  static String dryRun(LoadPlan plan) {
    StringBuilder text = new StringBuilder();
    LoadNames names = plan.names();
    for (Point row : plan.rows()) {
      text.append(names.of(row.stored()) + ": " + rates(plan) + System.lineSeparator());
    }
    plan.needsInWords().ifPresent(it -> text.append(it).append(System.lineSeparator()));
    return text.append(announcement(plan)).append(System.lineSeparator()).toString();
  }

  private static String rates(LoadPlan plan) {
    if (!plan.needsCapacity()) {
      return String.join(
          ", ", plan.ratesPerSecond().stream().map(r -> Quantities.number(r) + "/s").toList());
    }
    return plan.slo().isPresent()
        ? "maximum throughput, then the highest rate with " + plan.slo().get()
        : plan.compares()
            ? "maximum throughput, then " + LoadPlan.COMPARED_PERCENT + " % of it"
            : "maximum throughput, then rates from a light load up to it";
  }

  static String capacity(Point row, String name, long perSecond) {
    return String.format(
        Locale.ROOT,
        "%s: capacity about %,d/s, in a closed loop with %,d records in flight",
        name,
        perSecond,
        row.writers());
  }
}
