package org.ackmark.results.judge.answer;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.judge.crash.Coverage;
import org.ackmark.results.judge.crash.CoverageText;
import org.ackmark.results.judge.crash.MeasuredLoad;
import org.ackmark.results.judge.limit.HostBottleneck;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.judge.tradeoff.RatioCause;
import org.ackmark.results.judge.tradeoff.RowLoss;
import org.ackmark.results.judge.tradeoff.Tail;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.stats.PairedRatio;

/** Words the rate, the price and the evidence of the rows that {@link Choices} takes. Immutable. */
record ChoiceWords(Tradeoffs main) {
  private static final MathContext DIGITS = new MathContext(3); // the fourth digit is noise

  private Tail tail() {
    return Tail.of(main.rows());
  }

  String price(Tradeoff taken, PairedRatio ratio, Tradeoff base) {
    Long ns = tail().ns(taken);
    Long baseNs = tail().ns(base);
    boolean worseTail = ratio.above() && ns != null && baseNs != null && ns > 2 * baseNs;
    return "%s the throughput of %s (%s)%s%s"
        .formatted(
            ratio.times(),
            base.title(),
            ratio.uncertainty(),
            worseTail
                ? ", but a %s of %s instead of %s"
                    .formatted(tail().words(), Quantities.time(ns), Quantities.time(baseNs))
                : "",
            taken.quorum().equals(base.quorum()) ? "" : RatioCause.of(List.of(taken)));
  }

  String rate(Tradeoff row) {
    double rounded = BigDecimal.valueOf(row.perSecond()).round(DIGITS).doubleValue();
    return "%s %ss/s".formatted(Quantities.rate(rounded), main.operation());
  }

  Answer.Pick pick(Choice choice) {
    Tradeoff row = choice.taken();
    return new Answer.Pick(
        row.name(),
        row.title(),
        rate(row)
            + " with "
            + row.point().loadWords()
            + (tail().ns(row) == null
                ? ""
                : ", " + tail().words() + " " + Quantities.time(tail().ns(row))),
        Stream.concat(choice.equal().stream(), choice.tooNoisy().stream())
            .map(Tradeoff::name)
            .toList(),
        choice.tooNoisy().stream().map(Tradeoff::name).toList());
  }

  static String remark(Need need, Tradeoff taken) {
    String with = covered(taken).map(it -> ", with " + CoverageText.of(it, List.of())).orElse("");
    long crashes = need.cells(taken).stream().mapToLong(RowLoss::crashes).min().orElseThrow();
    return Phrases.joined(
        " ",
        crashes == 0
            ? ""
            : "%s kept that promise in %s%s."
                .formatted(taken.title(), Quantities.count(crashes, "crash state"), with),
        need.machine()
            ? "If the leader's machine fails, writes wait until you start another leader."
            : "",
        HostBottleneck.slowestOf(Summary.used(taken.observations())).orElse(""));
  }

  private static Optional<Coverage> covered(Tradeoff row) {
    return Optional.ofNullable(row.loses().powerLoss().coverage())
        .or(() -> Optional.ofNullable(row.loses().processCrash().coverage()));
  }

  static Optional<String> beyondTest(Tradeoff row) {
    return covered(row)
        .flatMap(
            it -> CoverageText.beyond(it, List.of(MeasuredLoad.of(row.observations().getFirst()))))
        .map(how -> row.title() + " " + how + ".");
  }
}
