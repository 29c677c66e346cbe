package org.ackmark.bench.objective;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.input.NearestForm;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.replicas.MeasuredRoutes;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.model.Slo;
import org.ackmark.wal.WalOptions;

/**
 * A user's requirement for a write-ahead log: response time limits, throughput, and the acceptable
 * data loss for a given type of crash. Immutable.
 *
 * @param ratePerSecond the commit rate to sustain; empty to find the highest rate that meets the
 *     response time limits
 * @param maxLoss how much acknowledged data may be lost in a crash
 * @param crash the most severe type of crash to which the loss limit applies
 * @param replicas the requirements for replication; empty if the log is not replicated
 * @param recoverWithinNs the maximum time that crash recovery may take; empty for no limit
 */
public record Requirement(
    Optional<Slo> slo,
    OptionalLong ratePerSecond,
    LossBound maxLoss,
    CrashKind crash,
    Optional<ReplicaTerms> replicas,
    OptionalLong recoverWithinNs) {
  private static final Rule<Long> RATE = Rule.between("1/s", "100M/s");
  private static final Pattern CLAUSE = Pattern.compile("(?i)\\s*(lose|survive|rate)\\s+(.*)");
  private static final Pattern BARE_RATE =
      Pattern.compile("(?i)\\s*-?[0-9.,]+\\s*[kM]?\\s*(?:/|per )\\s*s[a-z]*\\s*");

  /**
   * Parses parts separated by commas, in any order, such as {@code p99<2ms,max<50ms,20k/s,lose
   * 10ms,survive kernel}. The defaults are {@code lose nothing} and {@code survive power}.
   *
   * @throws IllegalArgumentException whose message completes a sentence that begins with the
   *     option's name
   */
  public static Requirement parse(String text) {
    List<String> bounds = new ArrayList<>();
    Map<String, String> clauses = new HashMap<>();
    OptionalLong rate = OptionalLong.empty();
    LossBound lost = LossBound.NOTHING;
    CrashKind crash = CrashKind.POWER;
    for (String part : SloParser.SEPARATOR.split(text, -1)) {
      Matcher clause = CLAUSE.matcher(BARE_RATE.matcher(part).matches() ? "rate " + part : part);
      if (!clause.matches()) {
        bounds.add(part);
        continue;
      }
      String name = clause.group(1).toLowerCase(Locale.ROOT);
      String value = clause.group(2).strip();
      String earlier = clauses.put(name, value);
      if (earlier != null && !earlier.equals(value)) {
        throw new IllegalArgumentException(
            "has both '%s %s' and '%s %s'; specify only one".formatted(name, earlier, name, value));
      }
      switch (name) {
        case "lose" -> lost = clause(part, value, Loss::parse);
        case "survive" -> crash = clause(part, value, CrashKind::parse);
        default ->
            rate =
                OptionalLong.of(clause(part, value, each -> NearestForm.ofRate(each, RATE::read)));
      }
    }
    Optional<Slo> slo =
        bounds.isEmpty()
            ? Optional.empty()
            : Optional.of(SloParser.parse(String.join(",", bounds)));
    return new Requirement(slo, rate, lost, crash, Optional.empty(), OptionalLong.empty());
  }

  private static <T> T clause(String part, String value, Function<String, T> reader) {
    try {
      return reader.apply(value);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("has '" + part.strip() + "', which " + e.getMessage(), e);
    }
  }

  /** Returns the tolerated loss as {@link Loss#parse} reads it. */
  private String lossText() {
    if (maxLoss.isNothing() || !maxLoss.isLimited()) {
      return maxLoss.isNothing() ? "nothing" : "anything";
    }
    return Stream.of(
            Optional.ofNullable(maxLoss.nsOrNull()).map(Quantity::ofNs),
            Optional.ofNullable(maxLoss.bytesOrNull()).map(Quantity::ofBytes))
        .flatMap(Optional::stream)
        .collect(Collectors.joining(" and "));
  }

  /** Returns the limits on the response time; {@link Slo#NONE} if only a rate is required. */
  public Slo bounds() {
    return slo.orElse(Slo.NONE);
  }

  public Stream<Slo.Term> terms() {
    return bounds().terms().stream();
  }

  /** Returns whether a log with these options is guaranteed to lose no more than is tolerated. */
  public boolean isPromisedBy(WalOptions options) {
    return LogSpec.of(options).mayLose(crash.crashClass()).within(maxLoss);
  }

  /** Returns a copy with the loss that each of so many logs may have. */
  public Requirement withLossPerShard(int shards) {
    return new Requirement(
        slo, ratePerSecond, maxLoss.perShard(shards), crash, replicas, recoverWithinNs);
  }

  /** Returns a copy whose zones have the routes that were measured to real hosts. */
  public Requirement with(MeasuredRoutes routes) {
    Optional<ReplicaTerms> measured =
        replicas.map(terms ->
            terms
                .zones()
                .map(
                    where -> terms.in(new ZoneTerms(routes.addedTo(where.zones()), where.leader())))
                .orElse(terms));
    return new Requirement(slo, ratePerSecond, maxLoss, crash, measured, recoverWithinNs);
  }

  /** Describes the crash as a clause, to follow "when". */
  public String happens() {
    return replicas.map(terms -> terms.happens(crash)).orElse(crash.happens());
  }

  /**
   * Returns the text that {@link #parse} reads, followed by the recovery time and the replicas,
   * which it does not read.
   */
  @Override
  public String toString() {
    List<String> parts = new ArrayList<>();
    slo.ifPresent(bounds -> parts.add(bounds.toString()));
    ratePerSecond.ifPresent(rate -> parts.add(rate + "/s"));
    parts.add("lose " + lossText());
    parts.add("survive " + crash.label());
    recoverWithinNs.ifPresent(ns -> parts.add("recover within " + Quantity.ofNs(ns)));
    replicas.ifPresent(terms -> parts.add("on " + terms.inWords()));
    return String.join(",", parts);
  }
}
