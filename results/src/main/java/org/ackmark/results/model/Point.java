package org.ackmark.results.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A benchmark configuration (a "point"): one log variant under one workload. Measurements are
 * aggregated or compared only if they have the same configuration.
 *
 * <p>Its further dimensions are stored as named values, which are part of its identity. Read them
 * through the methods here, or through {@link Replication}, {@link Links}, {@link Zoning}, {@link
 * Fault} and {@link BackgroundPlace}.
 *
 * @param benchmark the kind of work, such as {@code commit}, {@code store} or {@code recovery}
 * @param variant the name of the log's variant, or of another subject of the measurement
 * @param guarantee what an acknowledged write survives
 * @param writers the number of writes that wait for acknowledgement at the same time
 * @param threadKind the threading model with which writers wait
 * @param recordBytes payload of one record; 0 where the work has no record
 * @param params further parameters, such as replicas, quorums, a rate or the size of a store
 */
public record Point(
    String benchmark,
    String variant,
    Guarantee guarantee,
    int writers,
    ThreadKind threadKind,
    int recordBytes,
    Parameters params) {

  /** The benchmark that sends records at a given rate. */
  public static final String LOAD = "load";

  /** The parameter with the number of independent logs; absent for one. */
  public static final String SHARDS = "shards";

  private static final String JMH_MODE = "jmhMode";
  private static final String RATE = "ratePerSecond";
  private static final String ARRIVAL = "arrival";
  private static final String OPERATION = "operation";
  private static final String KEYS = "keys";

  public Point {
    Checks.text("benchmark", benchmark);
    Checks.text("variant", variant);
    Checks.present("guarantee", guarantee);
    Checks.atLeast(1, "writers", writers);
    Checks.present("threadKind", threadKind);
    Checks.atLeast(0, "recordBytes", recordBytes);
    params = params == null ? Parameters.none() : params;
  }

  /**
   * Returns the point of a benchmark from JMH's own JSON. Its writers are JMH's threads. Nothing is
   * known of its guarantee and records, so it claims none.
   *
   * @param benchmark the full name of the method
   * @param variant class and method, followed by a space and all else that identifies it
   */
  public static Point ofJmh(String benchmark, String variant, String mode, int threads) {
    Parameters params = Parameters.of(Map.of(JMH_MODE, mode));
    return new Point(
        benchmark, variant, Guarantee.NOTHING, threads, ThreadKind.PLATFORM, 0, params);
  }

  /** Returns JMH's mode, such as {@code avgt}; empty if Ackmark measured the point itself. */
  public Optional<String> jmhMode() {
    return params.text(JMH_MODE);
  }

  /** Returns the metric of JMH's score; empty if Ackmark measured the point itself. */
  public Optional<Metric> jmhMetric() {
    return jmhMode()
        .map(mode -> mode.equals("thrpt") ? Metric.OPERATIONS_PER_SECOND : Metric.OPERATION_NS);
  }

  /** Returns a point from {@link #ofJmh} whose variant begins with the package. */
  public Point withJmhPackage() {
    String named = benchmark + variant.substring(variant.indexOf(' '));
    return new Point(benchmark, named, guarantee, writers, threadKind, recordBytes, params);
  }

  public Point with(Parameters params) {
    return new Point(benchmark, variant, guarantee, writers, threadKind, recordBytes, params);
  }

  /** Returns the number of independent logs among which the writers are divided. */
  public int shards() {
    return params.number(SHARDS).orElse(1L).intValue();
  }

  /** Returns whether the work goes through a key-value store, in a closed or an open loop. */
  public boolean usesStore() {
    return benchmark.startsWith("store") || params.value(OPERATION).isPresent();
  }

  /** Returns the number of keys in its store; 0 if it names none. */
  public long keys() {
    return params.number(KEYS).orElse(0L);
  }

  /** Returns the same point for a store of any size. */
  public Point withoutKeys() {
    return with(params.without(List.of(KEYS)));
  }

  /** Returns the mix of sizes of which {@link #recordBytes} is the mean; empty for one size. */
  public Optional<String> recordSizes() {
    return params.text(Breakdown.SIZES);
  }

  /** Returns its background I/O, such as {@code checkpoint}; empty if it has none. */
  public Optional<String> background() {
    return params.text(BackgroundPlace.IO);
  }

  /** Returns the variant, followed by its quorum or its shards if it has any. */
  public String variantWithQuorum() {
    return variantWith(Replication::words);
  }

  private String variantWith(Function<Replication, String> quorum) {
    return variant
        + Replication.labelOf(this, quorum)
        + (shards() == 1 ? "" : " on " + shards() + " shards");
  }

  /**
   * Returns its name for use in a sentence, such as {@code group commit, 64 writers (platform)}.
   */
  public String title() {
    if (jmhMode().isPresent()) {
      return writers == 1 ? variant : variant + ", " + writers + " threads";
    }
    if (benchmark.equals(LOAD)) {
      return variantWith(Replication::label) + " load" + offeredWords();
    }
    return "%s %s, %s writers (%s)"
        .formatted(variantWith(Replication::label), benchmark, writers, threadKind.label());
  }

  /** Describes the load, as in {@code 1 writer} or {@code 64 in flight}. */
  public String loadWords() {
    return switch (threadKind) {
      case PLATFORM -> Quantities.count(writers, "writer");
      case VIRTUAL -> Quantities.count(writers, "virtual thread");
      case CALLBACKS -> writers + " in flight";
      case EVENT_LOOP -> writers + " in an event loop";
    };
  }

  /** Describes the writers. The thread kind is omitted for platform threads, the default. */
  public String writersLabel() {
    return threadKind == ThreadKind.PLATFORM
        ? Integer.toString(writers)
        : writers + " " + threadKind.label();
  }

  /** Returns the rate of an offered load; 0 if there is none. */
  public double offeredPerSecond() {
    return params.values().get(RATE) instanceof Number rate ? rate.doubleValue() : 0;
  }

  /** Returns how the records of an offered load arrive, such as {@code poisson}. */
  public Optional<String> arrival() {
    return params.text(ARRIVAL);
  }

  /** Returns the same point under an offered load; a rate of 0 means that none was tried. */
  public Point offered(long perSecond, String arrival) {
    Map<String, Object> all = new HashMap<>(params.values());
    all.put(ARRIVAL, arrival);
    if (perSecond != 0) {
      all.put(RATE, perSecond);
    }
    return with(Parameters.of(all));
  }

  /** Returns what the points of one curve have in common at all rates. */
  public Point withoutRate() {
    return with(params.without(List.of(RATE)));
  }

  /** Returns the same point without the rate of an offered load, and without how it arrives. */
  public Point withoutOffer() {
    return with(params.without(List.of(RATE, ARRIVAL)));
  }

  /**
   * Returns what tells the loads of one log apart, such as {@code " at 1,000/s"}; empty for others.
   */
  public String offeredWords() {
    BackgroundPlace place = BackgroundPlace.of(this);
    String where = place == BackgroundPlace.ALONE ? "" : ", " + place.label();
    return params
        .value(RATE)
        .map(it -> " at " + (it instanceof Number rate ? Quantities.rate(rate) : it) + "/s" + where)
        .orElse("");
  }
}
