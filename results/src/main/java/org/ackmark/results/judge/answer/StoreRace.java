package org.ackmark.results.judge.answer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.judge.summary.Throughput;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Status;
import org.ackmark.results.stats.RatioFamily;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;

/**
 * Compares key-value stores on one machine, Ackmark's and those of other projects: puts, gets,
 * scans, reopening and memory. A row is a store with a number of keys. Immutable.
 */
public final class StoreRace {
  public static final String TITLE = "Key-value stores";

  /** The names of the metrics of {@code store-reopen}. */
  public static final String REOPEN_NS = "reopenNs";

  public static final String MEMORY_BYTES = Metric.MEMORY_BYTES.label();

  /** The name of the knob in which a provider says how its store differs from Ackmark's. */
  public static final String DIFFERENCES = "differences";

  private static final String PUT = "store-put";
  private static final String REOPEN = "store-reopen";
  private static final List<String> SHOWN = List.of(PUT, "store-get", "store-scan", REOPEN);

  /** A put's record holds a key and its lengths beside the value. */
  private static final int BESIDE_VALUE_BYTES = 32;

  private static final Comparator<List<Tradeoff>> HEAVIEST =
      Comparator.comparingInt((List<Tradeoff> alike) -> alike.getFirst().point().writers())
          .thenComparing(alike -> alike.getFirst().point().threadKind())
          .thenComparing(alike -> load(alike.getFirst()).toString());
  private final List<Tradeoff> points;
  private final List<Row> rows;

  /** The points of one store with one size, at most one for each benchmark. */
  private record Row(String store, long keys, int valueBytes, Map<String, Tradeoff> points) {
    String cell(String benchmark, Function<Summary, Number> value, Function<Number, String> words) {
      Tradeoff point = points.get(benchmark);
      Number number = point == null ? null : value.apply(point.summary());
      return number == null
          ? Quantities.NONE
          : point.summary().mark().sign().strip() + words.apply(number);
    }

    Optional<Tradeoff> puts() {
      return Optional.ofNullable(points.get(PUT)).filter(it -> it.perSecond() != null);
    }
  }

  private StoreRace(List<Tradeoff> points, List<Row> rows) {
    this.points = points;
    this.rows = rows;
  }

  /**
   * Finds the stores of a run. There are none unless it has reopened one or measured a third-party
   * store. Of several loads of a benchmark, the rows show one with the most writers.
   */
  public static StoreRace of(List<Tradeoffs> tables) {
    List<Tradeoff> points =
        Tradeoffs.allRows(tables).stream()
            .filter(each -> BackgroundPlace.of(each.point()) == BackgroundPlace.ALONE)
            .filter(each -> each.point().shards() == 1 && each.arm() == null && each.isAlone())
            .toList();
    List<Tradeoff> stores = points.stream().filter(it -> SHOWN.contains(benchmark(it))).toList();
    if (stores.stream().noneMatch(it -> isForeign(it) || benchmark(it).equals(REOPEN))) {
      return new StoreRace(List.of(), List.of());
    }
    Map<List<Object>, Row> rows = new HashMap<>();
    for (List<Tradeoff> alike : Groups.by(stores, StoreRace::benchmark).values()) {
      for (Tradeoff point :
          Groups.by(alike, StoreRace::load).values().stream().max(HEAVIEST).orElseThrow()) {
        int valueBytes = point.point().recordBytes();
        rows.computeIfAbsent(
                List.of(point.point().variant(), point.point().keys(), valueBytes),
                _ ->
                    new Row(
                        point.point().variant(), point.point().keys(), valueBytes, new TreeMap<>()))
            .points
            .put(benchmark(point), point);
      }
    }
    Comparator<Row> order =
        Comparator.comparingInt(Row::valueBytes)
            .thenComparingLong(Row::keys)
            .thenComparing(row -> row.points.values().stream().anyMatch(StoreRace::isForeign))
            .thenComparing(Row::store);
    return new StoreRace(points, rows.values().stream().sorted(order).toList());
  }

  private static String benchmark(Tradeoff point) {
    return point.point().benchmark();
  }

  /** All that two points must share, besides their size, to stand in one column. */
  private static List<Object> load(Tradeoff point) {
    return List.of(point.point().writersLabel(), point.point().withoutKeys().params());
  }

  private static boolean isForeign(Tradeoff point) {
    return point.knob(DIFFERENCES).isPresent();
  }

  public boolean isEmpty() {
    return rows.isEmpty();
  }

  /** Returns whether it shows every point of the run, and none of them has failed. */
  public boolean tellsAll() {
    Set<Tradeoff> shown = new HashSet<>();
    rows.forEach(row -> shown.addAll(row.points.values()));
    ownPuts().flatMap(this::bareLog).ifPresent(shown::add);
    return !isEmpty()
        && points.stream()
            .allMatch(it ->
                shown.contains(it)
                    && it.summary().measured()
                    && it.summary().worst() != Status.FAILED);
  }

  public Columns<?> columns() {
    boolean sizes = rows.stream().map(Row::valueBytes).distinct().count() > 1;
    return Columns.of(rows)
        .number(
            "keys",
            row ->
                Quantities.number(row.keys)
                    + (sizes ? " × " + Quantities.size(row.valueBytes) : ""))
        .text("store", Row::store)
        .number("puts/s", row -> row.cell(PUT, Throughput::of, Quantities::rate))
        .number("p99.9", row -> row.cell(PUT, it -> it.latency().p999Ns(), Quantities::time))
        .number("gets/s", row -> row.cell("store-get", Throughput::of, Quantities::rate))
        .number("scans/s", row -> row.cell("store-scan", Throughput::of, Quantities::rate))
        .number(
            "reopen", row -> row.cell(REOPEN, it -> it.metrics().get(REOPEN_NS), Quantities::time))
        .number(
            "memory",
            row -> row.cell(REOPEN, it -> it.metrics().get(MEMORY_BYTES), Quantities::size));
  }

  /** The puts of Ackmark's fastest store with the strongest guarantee, at the largest size. */
  private Optional<Tradeoff> ownPuts() {
    return putsOfLargest()
        .filter(it -> !isForeign(it) && it.hasReliableRate())
        .max(Tradeoff.STRENGTH);
  }

  private Stream<Tradeoff> putsOfLargest() {
    return rows.stream()
        .filter(
            row -> row.keys == rows.getLast().keys && row.valueBytes == rows.getLast().valueBytes)
        .flatMap(row -> row.puts().stream());
  }

  /** The same log under the same load, with records that are about as long as a put's. */
  private Optional<Tradeoff> bareLog(Tradeoff own) {
    int valueBytes = own.point().recordBytes();
    return points.stream()
        .filter(it ->
            benchmark(it).equals("commit") && it.point().variant().equals(own.point().variant()))
        .filter(it ->
            it.point().writersLabel().equals(own.point().writersLabel()) && it.perSecond() != null)
        .filter(it -> it.unchecked() == own.unchecked())
        .filter(it -> Math.abs(it.point().recordBytes() - valueBytes) <= BESIDE_VALUE_BYTES)
        .findFirst();
  }

  /** Returns how Ackmark's puts compare; empty if nothing with a like guarantee was measured. */
  public Optional<String> answer() {
    return ownPuts().flatMap(this::comparedPuts);
  }

  private Optional<String> comparedPuts(Tradeoff own) {
    List<String> ratios = new ArrayList<>();
    Optional<Rivalry> rival =
        putsOfLargest()
            .filter(it -> isForeign(it) && it.unchecked() == own.unchecked())
            .max(Tradeoff.STRENGTH)
            .map(other -> new Rivalry(own, other))
            .filter(Rivalry::isFair);
    Optional<Rivalry> log = bareLog(own).map(it -> new Rivalry(own, it));
    RatioFamily family =
        RatioFamily.toBestOf(
            (int) (putsOfLargest().count() + log.stream().count()),
            Rivalry.ratios(Stream.concat(rival.stream(), log.stream()).toList()));
    rival
        .map(it -> times(it, family) + " those of " + it.other().point().variant())
        .ifPresent(it -> ratios.add(it + ", the fastest other store that was measured"));
    log.ifPresent(it -> ratios.add(times(it, family) + " the commits of its bare log"));
    String sentence =
        "With %s keys and %s, the store on %s makes %s puts/s: %s."
            .formatted(
                Quantities.number(own.point().keys()),
                Quantities.count(own.point().writers(), "writer"),
                own.point().variant(),
                Quantities.rate(own.perSecond()),
                String.join(", and ", ratios));
    return ratios.isEmpty() ? Optional.empty() : Optional.of(sentence);
  }

  private static String times(Rivalry pair, RatioFamily family) {
    return pair.ratio().factor() + (pair.isClearIn(family) ? " times" : " times (not significant)");
  }

  /** Returns a paragraph on how to read the table, and one on each store in it. */
  public List<String> differences() {
    Map<String, String> others = new TreeMap<>();
    for (Tradeoff point : points.stream().filter(StoreRace::isForeign).toList()) {
      others.put(
          point.point().variant(),
          "%s (%s; survives: %s): %s Settings: %s."
              .formatted(
                  point.point().variant(),
                  point.knob(ThirdPartyComparison.VERSION).orElse("version unknown"),
                  point.point().guarantee().label(),
                  point.knob(DIFFERENCES).orElseThrow(),
                  point.knob(ThirdPartyComparison.SETTINGS).orElse("defaults")));
    }
    String legend =
        "A scan reads 100 entries. Reopening starts with an empty page cache and ends with the"
            + " first read. Memory is on and off the heap, once every key was read. "
            + (rows.stream()
                    .flatMap(row -> row.points.values().stream())
                    .allMatch(it -> it.summary().mark() == Status.OK)
                ? ""
                : "A mark means that a measurement was disturbed or has failed. ")
            + "Ackmark's store must fit into memory, loads all of it when it opens, and returns"
            + " values without a copy.";
    return Stream.concat(Stream.of(legend), others.values().stream()).toList();
  }

  /** Returns the comparison; empty if there is none. */
  public Document document() {
    if (isEmpty()) {
      return new Document();
    }
    Document text = new Document().heading(TITLE);
    answer().ifPresent(text::paragraph);
    text.space().table(columns());
    differences().forEach(paragraph -> text.space().paragraph(paragraph));
    return text;
  }
}
