package org.ackmark.bench.load;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.machine.Heap;
import org.ackmark.bench.measure.ResourceNeeds;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.measure.WarmWorkers;
import org.ackmark.bench.profile.LoadSubjects;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.session.Disturbance;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.bench.subject.LogFiles;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.answer.SeparateDisk;
import org.ackmark.results.judge.tradeoff.LoadNames;
import org.ackmark.results.judge.tradeoff.LoadRanking;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.Slo;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.store.json.PlainJson;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;

/**
 * The plan of an open-loop load test: its logs, target rates and durations. Built before any file
 * is written. Immutable.
 *
 * @param rows the open loops to measure, without a rate: each log with each record size. Their
 *     background I/O is in the place in which an objective is judged
 * @param overrides settings of the logs, each {@code key=value}
 * @param ratesPerSecond the target rates. If the list is empty, the test measures a ladder of
 *     rates, and searches for the highest rate that meets the objective
 * @param slo the latency objective; empty if there is none
 * @param windowNs how long to measure each rate
 * @param lengthens whether a window is made long enough for a p99, because the user gave no time
 * @param warmUp how long to run each rate before measuring
 * @param seed the random seed for the send times of the records
 * @param cleansAll whether every log is truncated during the test; if false, only logs that recycle
 *     their segment files are truncated, as in {@code ackmark run}
 * @param blocks how often the logs take turns at each rate
 */
@RecordBuilder
public record LoadPlan(
    SessionOptions session,
    List<Point> rows,
    List<String> overrides,
    List<Long> ratesPerSecond,
    Optional<Slo> slo,
    long windowNs,
    boolean lengthens,
    WarmUp warmUp,
    long seed,
    boolean cleansAll,
    int blocks)
    implements LoadPlanBuilder.With {
  static final String BENCHMARK = org.ackmark.results.model.Point.LOAD;

  /** A rate is measured for at most this many times the given duration. */
  private static final int MAX_WINDOWS = 6;

  /** Without a rate or an objective, background I/O is compared at this share of the capacity. */
  static final int COMPARED_PERCENT = 25;

  /** The fewest blocks that give an interval, and each order of the logs equally often. */
  private static final int COMPARED_BLOCKS = 4;

  /** The fewest blocks of which the median ignores a stall. A curve has many rates to repeat. */
  private static final int CURVE_BLOCKS = 3;

  /** The default time of a rate. */
  static final long USUAL_NS = 5_000_000_000L;

  /** A longer window would meet whatever the system does periodically again. */
  private static final long MAX_REPEATED_NS = 10_000_000_000L;

  /** A lengthened window has a p99 from about 20 records per second on. */
  private static final long MAX_LENGTHENED_NS = 60_000_000_000L;

  /** Begins a load in one block, on logs whose settings no option has changed. */
  public static LoadPlanBuilder on(SessionOptions session, Point workload, List<LogSpec> logs) {
    return LoadPlanBuilder.builder()
        .session(session)
        .rows(rows(List.of(workload), logs))
        .overrides(List.of())
        .blocks(1);
  }

  static List<Point> rows(List<Point> workloads, List<LogSpec> logs) {
    return workloads.stream().flatMap(it -> logs.stream().map(it::onShardsOf)).toList();
  }

  /** Returns what all rows have in common, with the largest records on a single log. */
  private Point workload() {
    return rows.getLast().onShardsOf(LogSpec.of(WalOptions.of(Variant.GROUP)));
  }

  public List<LogSpec> subjects() {
    return rows.stream().map(Point::log).distinct().toList();
  }

  Scenario scenario() {
    return workload().scenario();
  }

  /**
   * Returns the plan with several blocks, if it draws a curve, or compares logs or record sizes at
   * given rates.
   *
   * @param tuned whether it checks a tuned setting, whose percentiles one stall must not set
   */
  LoadPlan interleaved(boolean tuned) {
    if (drawsCurve()) {
      return withBlocks(CURVE_BLOCKS).withWindowNs(lengthens ? StepLength.SHORTEST_NS : windowNs);
    }
    return (rows.size() > 1 || tuned) && !compares() ? withBlocks(COMPARED_BLOCKS) : this;
  }

  /** Returns whether it measures its rows on a {@link RateLadder}. */
  boolean drawsCurve() {
    return needsCapacity() && !compares();
  }

  List<Integer> recordSizes() {
    return rows.stream().map(it -> Math.toIntExact(it.recordBytes())).distinct().toList();
  }

  LoadNames names() {
    return new LoadNames(
        PlainJson.MAPPER.valueToTree(resolvedTree()), rows.stream().map(Point::stored).toList());
  }

  /** Returns what distinguishes its results from those of a plain load on the bare log. */
  public Map<String, Object> parameters() {
    return workload().loadParameters();
  }

  /** Rounds a rate to three significant digits; at least 1. */
  public static long roundedRate(double perSecond) {
    return Math.max(1, new BigDecimal(perSecond).round(new MathContext(3)).longValue());
  }

  /** Returns whether the rates depend on the capacity, which is then measured first. */
  boolean needsCapacity() {
    return ratesPerSecond.isEmpty();
  }

  /** Returns the rates of a log, unless it draws a curve. */
  Rates rates(long capacityPerSecond) {
    if (searches()) {
      return new Search(capacityPerSecond);
    }
    if (!compares()) {
      return new GivenRates(
          Collections.nCopies(blocks, ratesPerSecond).stream().flatMap(List::stream).toList());
    }
    List<Long> compared =
        needsCapacity()
            ? List.of(roundedRate(capacityPerSecond * COMPARED_PERCENT / 100.0))
            : ratesPerSecond;
    return new GivenRates(
        compared.stream()
            .flatMap(rate -> Collections.nCopies(SeparateDisk.MIN_BLOCKS, rate).stream())
            .toList());
  }

  boolean searches() {
    return needsCapacity() && slo.isPresent();
  }

  /** Returns whether it compares loads alone and beside background I/O. */
  boolean compares() {
    return scenario().background() != null;
  }

  ResourceNeeds needs() {
    return rows.stream()
        .map(it -> ResourceNeeds.ofOpenLoop(it.log(), scenario(), it.benchmark().usesStore()))
        .reduce(ResourceNeeds.NONE, ResourceNeeds::max);
  }

  /** Returns what the shards need; empty without shards. */
  public Optional<String> needsInWords() {
    return needs().words(heap(), 1);
  }

  /** Returns the heap of the measuring JVMs, whose stores are small. */
  Heap heap() {
    return Heap.usual().plus(needs().heapBytes());
  }

  /** Returns the numbers of shards; empty if no log has several. */
  public List<Integer> shards() {
    List<Integer> counts = subjects().stream().map(LogSpec::shards).distinct().sorted().toList();
    return counts.equals(List.of(1)) ? List.of() : counts;
  }

  /** Returns how long to measure a rate: longer if a percentile needs more values. */
  long windowNs(long ratePerSecond) {
    long fewest = 2 * VariantOutcome.MIN_COMMITS; // so few random arrivals vary widely
    long values =
        Math.max(
            slo.map(bounds -> Math.max(fewest, bounds.minCount())).orElse(0L),
            lengthens ? Slo.Statistic.P99.minCount() : 0);
    long longestNs = lengthens ? MAX_LENGTHENED_NS : MAX_WINDOWS * windowNs;
    return scenario()
        .windowNs(Math.clamp(arrivingNs((double) values, ratePerSecond), windowNs, longestNs));
  }

  /** Returns how long to measure a rate in the search that follows a curve, and gives a verdict. */
  long searchNs(long ratePerSecond) {
    return (lengthens ? withWindowNs(USUAL_NS) : this).windowNs(ratePerSecond);
  }

  /**
   * Returns whether a window may be measured again. A log that recycles its files neither frees
   * memory nor reads, so it is not to blame for that. But a limit on the maximum must see every
   * stall.
   */
  boolean mayRepeat(Point point, long lengthNs) {
    return point.log().recycles()
        && point.scenario().running().isEmpty()
        && lengthNs <= MAX_REPEATED_NS
        && slo.filter(it -> it.statistics().contains(Slo.Statistic.MAX)).isEmpty();
  }

  /**
   * Returns whether a warm JVM does without another warm-up. It costs less to repeat the few short
   * windows in which the compiler works. A replica in another process may be new, though.
   */
  boolean leadsIn(Point point, long lengthNs) {
    return warmUp.automatic()
        && lengthNs < USUAL_NS
        && mayRepeat(point, lengthNs)
        && point.log().replication().stream()
            .map(Replication::placement)
            .allMatch(Placement::sharesJvm);
  }

  /**
   * Returns a key for the JVM of a log. The single logs of a curve share one, because they share
   * most of their code, which each JVM would compile again.
   */
  String jvm(LogSpec log) {
    boolean shares = drawsCurve() && blocks > 1 && log.recycles() && log.replication().isEmpty();
    return shares ? new LogFiles(log).kind() : WarmWorkers.key(log);
  }

  static long arrivingNs(double records, long ratePerSecond) {
    return (long) (1.1e9 * records / ratePerSecond);
  }

  boolean replicated() {
    return !replications().isEmpty();
  }

  private List<String> replications() {
    return subjects().stream()
        .flatMap(subject -> subject.replication().stream())
        .map(Replication::label)
        .distinct()
        .toList();
  }

  /** Returns the plan as maps, lists, texts and numbers, for storing with the results. */
  public Map<String, Object> resolvedTree() {
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("benchmark", BENCHMARK);
    tree.put("variants", subjects().stream().map(LogSpec::name).distinct().toList());
    List<String> replications = replications();
    if (!replications.isEmpty()) {
      tree.put("replications", replications);
    }
    if (!shards().isEmpty()) {
      tree.put("shards", shards());
    }
    tree.put("arrival", workload().offer().arrival().label());
    tree.put("ratesPerSecond", ratesPerSecond);
    slo.ifPresent(bounds -> tree.put("slo", bounds.toString()));
    tree.put("durationNs", windowNs);
    if (blocks > 1) {
      tree.put(LoadRanking.BLOCKS, blocks);
    }
    warmUp.putInto(tree, "warmUp");
    List<Integer> sizes = recordSizes();
    tree.put("recordBytes", sizes.getLast());
    if (sizes.size() > 1) {
      tree.put("smallerRecordBytes", sizes.subList(0, sizes.size() - 1));
    }
    tree.putAll(parameters());
    ThreadKind threads = workload().threadKind();
    if (threads != ThreadKind.CALLBACKS) {
      tree.put("threads", threads.label());
    }
    tree.put("outstanding", workload().writers());
    tree.put("overrides", overrides);
    Map<String, Object> varied = LoadSubjects.varied(subjects(), overrides);
    if (!varied.isEmpty()) {
      tree.put(LoadNames.VARIED, varied);
    }
    tree.put("disturbedAbovePercent", Disturbance.MAX_PERCENT);
    return tree;
  }

  /** Returns whether a stored run is an open load. */
  public static boolean isLoad(Run run) {
    return run.profile().path("benchmark").asString("").equals(BENCHMARK);
  }
}
