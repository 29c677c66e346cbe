package org.ackmark.results.judge.tradeoff;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.judge.summary.Work;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Fault;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Links;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.model.Zoning;
import org.ackmark.results.stats.RatioFamily;

/**
 * The logs, alone or replicated, that did the same work under the same load. Immutable.
 *
 * @param reference the name of the row to which the ratios refer; null if there are no ratios
 * @param rows by their number of replicas, then the safest first; not empty
 * @param lone the rows with one writer that have become a column of the others
 */
public record Tradeoffs(
    @JsonIgnore Work work, String reference, List<Tradeoff> rows, @JsonIgnore List<Tradeoff> lone) {
  private static final String PUTS = "store-put";
  private static final double USUAL_RECORD_BYTES = 1024;

  /** A smaller gain is worth neither more machines or shards, nor more risk. */
  public static final double SMALL_GAIN = RatioFamily.TOLERANCE;

  static final List<String> WRITES = List.of("commit", PUTS);

  /** The logs against which the others are priced; the last one that a table has is taken. */
  private static final List<String> BASELINES = List.of("group", "sync");

  private static final Comparator<Point> BY_LOAD =
      Comparator.comparingInt(Point::writers).thenComparing(Point::threadKind);

  /** Speed is no key, so that two runs of a profile have their rows in the same order. */
  public static final Comparator<Tradeoff> ORDER =
      Comparator.comparing(
              (Tradeoff row) -> Replication.of(row.point()).map(Replication::replicas).orElse(0))
          .thenComparing(row -> Replication.of(row.point()).map(Replication::writeQuorum).orElse(0))
          .thenComparing(row -> row.point().guarantee(), Comparator.reverseOrder())
          .thenComparing(Tradeoff::loses, Survival.ORDER)
          .thenComparingInt(row -> -BASELINES.indexOf(row.point().variant()))
          .thenComparing(row -> Zoning.of(row.point()).map(Zoning::down).orElse(""))
          .thenComparingLong(Tradeoff::groupDelayNs)
          .thenComparing(Tradeoff::name)
          .thenComparing(row -> Objects.toString(row.arm(), ""));

  /** Returns one comparison for each work and load, the lightest load of a work first. */
  public static List<Tradeoffs> of(
      List<Observation> observations, LossEvidence evidence, PooledTails tails) {
    List<Tradeoff> all = new ArrayList<>();
    List<Sustained> sustained = tails.run() == null ? List.of() : Sustained.in(tails.run());
    Tiebreak tiebreak = tails.run() == null ? Tiebreak.NONE : Tiebreak.in(tails.run());
    List<List<Observation>> byRow = Observation.byRow(observations);
    Map<String, MachineSpeed> speeds = speeds(byRow);
    for (List<Observation> own : byRow) {
      MachineSpeed machine = speeds.get(own.getFirst().point().writersLabel());
      all.add(Tradeoff.of(own, evidence, tails, machine, sustained, tiebreak));
    }
    List<Tradeoffs> tables = new ArrayList<>();
    byWork(all.stream().map(row -> row.withUnchecked(Sustained.putInDoubt(row, all))).toList())
        .forEach((work, rows) -> tables.addAll(byLoad(work, rows)));
    return tables;
  }

  /** Returns the speed of the machine under each load. */
  private static Map<String, MachineSpeed> speeds(List<List<Observation>> byRow) {
    Map<String, MachineSpeed> speeds = new HashMap<>();
    Groups.by(byRow, own -> own.getFirst().point().writersLabel(), Tradeoff::writeRates)
        .forEach((load, rates) -> speeds.put(load, MachineSpeed.of(rates)));
    return speeds;
  }

  /**
   * Like {@link #of}, but reads no histograms. The rates are the same, and the percentiles are
   * medians over the blocks.
   *
   * @param run the directory of the run; null if it has no sustained runs
   */
  public static List<Tradeoffs> ofRates(
      List<Observation> observations, LossEvidence evidence, Path run) {
    return of(observations, evidence, new PooledTails(run, false));
  }

  /**
   * Returns the rate of each row that writes, for comparing runs. Rows of compared builds and with
   * faults are left out, because they are compared over their whole windows.
   */
  public static Map<Point, Double> lastingRates(List<Observation> observations, Path run) {
    List<Sustained> sustained = run == null ? List.of() : Sustained.in(run);
    List<List<Observation>> byRow = Observation.byRow(observations);
    Map<String, MachineSpeed> speeds = speeds(byRow);
    Map<Point, Double> rates = new HashMap<>();
    for (List<Observation> own : byRow) {
      Point point = own.getFirst().point();
      Tradeoff.lastingRate(own, speeds.get(point.writersLabel()), sustained)
          .ifPresent(rate -> rates.put(point, rate));
    }
    return rates;
  }

  /** Returns each row of some tables once, also those that have become a column. */
  public static List<Tradeoff> allRows(List<Tradeoffs> tables) {
    List<Tradeoff> all = tables.stream().flatMap(it -> it.unfolded().stream()).toList();
    return Groups.by(all, it -> Arrays.<Object>asList(it.point(), it.arm())).values().stream()
        .map(List::getFirst)
        .toList();
  }

  /** Returns the {@link #main} table of unreplicated logs: of bare commits if the run has any. */
  public static Optional<Tradeoffs> mainAlone(List<Tradeoffs> all) {
    List<Tradeoffs> alone =
        all.stream().filter(it -> it.rows.stream().anyMatch(Tradeoff::isAlone)).toList();
    return main(alone.stream().filter(it -> it.operation().equals("commit")).toList())
        .or(() -> main(alone));
  }

  /** Returns the rows that did the work of this table, under any load and on any replicas. */
  public List<Tradeoff> rowsOfWork(List<Tradeoffs> all) {
    return allRows(all.stream().filter(it -> it.work.anywhere().equals(work.anywhere())).toList());
  }

  /**
   * Returns the comparison that a run is about: the largest, and of those the heaviest load. A
   * single writer is a thread.
   */
  public static Optional<Tradeoffs> main(List<Tradeoffs> all) {
    return all.stream()
        .filter(Tradeoffs::comparesWrites)
        .max(
            Comparator.comparingInt((Tradeoffs it) -> it.rows.size())
                .thenComparingInt(it -> it.load().writers())
                .thenComparing(
                    it -> it.load().writers() == 1 && it.load().threadKind() == ThreadKind.PLATFORM)
                .thenComparing(Tradeoffs::load, BY_LOAD)
                .thenComparingInt(it -> -it.work.params().values().size())
                .thenComparingDouble(
                    it -> -Math.abs(Math.log(it.work.recordBytes() / USUAL_RECORD_BYTES)))
                .thenComparingLong(it -> -Links.of(it.load()).delayNs())
                .thenComparing(it -> it.work.titled(" "), Comparator.reverseOrder()))
        .map(it -> it.onBestShards(all));
  }

  /**
   * Returns this table on the number of shards that suits its fastest durable log. More must pay
   * significantly.
   */
  private Tradeoffs onBestShards(List<Tradeoffs> all) {
    List<Tradeoffs> shardings =
        all.stream()
            .filter(it ->
                equals(it)
                    || (it.load().shards() != load().shards()
                        && it.work.without(Point.SHARDS).equals(work.without(Point.SHARDS))
                        && BY_LOAD.compare(it.load(), load()) == 0))
            .sorted(Comparator.comparingInt(it -> it.load().shards()))
            .toList();
    return shardings.stream()
        .reduce((fewer, more) -> more.beats(fewer, shardings.size()) ? more : fewer)
        .orElseThrow();
  }

  private boolean beats(Tradeoffs other, int tables) {
    Tradeoff own = fastestOfSafest().filter(it -> !it.unchecked()).orElse(null);
    return other
        .fastestOfSafest()
        .filter(it -> own != null && it.point().guarantee() == own.point().guarantee())
        .filter(it ->
            it.unchecked()
                || own.ratioTo(it)
                    .filter(
                        gain -> RatioFamily.toBestOf(tables, List.of(gain)).isClearlyAbove(gain))
                    .isPresent())
        .isPresent();
  }

  private Optional<Tradeoff> fastestOfSafest() {
    return rows.stream()
        .filter(it -> it.hasReliableRate() && !it.loses().broken())
        .max(Tradeoff.STRENGTH);
  }

  /** Builds, faults and background I/O have comparisons of their own. */
  private boolean comparesWrites() {
    return WRITES.contains(work.benchmark())
        && rows.stream()
            .allMatch(row ->
                row.arm() == null
                    && Fault.of(row.point()).isEmpty()
                    && BackgroundPlace.of(row.point()) == BackgroundPlace.ALONE);
  }

  /** Returns its rows, with the single writers as rows of their own. */
  public List<Tradeoff> unfolded() {
    return Stream.concat(lone.stream(), rows.stream().map(row -> row.withLone(null))).toList();
  }

  /** Returns a point with the writers that all rows have. */
  public Point load() {
    return rows.getFirst().point();
  }

  /** Returns how the machine's speed changed during the run; null if it was steady. */
  @JsonProperty
  public String machineNote() {
    return MachineSpeed.note(rows).orElse(null);
  }

  /** Returns what one write is called. */
  public String operation() {
    return work.benchmark().equals(PUTS) ? "put" : "commit";
  }

  /** A log alone has no placement and no links, and joins each table of replicas that have. */
  private static Map<Work, List<Tradeoff>> byWork(List<Tradeoff> all) {
    Map<Work, List<Tradeoff>> groups = Groups.by(all, row -> Work.of(row.summary()));
    Map<Work, List<Tradeoff>> joined = new LinkedHashMap<>(groups);
    groups.forEach((work, rows) -> {
      List<Tradeoff> alone = groups.getOrDefault(work.anywhere(), List.of());
      if (!work.equals(work.anywhere()) && alone.stream().allMatch(Tradeoff::isAlone)) {
        joined.put(work, Stream.concat(alone.stream(), rows.stream()).toList());
        joined.remove(work.anywhere());
      }
    });
    return joined;
  }

  /** The lone puts of a store become a column beside its only other load. */
  private static List<Tradeoffs> byLoad(Work work, List<Tradeoff> all) {
    RowNames names = new RowNames(all.stream().map(Tradeoff::point).toList());
    List<List<Tradeoff>> loads =
        List.copyOf(
            Groups.by(
                    all.stream().sorted(Comparator.comparing(Tradeoff::point, BY_LOAD)).toList(),
                    row -> row.point().writersLabel())
                .values());
    List<Tradeoff> lone = loads.getFirst();
    boolean folds =
        work.benchmark().equals(PUTS)
            && loads.size() == 2
            && lone.stream()
                .allMatch(row -> row.point().writers() == 1 && twin(row, loads.getLast()) != null);
    return folds
        ? List.of(table(work, names, loads.getLast(), lone))
        : loads.stream().map(rows -> table(work, names, rows, List.of())).toList();
  }

  /** Returns the same log among the rows of another load; null if they lack it. */
  private static Summary twin(Tradeoff row, List<Tradeoff> others) {
    return others.stream()
        .filter(it ->
            it.point().variant().equals(row.point().variant())
                && it.point().params().equals(row.point().params())
                && Objects.equals(it.arm(), row.arm()))
        .map(Tradeoff::summary)
        .findFirst()
        .orElse(null);
  }

  private static Tradeoffs table(
      Work work, RowNames names, List<Tradeoff> plain, List<Tradeoff> lone) {
    List<Tradeoff> rows =
        plain.stream()
            .map(row ->
                row.withName(names.id(row.point()))
                    .withTitle(names.title(row.point()))
                    .withLone(twin(row, lone)))
            .sorted(ORDER)
            .toList();
    List<Tradeoff> priced =
        rows.stream()
            .filter(row -> row.perSecond() != null && row.arm() == null && !row.loses().broken())
            .filter(row -> !row.unchecked())
            .toList();
    if (priced.size() < 2) {
      return new Tradeoffs(work, null, rows, lone);
    }
    Tradeoff base = priced.getFirst();
    return new Tradeoffs(
        work,
        base.name(),
        rows.stream()
            .map(row ->
                !priced.contains(row)
                    ? row
                    : row.equals(base)
                        ? row.withIsReference(true)
                        : row.withRatio(row.ratioTo(base).orElse(null)))
            .toList(),
        lone);
  }
}
