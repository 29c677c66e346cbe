package org.ackmark.results.judge.tradeoff;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.judge.load.RateFate;
import org.ackmark.results.judge.load.RateTrial;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo;
import org.ackmark.results.model.Slo.Statistic;
import org.ackmark.results.stats.PairedRatio;
import org.ackmark.results.stats.RatioFamily;

/**
 * Compares the p99 response times of several rows under one open-loop load, block by block.
 * Immutable.
 *
 * @param rows those that sustained the rate first, and then by rising p99; not empty
 */
public record LoadRanking(List<Row> rows, LoadNames names) {
  /** The field of a plan that measures each rate in several blocks. */
  public static final String BLOCKS = "blocks";

  private static final int MAX_NAMED = 2;

  /** One log at one rate, with its measurement of each block. */
  public record Row(Summary summary, List<Observation> blocks) {
    /** Returns a row for each point, in the order of their first observations. */
    public static List<Row> of(List<Observation> observations) {
      return Groups.by(observations, Observation::point).values().stream()
          .map(blocks -> new Row(Summary.of(blocks).getFirst(), blocks))
          .toList();
    }

    public long rate() {
      return (long) point().offeredPerSecond();
    }

    public Point point() {
      return summary.point();
    }

    /** Returns the median of the blocks; null if they had too few commits. */
    public Double p99Ns() {
      return ns(Statistic.P99);
    }

    /** Like {@link #p99Ns}, for another statistic. */
    public Double ns(Statistic statistic) {
      return summary.metrics().get(statistic.metric().label());
    }

    /** Returns the worst fate of its blocks. */
    public RateFate fate(Slo slo) {
      return trials().map(it -> it.fate(slo)).max(Comparator.naturalOrder()).orElseThrow();
    }

    public boolean sustained() {
      return fate(Slo.NONE) == RateFate.SUSTAINED;
    }

    public long missedBlocks() {
      return trials().filter(it -> it.fate(Slo.NONE).fellBehind()).count();
    }

    /** Returns what its replicas share, if its fate is a {@link RateFate#SHARED_MISS}. */
    public Optional<String> sharedMiss(Slo slo) {
      return trials()
          .filter(it -> fate(slo) == RateFate.SHARED_MISS && it.fate(slo).fellBehind())
          .flatMap(it -> it.missedBySharing(slo).stream())
          .findFirst();
    }

    private Stream<RateTrial> trials() {
      return blocks.stream().map(RateTrial::of);
    }

    /** Returns whether it sustained its rate, and every block met the objective. */
    public boolean meets(Slo slo) {
      return trials().allMatch(it -> it.meets(slo));
    }

    /** Returns the p99 values behind the median, by the number of their block. */
    public Map<Integer, Double> p99NsByBlock() {
      return nsByBlock(Statistic.P99);
    }

    /** Like {@link #p99NsByBlock}, for another statistic. */
    public Map<Integer, Double> nsByBlock(Statistic statistic) {
      List<Observation> used = Summary.used(blocks);
      Map<Integer, Double> values = new HashMap<>();
      for (int block = 0; block < blocks.size(); block++) {
        Double ns = blocks.get(block).metrics().get(statistic.metric().label());
        if (ns != null && used.contains(blocks.get(block))) {
          values.put(block, ns);
        }
      }
      return values;
    }
  }

  /** Returns whether a load has several rows or blocks at given rates, without background I/O. */
  public static boolean appliesTo(LoadNames names) {
    List<Point> offered = names.points().stream().filter(it -> it.offeredPerSecond() > 0).toList();
    return !names.profile().path("ratesPerSecond").isEmpty()
        && !names.profile().has(BackgroundPlace.IO)
        && offered.stream().map(Point::withoutRate).distinct().count()
            > (names.profile().has(BLOCKS) ? 0 : 1);
  }

  /**
   * Returns a ranking for each rate and record size, the lightest load first. The sizes of a single
   * log are ranked against each other.
   */
  public static List<LoadRanking> of(LoadNames names, List<Observation> observations) {
    List<Row> all =
        Row.of(observations).stream()
            .filter(row -> row.point().offeredPerSecond() > 0)
            .sorted(
                Comparator.comparingDouble((Row row) -> row.point().offeredPerSecond())
                    .thenComparingInt(row -> row.point().recordBytes()))
            .toList();
    boolean oneLog =
        Groups.by(all, it -> List.of(it.point().variant(), names.log(it.point()))).size() == 1;
    Comparator<Row> order =
        Comparator.comparing((Row row) -> !row.sustained())
            .thenComparing(Row::p99Ns, Comparator.nullsLast(Comparator.naturalOrder()));
    return Groups.by(
            all,
            it -> List.of(it.point().offeredPerSecond(), oneLog ? 0 : it.point().recordBytes()))
        .values()
        .stream()
        .map(rows -> new LoadRanking(rows.stream().sorted(order).toList(), names))
        .toList();
  }

  /** Returns a row's p99 relative to that of the first row; empty without an interval. */
  public Optional<PairedRatio> ratio(Row row) {
    return PairedRatio.of(row.p99NsByBlock(), rows.getFirst().p99NsByBlock())
        .filter(ratio -> ratio.low() != null && row.sustained())
        .filter(_ -> row.summary.trusted() && rows.getFirst().summary.trusted());
  }

  /** Returns the offered rate, such as {@code 5,000/s}. */
  public String rate() {
    return Quantities.number(rows.getFirst().rate()) + "/s";
  }

  /** Returns one sentence, which claims only the differences that the blocks support. */
  public String sentence() {
    Row first = rows.getFirst();
    List<Row> others = rows.subList(1, rows.size());
    List<String> clauses = new ArrayList<>();
    if (first.sustained()) {
      List<Row> rivals = others.stream().filter(Row::sustained).toList();
      boolean lowest = !rivals.isEmpty() && rivals.stream().allMatch(this::slower);
      clauses.add(
          names.of(first.point())
              + (first.p99Ns() == null
                  ? " keeps up"
                  : (lowest ? " has the lowest p99, " : " has a p99 of ")
                      + Quantities.time(first.p99Ns()))
              + (first.summary.trusted() ? "" : " (disturbed)")
              + (others.stream()
                      .anyMatch(
                          it -> it.point().guarantee().compareTo(first.point().guarantee()) > 0)
                  ? ", with a weaker guarantee"
                  : ""));
    }
    Groups.by(first.sustained() ? others : rows, this::clause)
        .forEach((clause, alike) -> clauses.add(clause.replace("ROWS", words(alike))));
    return "At " + rate() + ", " + String.join("; ", clauses) + ".";
  }

  private boolean slower(Row row) {
    RatioFamily family =
        RatioFamily.toBestOf(
            rows.size(), rows.stream().skip(1).flatMap(it -> ratio(it).stream()).toList());
    return ratio(row).filter(it -> it.above() && family.differs(it)).isPresent();
  }

  private String clause(Row row) {
    return switch (row.fate(names.slo())) {
      case SUSTAINED -> clauseOfSustained(row);
      case SHARED_MISS -> "the miss of ROWS is inconclusive";
      case MISSED ->
          2 * row.missedBlocks() > row.blocks.size()
              ? "the rate is too high for ROWS"
              : "ROWS missed the rate in %s of %s blocks"
                  .formatted(row.missedBlocks(), row.blocks.size());
      case NO_RESULT -> "there is no result for ROWS";
    };
  }

  private String clauseOfSustained(Row row) {
    if (row.p99Ns() == null) {
      return "there are too few commits for a p99 of ROWS";
    }
    if (slower(row)) {
      return "it is higher for ROWS";
    }
    return ratio(row).filter(RatioFamily::isSame).isPresent()
        ? "it is the same within 10 % for ROWS"
        : "it is too noisy to say whether it differs for ROWS";
  }

  private String words(List<Row> alike) {
    List<String> words =
        alike.stream()
            .map(row ->
                names.of(row.point())
                    + (slower(row) ? ", by " + ratio(row).orElseThrow().words() : ""))
            .toList();
    return words.size() > MAX_NAMED ? Phrases.first(1, "", words) : Phrases.listed("and", words);
  }
}
