package org.ackmark.bench.scenario;

import java.util.List;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.input.YamlNode;
import org.ackmark.results.model.Quantities;

/**
 * Moves a share of evenly spaced events into a burst in each period. The mean rate stays.
 * Immutable.
 *
 * @param withinNs the length of a burst
 * @param atNs its start in the period
 * @param percent the share of all events that lie in bursts
 */
public record Bursts(long periodNs, long withinNs, long atNs, double percent) {
  private static final List<String> KEYS = List.of("percent", "within", "period", "at");

  /** A shortened period keeps at least this share as a pause. */
  private static final double MIN_PAUSE = 0.2;

  private static final Rule<Double> PERCENT =
      Rule.text()
          .map(text -> text.replaceFirst("\\s*%$", "").replaceFirst(",(?!\\d{3}$)", "."))
          .demanding(
              text ->
                  text.matches("[0-9]{1,3}(\\.[0-9]{1,9})?")
                      && Double.parseDouble(text) > 0
                      && Double.parseDouble(text) <= 100,
              "must be a number above 0, up to 100")
          .map(Double::valueOf);

  public Bursts {
    if (withinNs < 1
        || atNs < 0
        || withinNs >= periodNs
        || atNs + withinNs > periodNs
        || !(percent > 0 && percent <= 100)) {
      throw new IllegalArgumentException(
          "periodNs=%s withinNs=%s atNs=%s percent=%s"
              .formatted(periodNs, withinNs, atNs, percent));
    }
  }

  /** Reads a mapping, or a text such as {@code percent=80 within=200ms period=2s}. */
  public static Bursts read(YamlNode node) {
    Fields fields = Settings.of(node, null, KEYS);
    long periodNs = fields.required("period", Rule.between("10ms", "24h"));
    long withinNs =
        fields.required(
            "within",
            Rule.between("1ms", "24h")
                .demanding(ns -> ns < periodNs, "must be shorter than 'period'"));
    long pauseNs = periodNs - withinNs;
    long atNs =
        fields.one(
            "at",
            Rule.between("0s", "24h")
                .demanding(ns -> ns <= pauseNs, "must leave 'within' before the end of 'period'"),
            pauseNs / 8);
    return new Bursts(periodNs, withinNs, atNs, fields.required("percent", PERCENT));
  }

  /** Returns when an event occurs that would occur at {@code evenNs} without bursts. */
  public double timeOf(double evenNs) {
    double periods = Math.floor(evenNs / periodNs);
    double share = evenNs / periodNs - periods;
    double before = quietShare(atNs);
    double inPeriodNs;
    if (share < before) {
      inPeriodNs = share / quietShare(1);
    } else if (share < before + burstShare() || percent == 100) {
      inPeriodNs = atNs + (share - before) / burstShare() * withinNs;
    } else {
      inPeriodNs = withinNs + (share - burstShare()) / quietShare(1);
    }
    return periods * periodNs + inPeriodNs;
  }

  /** The inverse of {@link #timeOf}. */
  public double evenOf(long ns) {
    long inPeriodNs = ns % periodNs;
    long inBurstNs = Math.clamp(inPeriodNs - atNs, 0, withinNs);
    double share = quietShare(inPeriodNs - inBurstNs) + burstShare() * inBurstNs / withinNs;
    return ns - inPeriodNs + share * periodNs;
  }

  /** Returns how many bursts have ended before an event of {@link #timeOf}. */
  public long endedBefore(double evenNs) {
    return (long) Math.floor(evenNs / periodNs + 1 - quietShare(atNs) - burstShare());
  }

  /**
   * Returns how long after a window a log that carries exactly the mean rate is still busy with the
   * last burst. The log was idle for that long before the first one, so no slower log gains by it.
   */
  public long drainNs(long windowNs) {
    return Math.max(0, Math.round(evenOf(windowNs) - windowNs + atNs - evenOf(atNs)));
  }

  private double burstShare() {
    return percent / 100;
  }

  private double quietShare(long ns) {
    return (1 - burstShare()) * ns / (periodNs - withinNs);
  }

  /**
   * Returns bursts of at most this period. The pause is shortened first, and the burst only if it
   * does not fit. The rates in both stay if the mean rate is multiplied by {@link #rateFactor}.
   */
  public Bursts shortenedTo(long maxPeriodNs) {
    if (periodNs <= maxPeriodNs) {
      return this;
    }
    long burstNs = Math.min(withinNs, (long) ((1 - MIN_PAUSE) * maxPeriodNs));
    double inBurst = burstShare() * burstNs / withinNs;
    double share = inBurst / (inBurst + quietShare(maxPeriodNs - burstNs));
    return new Bursts(
        maxPeriodNs,
        burstNs,
        (maxPeriodNs - burstNs) / 8,
        Math.max(0.01, Math.rint(10_000 * share) / 100));
  }

  /** Returns the mean rate of {@code shortened} as a multiple of the mean rate of these bursts. */
  public double rateFactor(Bursts shortened) {
    return peakFactor() / shortened.peakFactor();
  }

  /** Returns the rate in a burst as a multiple of the mean rate. */
  public double peakFactor() {
    return burstShare() * periodNs / withinNs;
  }

  /** Returns the text that {@link #read} takes. */
  @Override
  public String toString() {
    return "percent=%s within=%s period=%s at=%s"
        .formatted(
            Quantities.plain(percent),
            Quantity.ofNs(withinNs),
            Quantity.ofNs(periodNs),
            Quantity.ofNs(atNs));
  }
}
