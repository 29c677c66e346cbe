package org.ackmark.bench.load;

import java.util.Locale;
import org.ackmark.bench.measure.StoreKeys;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.Quantities;

/** Renders the plan of {@code ackmark load} as text. Has no side effects. */
final class PlanText {
  private PlanText() {}

  static String announcement(LoadPlan plan) {
    int rates = plan.ratesPerVariant() / plan.blocks();
    long windowNs = plan.scenario().windowNs(plan.windowNs());
    boolean longer =
        (plan.drawsCurve() && plan.lengthens())
            || plan.ratesPerSecond().stream().anyMatch(it -> plan.windowNs(it) > windowNs);
    return "open loop%s: %s, %s%s for %s%s, about %s%s%s"
        .formatted(
            plan.store()
                ? " of puts into "
                    + Quantities.count(StoreKeys.ofLoad(plan.recordBytes()).count(), "key")
                : "",
            Quantities.count(
                plan.rows(),
                plan.replicated()
                    ? "replicated log"
                    : plan.shards().isEmpty() && plan.smallerRecordBytes().isEmpty()
                        ? "variant"
                        : "configuration"),
            plan.searches() || plan.drawsCurve() ? "about " : "",
            Quantities.count(rates, plan.compares() ? "load" : "rate"),
            (longer ? "at least " : "") + Quantities.exactTime(windowNs),
            rates == 1 ? "" : " each",
            Quantities.duration(plan.timeNs()),
            plan.maxBytes().isPresent()
                ? ", at most " + Quantities.size(plan.maxBytes().getAsLong())
                : "",
            plan.blocks() == 1
                ? ""
                : "\n%s in %s blocks%s"
                    .formatted(
                        plan.rows() > 1 ? "they are interleaved" : "measured",
                        plan.blocks(),
                        plan.drawsCurve() && plan.lengthens()
                            ? "; a slow disk takes several times as long"
                            : ""));
  }

  static String dryRun(LoadPlan plan) {
    StringBuilder text = new StringBuilder();
    for (int bytes : plan.recordSizes()) {
      for (LogSpec subject : plan.subjects()) {
        text.append(plan.name(subject, bytes) + ": " + rates(plan) + System.lineSeparator());
      }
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

  static String capacity(LoadPlan plan, String name, long perSecond) {
    return String.format(
        Locale.ROOT,
        "%s: capacity about %,d/s, in a closed loop with %,d records in flight",
        name,
        perSecond,
        plan.bound());
  }
}
