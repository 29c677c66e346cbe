package org.ackmark.bench.objective;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.bench.input.NearestForm;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.Rule;
import org.ackmark.wal.WalOptions;

/**
 * What somebody demands of a log: response times, a rate, and what may be lost in which crash.
 * Immutable.
 *
 * @param ratePerSecond what has to be held; empty for as much as the bounds allow
 * @param mostLost of acknowledged writes, in such a crash
 * @param crash the worst that is to be reckoned with
 * @param replicas on how many machines the log is kept; empty for one
 * @param recoverWithinNs how long the log may take to come back after a crash; empty for any time
 */
public record Requirement(
    Optional<Slo> slo,
    OptionalLong ratePerSecond,
    LossBound mostLost,
    CrashKind crash,
    Optional<ReplicaTerms> replicas,
    OptionalLong recoverWithinNs) {
  private static final Rule<Long> RATE = Rule.between("1/s", "100M/s");
  private static final Pattern CLAUSE = Pattern.compile("(?i)\\s*(lose|survive|rate)\\s+(.*)");
  private static final Pattern BARE_RATE = Pattern.compile("\\s*-?[0-9.]+\\s*[kM]?/s\\s*");

  /**
   * Reads all of it from one text: parts separated by commas, in any order, such as {@code
   * p99<2ms,max<50ms,20k/s,lose 10ms,survive kernel}. What isn't said is: lose nothing, survive
   * power.
   *
   * @throws IllegalArgumentException whose message completes a sentence that begins with the
   *     option's name
   */
  public static Requirement parse(String text) {
    List<String> bounds = new ArrayList<>();
    OptionalLong rate = OptionalLong.empty();
    LossBound lost = LossBound.NOTHING;
    CrashKind crash = CrashKind.POWER;
    for (String part : text.split(",", -1)) {
      Matcher clause = CLAUSE.matcher(BARE_RATE.matcher(part).matches() ? "rate " + part : part);
      if (!clause.matches()) {
        bounds.add(part);
        continue;
      }
      String value = clause.group(2);
      switch (clause.group(1).toLowerCase(Locale.ROOT)) {
        case "lose" -> lost = clause(part, value, LossBound::parse);
        case "survive" -> crash = clause(part, value, CrashKind::parse);
        default ->
            rate =
                OptionalLong.of(
                    clause(part, value.strip(), each -> NearestForm.ofRate(each, RATE::read)));
      }
    }
    Optional<Slo> slo =
        bounds.isEmpty() ? Optional.empty() : Optional.of(Slo.parse(String.join(",", bounds)));
    return new Requirement(slo, rate, lost, crash, Optional.empty(), OptionalLong.empty());
  }

  private static <T> T clause(String part, String value, Function<String, T> reader) {
    try {
      return reader.apply(value);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("has '" + part.strip() + "', which " + e.getMessage(), e);
    }
  }

  public boolean isPromisedBy(WalOptions options) {
    return LossBound.promisedBy(options, crash).within(mostLost);
  }

  /** What happens in that crash, to follow "when". */
  public String happens() {
    return replicas.map(terms -> terms.happens(crash)).orElse(crash.happens());
  }

  /** As {@link #parse} reads it, but for recovery and replicas, which it does not know. */
  @Override
  public String toString() {
    List<String> parts = new ArrayList<>();
    slo.ifPresent(bounds -> parts.add(bounds.toString()));
    ratePerSecond.ifPresent(rate -> parts.add(rate + "/s"));
    parts.add("lose " + mostLost);
    parts.add("survive " + crash.label());
    recoverWithinNs.ifPresent(ns -> parts.add("recover within " + Quantity.ofNs(ns)));
    replicas.ifPresent(terms -> parts.add("on " + terms.inWords()));
    return String.join(",", parts);
  }
}
