package org.ackmark.results.judge.answer;

import java.util.List;
import java.util.function.UnaryOperator;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Quartiles;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;

/**
 * The commit times of each record size, for one log under a load of mixed sizes. Immutable.
 *
 * @param rows by ascending size
 */
public record SizeLatencies(String title, List<Row> rows) {
  /** The percentiles are medians of the measurements, and null unless each of them has one. */
  public record Row(long recordBytes, long commits, Double p50Ns, Double p99Ns, Long maxNs) {}

  /**
   * Returns a table for each point with mixed sizes. A disturbed block may hold its longest commit,
   * so all count.
   */
  public static List<SizeLatencies> in(List<Observation> observations) {
    List<Observation> mixed =
        observations.stream().filter(each -> each.breakdown().sizes() != null).toList();
    return Observation.byRow(mixed).stream().map(SizeLatencies::of).toList();
  }

  /** Returns the table of some measurements of one point, of which there must be one. */
  public static SizeLatencies of(List<Observation> used) {
    Observation first = used.getFirst();
    BackgroundPlace place = BackgroundPlace.of(first.point());
    List<Breakdown.OfSize> all =
        used.stream().flatMap(each -> each.breakdown().sizes().stream()).toList();
    return new SizeLatencies(
        Phrases.joined(
            ", ",
            BackgroundComparison.title(first.point()),
            first.arm(),
            first
                .point()
                .background()
                .map(io -> io + " (" + place.words() + ")")
                .orElse(first.breakdown().timeline() == null ? "" : place.words()),
            used.size() == 1 ? "" : "medians of " + used.size() + " blocks"),
        Groups.by(all, Breakdown.OfSize::recordBytes).values().stream()
            .map(SizeLatencies::row)
            .toList());
  }

  private static Row row(List<Breakdown.OfSize> blocks) {
    return new Row(
        blocks.getFirst().recordBytes(),
        blocks.stream().mapToLong(Breakdown.OfSize::commits).sum(),
        Quartiles.medianOf(blocks, each -> each.latency().p50Ns()),
        Quartiles.medianOf(blocks, each -> each.latency().p99Ns()),
        Latency.longestNs(blocks.stream().map(Breakdown.OfSize::latency)));
  }

  /** Adds the columns of the figures to others. */
  public Columns<Row> columns(UnaryOperator<Columns<Row>> first) {
    return first
        .apply(Columns.of(rows))
        .number("record", row -> Quantities.size(row.recordBytes))
        .number("commits", row -> Quantities.number(row.commits))
        .number("p50", row -> Quantities.time(row.p50Ns))
        .number("p99", row -> Quantities.time(row.p99Ns))
        .number("max", row -> Quantities.time(row.maxNs));
  }

  /** Returns the tables, each after a blank line. */
  public static Document document(List<SizeLatencies> all) {
    Document text = new Document();
    for (SizeLatencies each : all) {
      text.line("");
      text.paragraph("By record size: " + each.title);
      text.table(each.columns(UnaryOperator.identity()));
    }
    return text;
  }
}
