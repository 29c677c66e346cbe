package org.ackmark.results.show.table;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.judge.tradeoff.RowLoss;
import org.ackmark.results.judge.tradeoff.Tail;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;

/** Explains the store's table to a reader who has not seen the manual. Pure. */
public final class TableKey {
  private static final Map<String, String> LOGS =
      Map.of(
          "sync", "one fdatasync per put",
          "group", "one fdatasync for all waiting puts",
          "async", "fdatasync in the background",
          "mmap", "memory-mapped file, no sync");

  private TableKey() {}

  /**
   * Returns a sentence on what the four main logs do; empty unless the rows are puts on some of
   * them.
   */
  public static Optional<String> logs(List<Tradeoff> rows) {
    String meanings =
        rows.stream()
            .filter(TableKey::isPut)
            .map(row -> row.point().variant())
            .distinct()
            .filter(LOGS::containsKey)
            .map(log -> log + " = " + LOGS.get(log))
            .collect(Collectors.joining("; "));
    return meanings.isEmpty() ? Optional.empty() : Optional.of("log: " + meanings + ".");
  }

  /** Returns a line for each of these columns that needs one. */
  static List<String> lines(List<Tradeoff> rows, List<String> heads, RowLayout layout) {
    boolean puts = rows.stream().anyMatch(TableKey::isPut);
    List<String> lines = new ArrayList<>(puts ? ofStore(rows) : List.of());
    layout.ratioKey().filter(_ -> heads.contains("ratio")).ifPresent(lines::add);
    if (heads.contains(Tail.CLIENT.words())) {
      lines.add("client p99: corrected for coordinated omission, so that stalls count.");
    }
    if (puts && heads.stream().anyMatch(head -> head.endsWith("power loss"))) {
      lines.add("loss: the most acknowledged puts lost if all replicas fail at once.");
    }
    if (heads.contains("machines may fail")) {
      lines.add(
          Phrases.joined(
              " ",
              "machines may fail: how many can die or reboot at once without loss.",
              failureEffects(rows)));
    }
    return lines;
  }

  /** Explains the cells of limited losses by the first of them; empty if there are none. */
  public static Optional<String> limits(List<Tradeoff> rows) {
    List<RowLoss> limited =
        rows.stream().map(row -> row.loses().powerLoss()).filter(RowLoss::confirmsLimit).toList();
    String lag =
        limited.stream().anyMatch(RowLoss::exceedsTime)
            ? " Replicas can lag, so they have no limit in time."
            : "";
    return limited.stream()
        .findFirst()
        .map(it -> it.label() + ": loses " + limit(it, isPut(rows.getFirst())) + "." + lag);
  }

  private static String limit(RowLoss loss, boolean puts) {
    String count =
        loss.maxCommits() == null
            ? ""
            : " (" + Quantities.count(loss.maxCommits(), puts ? "put" : "commit") + ")";
    return Phrases.joined(
        ", and ",
        loss.maxNs() == null || loss.exceedsTime()
            ? null
            : "at most the last " + Quantities.exactTime(loss.maxNs()),
        loss.maxBytes() == null ? null : "at most " + Quantities.size(loss.maxBytes()) + count);
  }

  /** Explains the cells of the rows in which no machine may fail; empty if there are none. */
  public static String failureEffects(List<Tradeoff> rows) {
    return rows.stream()
        .map(row -> row.loses().mayFail().ifOneFails())
        .filter(Objects::nonNull)
        .distinct()
        .sorted()
        .map(effect ->
            switch (effect) {
              case LOSS -> "0 (loss): one failure can lose acknowledged writes.";
              case STOP -> "0 (stop): one failure stops all writes, but loses none.";
            })
        .collect(Collectors.joining(" "));
  }

  private static List<String> ofStore(List<Tradeoff> rows) {
    List<String> lines = new ArrayList<>(logs(rows).stream().toList());
    rows.stream()
        .filter(row -> Replication.of(row.point()).isPresent())
        .findFirst()
        .ifPresent(row ->
            lines.add(
                "quorum %1$s: a put is acknowledged when %1$s replicas have it."
                    .formatted(row.quorum())));
    String noun =
        rows.stream().allMatch(row -> row.summary().trusted())
            ? "valid measurement"
            : "measurement";
    lines.add("puts/s: the median of %s of %s.".formatted(used(rows, noun), window(rows)));
    return lines;
  }

  static boolean isPut(Tradeoff row) {
    return row.point().benchmark().equals("store-put");
  }

  /** Returns how many windows the rows use, such as {@code 5 to 6 blocks}. */
  static String used(List<Tradeoff> rows, String noun) {
    IntSummaryStatistics used =
        rows.stream().mapToInt(row -> row.summary().used()).summaryStatistics();
    return (used.getMin() < used.getMax() ? used.getMin() + " to " : "")
        + Quantities.count(used.getMax(), noun);
  }

  /** The rate of a store depends on how long it has run. A window includes its last sync. */
  private static String window(List<Tradeoff> rows) {
    long[] ns =
        rows.stream()
            .filter(row -> row.point().writers() == rows.getLast().point().writers())
            .flatMap(row -> Summary.used(row.observations()).stream())
            .mapToLong(Observation::durationNs)
            .sorted()
            .toArray();
    return Quantities.exactTime(
        BigDecimal.valueOf(ns[ns.length / 2]).round(new MathContext(2)).longValue());
  }
}
