package org.ackmark.bench.load;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ackmark.bench.machine.Heap;
import org.ackmark.bench.measure.ResourceNeeds;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.profile.Benchmark;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.session.Disturbance;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.bench.subject.LogFiles;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.answer.SeparateDisk;
import org.ackmark.results.judge.tradeoff.LoadNames;
import org.ackmark.results.judge.tradeoff.LoadRanking;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.Slo;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.store.json.PlainJson;
import org.ackmark.wal.Preallocation;

/**
 * The plan of an open-loop load test: its logs, target rates and durations. Built before any file
 * is written. Immutable.
 *
 * @param subjects the logs to measure: one for each log variant or, with replication, one for each
 *     combination of variant and quorum
 * @param overrides settings of the logs, each {@code key=value}
 * @param ratesPerSecond the target rates. If the list is empty, the test measures a ladder of
 *     rates, and searches for the highest rate that meets the objective
 * @param slo the latency objective; empty if there is none
 * @param windowNs how long to measure each rate
 * @param lengthens whether a window is made long enough for a p99, because the user gave no time
 * @param warmUp how long to run each rate before measuring
 * @param bound largest number of records in flight
 * @param seed the random seed for the send times of the records
 * @param cleansAll whether every log is truncated during the test; if false, only logs that recycle
 *     their segment files are truncated, as in {@code ackmark run}
 * @param scenario has the place in which background I/O runs while an objective is judged
 * @param store whether the records are put into a store on each log
 * @param blocks how often the logs take turns at each rate
 * @param smallerRecordBytes further record sizes, in rising order, with which each log is measured
 */
@RecordBuilder
public record LoadPlan(
    SessionOptions session,
    List<LogSpec> subjects,
    List<String> overrides,
    Arrival arrival,
    List<Long> ratesPerSecond,
    Optional<Slo> slo,
    long windowNs,
    boolean lengthens,
    WarmUp warmUp,
    int recordBytes,
    ThreadKind threads,
    int bound,
    long seed,
    boolean cleansAll,
    Scenario scenario,
    boolean store,
    int blocks,
    List<Integer> smallerRecordBytes)
    implements LoadPlanBuilder.With {
  /** Time beside each rate: opening the log, preparing files, probing, settling. */
  private static final long BESIDE_NS = 2_000_000_000L;

  /** How long the capacity is measured. */
  static final long ESTIMATE_NS = 1_500_000_000;

  /** A search needs 2 or 3 rates for a bracket, 4 to narrow it, and 1 to confirm. */
  private static final int SEARCH_LENGTH = 8;

  /** A rate is measured for at most this many times the given duration. */
  private static final int MAX_WINDOWS = 6;

  /** Header of a record in the log, and padding. */
  private static final int BESIDE_RECORD_BYTES = 48;

  /** Room for the commits that the JIT compiler needs, if they can't be made in memory. */
  private static final long SMALL_GROUPS_BYTES = 256L << 20;

  /** Without a rate or an objective, background I/O is compared at this share of the capacity. */
  static final int COMPARED_PERCENT = 25;

  /** The fewest blocks that give an interval, and each order of the logs equally often. */
  private static final int COMPARED_BLOCKS = 4;

  /** The fewest blocks of which the median ignores a stall. A curve has many rates to repeat. */
  private static final int CURVE_BLOCKS = 3;

  /** The default time of a rate, and of a step of a curve. */
  static final long USUAL_NS = 5_000_000_000L;

  private static final long STEP_NS = 1_000_000_000L;

  /** A lengthened window has a p99 from about 20 records per second on. */
  private static final long MAX_LENGTHENED_NS = 60_000_000_000L;

  /** The share of the capacity from which windows grow no further. */
  private static final double MAX_UTILISATION = 0.75;

  /** About how many rates a curve has on a fast disk. */
  private static final int CURVE_LENGTH = 11;

  /** Begins a load with Poisson arrivals, on logs whose settings no option has changed. */
  public static LoadPlanBuilder on(SessionOptions session, List<LogSpec> subjects) {
    return LoadPlanBuilder.builder()
        .session(session)
        .subjects(subjects)
        .overrides(List.of())
        .arrival(Arrival.POISSON)
        .blocks(1)
        .smallerRecordBytes(List.of());
  }

  /**
   * Returns the plan with several blocks, if it draws a curve, or compares logs or record sizes at
   * given rates.
   *
   * @param tuned whether it checks a tuned setting, whose percentiles one stall must not set
   */
  LoadPlan interleaved(boolean tuned) {
    if (drawsCurve()) {
      return withBlocks(CURVE_BLOCKS).withWindowNs(lengthens ? STEP_NS : windowNs);
    }
    return (rows() > 1 || tuned) && !compares() ? withBlocks(COMPARED_BLOCKS) : this;
  }

  /** Returns whether it measures its rows on a {@link RateLadder}. */
  boolean drawsCurve() {
    return needsCapacity() && !compares();
  }

  /** Returns the number of combinations of log and record size. */
  int rows() {
    return subjects.size() * recordSizes().size();
  }

  List<Integer> recordSizes() {
    return Stream.concat(smallerRecordBytes.stream(), Stream.of(recordBytes)).toList();
  }

  /** Returns the name of a log with records of this size. */
  String name(LogSpec log, int bytes) {
    return names().of(LoadMetrics.point(withRecordBytes(bytes), log, 0));
  }

  LoadNames names() {
    List<Point> points =
        recordSizes().stream()
            .map(this::withRecordBytes)
            .flatMap(sized -> subjects.stream().map(it -> LoadMetrics.point(sized, it, 0)))
            .toList();
    return new LoadNames(PlainJson.MAPPER.valueToTree(resolvedTree()), points);
  }

  /** Returns what distinguishes its results from those of a plain load on the bare log. */
  public Map<String, Object> parameters() {
    Map<String, Object> parameters = scenario.parameters();
    if (store) {
      parameters.put("operation", Benchmark.STORE_PUT.label());
    }
    return parameters;
  }

  /** Rounds a rate to three significant digits; at least 1. */
  public static long roundedRate(double perSecond) {
    return Math.max(1, new BigDecimal(perSecond).round(new MathContext(3)).longValue());
  }

  public boolean grows(LogSpec log) {
    return !cleansAll
        && log.options().filter(it -> it.preallocation() != Preallocation.RECYCLED).isPresent();
  }

  /** A single log that is cleaned pays through its cleaner. */
  boolean paysWriteBack(LogSpec log) {
    return log.defersSyncs()
        || (log.syncsOnlyOnRequest() && (log.replication().isPresent() || grows(log)));
  }

  /** Returns how much of the expected bytes a log stores at once. */
  long storedBytes(LogSpec log, long expectedBytes) {
    return grows(log) ? expectedBytes : new LogFiles(log).cleanedBytes(expectedBytes);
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
      return GivenRates.of(
          Collections.nCopies(blocks, ratesPerSecond).stream().flatMap(List::stream).toList());
    }
    List<Long> compared =
        needsCapacity()
            ? List.of(roundedRate(capacityPerSecond * COMPARED_PERCENT / 100.0))
            : ratesPerSecond;
    return GivenRates.of(
        compared.stream()
            .flatMap(rate -> Collections.nCopies(SeparateDisk.MIN_BLOCKS, rate).stream())
            .toList());
  }

  boolean searches() {
    return needsCapacity() && slo.isPresent();
  }

  /** Returns whether it compares loads alone and beside background I/O. */
  boolean compares() {
    return scenario.background() != null;
  }

  /** Returns the loads that one given or compared rate takes. */
  private int loadsPerRate() {
    return compares() ? SeparateDisk.MIN_BLOCKS * session.backgroundPlaces().size() : blocks;
  }

  /** Returns how many loads one variant gets: exactly, at most, or about. */
  int ratesPerVariant() {
    if (!needsCapacity()) {
      return ratesPerSecond.size() * loadsPerRate();
    }
    if (compares()) {
      return loadsPerRate() + (searches() ? SEARCH_LENGTH : 0);
    }
    return blocks * CURVE_LENGTH + (searches() ? SEARCH_LENGTH : 0);
  }

  ResourceNeeds needs() {
    return subjects.stream()
        .map(it -> ResourceNeeds.ofOpenLoop(it, scenario, store))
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
    List<Integer> counts = subjects.stream().map(LogSpec::shards).distinct().sorted().toList();
    return counts.equals(List.of(1)) ? List.of() : counts;
  }

  public long neededBytes(long probeBytes) {
    return scenario.occupiedBytes()
        + LogFiles.totalBytes(subjects.stream().map(this::need), probeBytes);
  }

  private LogFiles.Need need(LogSpec log) {
    long expectedBytes = bytesAtRates(log).max().orElse(RateRunner.UNKNOWN_BYTES);
    LogFiles files = new LogFiles(log);
    return new LogFiles.Need(
        files.folderName(), files.neededBytes(storedBytes(log, expectedBytes)));
  }

  /** Returns how long to measure a rate: longer if a percentile needs more values. */
  long windowNs(long ratePerSecond) {
    long fewest = 2 * VariantOutcome.MIN_COMMITS; // so few random arrivals vary widely
    long values =
        Math.max(
            slo.map(bounds -> Math.max(fewest, bounds.minCount())).orElse(0L),
            lengthens ? Slo.Statistic.P99.minCount() : 0);
    long longestNs = lengthens ? MAX_LENGTHENED_NS : MAX_WINDOWS * windowNs;
    return scenario.windowNs(
        Math.clamp(arrivingNs((double) values, ratePerSecond), windowNs, longestNs));
  }

  /**
   * Returns how long to measure a step of a curve. The queue of a log with utilisation u takes
   * about 1/(1-u)² records to forget its past, so its p99 needs so many times as many.
   */
  long stepNs(long ratePerSecond, long capacityPerSecond) {
    double idle = 1 - Math.min(MAX_UTILISATION, (double) ratePerSecond / capacityPerSecond);
    long steadyNs = arrivingNs(Slo.Statistic.P99.minCount() / (idle * idle), ratePerSecond);
    return Math.max(
        windowNs(ratePerSecond), lengthens ? Math.min(steadyNs, MAX_LENGTHENED_NS / 2) : 0);
  }

  /** Returns how long to measure a rate in the search that follows a curve, and gives a verdict. */
  long searchNs(long ratePerSecond) {
    return (lengthens ? withWindowNs(USUAL_NS) : this).windowNs(ratePerSecond);
  }

  private static long arrivingNs(double records, long ratePerSecond) {
    return (long) (1.1e9 * records / ratePerSecond);
  }

  long logBytes(double records) {
    return (long) (records * (recordBytes + BESIDE_RECORD_BYTES));
  }

  /** Returns the maximum number of bytes that a log writes at each of the given rates. */
  private LongStream bytesAtRates(LogSpec log) {
    return ratesPerSecond.stream()
        .mapToLong(rate -> warmUpBytes(log, rate) + logBytes(rate * (windowNs(rate) / 1e9)));
  }

  /** Returns the maximum number of bytes that a log writes while it warms up for a rate. */
  long warmUpBytes(LogSpec log, long ratePerSecond) {
    long atRate = logBytes(ratePerSecond * (warmUp.expectedNs(log, true) / 1e9));
    if (!warmUp.automatic()) {
      return atRate;
    }
    // Replicas make all their commits on the disk, which takes no space if they are cleaned.
    long extra = log.replication().isPresent() && log.syncs() && !grows(log) ? 2 * atRate : 0;
    return atRate + extra + SMALL_GROUPS_BYTES;
  }

  long timeNs() {
    return recordSizes().size() * subjects.stream().mapToLong(this::timeNs).sum();
  }

  private long timeNs(LogSpec log) {
    // The steps of a curve use files that are ready.
    long besideNs =
        warmUp.expectedNs(log, false) + (drawsCurve() && log.recycles() ? 0 : BESIDE_NS);
    long firstNs = warmUp.expectedNs(log, true) - warmUp.expectedNs(log, false);
    long windowsNs =
        needsCapacity()
            ? ESTIMATE_NS + besideNs + ratesPerVariant() * scenario.windowNs(windowNs)
            : loadsPerRate() * ratesPerSecond.stream().mapToLong(this::windowNs).sum();
    return firstNs + windowsNs + ratesPerVariant() * besideNs;
  }

  /** Returns the largest number of bytes written; empty if the rates are not known yet. */
  OptionalLong maxBytes() {
    if (needsCapacity()) {
      return OptionalLong.empty();
    }
    long ofLogs =
        recordSizes().stream()
            .map(this::withRecordBytes)
            .flatMapToLong(sized ->
                subjects.stream().mapToLong(log -> log.replicas() * sized.bytesAtRates(log).sum()))
            .sum();
    long inEachPlace =
        scenario.occupiedBytes()
            + (long) rows()
                * SeparateDisk.MIN_BLOCKS
                * ratesPerSecond.stream()
                    .mapToLong(rate -> scenario.backgroundBytes(windowNs(rate)))
                    .sum();
    return OptionalLong.of(
        loadsPerRate() * ofLogs + (session.backgroundPlaces().size() - 1) * inEachPlace);
  }

  boolean replicated() {
    return !replications().isEmpty();
  }

  private List<String> replications() {
    return subjects.stream()
        .flatMap(subject -> subject.replication().stream())
        .map(Replication::label)
        .distinct()
        .toList();
  }

  /** Returns the plan as maps, lists, texts and numbers, for storing with the results. */
  public Map<String, Object> resolvedTree() {
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("benchmark", LoadMetrics.BENCHMARK);
    tree.put("variants", subjects.stream().map(LogSpec::name).distinct().toList());
    List<String> replications = replications();
    if (!replications.isEmpty()) {
      tree.put("replications", replications);
    }
    if (!shards().isEmpty()) {
      tree.put("shards", shards());
    }
    tree.put("arrival", arrival.label());
    tree.put("ratesPerSecond", ratesPerSecond);
    slo.ifPresent(bounds -> tree.put("slo", bounds.toString()));
    tree.put("durationNs", windowNs);
    if (blocks > 1) {
      tree.put(LoadRanking.BLOCKS, blocks);
    }
    warmUp.putInto(tree, "warmUp");
    tree.put("recordBytes", recordBytes);
    if (!smallerRecordBytes.isEmpty()) {
      tree.put("smallerRecordBytes", smallerRecordBytes);
    }
    tree.putAll(parameters());
    if (threads != ThreadKind.CALLBACKS) {
      tree.put("threads", threads.label());
    }
    tree.put("outstanding", bound);
    tree.put("overrides", overrides);
    Map<String, Object> varied = LoadSubjects.varied(subjects, overrides);
    if (!varied.isEmpty()) {
      tree.put(LoadNames.VARIED, varied);
    }
    tree.put("disturbedAbovePercent", Disturbance.MAX_PERCENT);
    return tree;
  }

  /** Returns whether a stored run is an open load. */
  public static boolean isLoad(Run run) {
    return run.profile().path("benchmark").asString("").equals(LoadMetrics.BENCHMARK);
  }
}
