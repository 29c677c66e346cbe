package org.ackmark.bench.replicas.spec;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.input.Switch;
import org.ackmark.quorum.register.Hedging;

/**
 * The setting for hedged reads. A hedged read first queries only a read quorum, and queries the
 * remaining replicas after a delay. Immutable.
 *
 * @param percent the percentile of recent response times to use as the delay; 0 to use a fixed
 *     delay
 * @param delayNs the fixed delay, or the initial delay until there are enough latency samples
 */
public record Hedge(int percent, long delayNs) {
  private static final Pattern PERCENTILE = Pattern.compile("p([1-9][0-9]?)");
  private static final Rule<Long> DELAY = Rule.between("1us", "10s");
  private static final long FIRST_NS = 10_000_000;

  /**
   * Parses a text such as {@code 2ms} or {@code p95}. Returns empty for {@code off}, which asks all
   * replicas at once.
   *
   * @throws IllegalArgumentException if the text is neither
   */
  public static Optional<Hedge> parse(String text) {
    if (Switch.isOff(text)) {
      return Optional.empty();
    }
    Matcher percentile = PERCENTILE.matcher(text);
    if (percentile.matches()) {
      return Optional.of(new Hedge(Integer.parseInt(percentile.group(1)), FIRST_NS));
    }
    if (!text.matches("[+-]?[0-9].*")) {
      throw new IllegalArgumentException(
          "must be off, a delay such as 2ms, or a percentile such as p95, not '" + text + "'");
    }
    return Optional.of(new Hedge(0, DELAY.read(text)));
  }

  public Hedging hedging() {
    Duration delay = Duration.ofNanos(delayNs);
    return percent == 0 ? new Hedging.After(delay) : new Hedging.AtPercentile(percent, delay);
  }

  String label() {
    return percent == 0 ? Quantity.ofNs(delayNs) : "p" + percent;
  }
}
