package org.ackmark.results.table;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.ackmark.results.Metric;
import org.ackmark.results.Observation;
import org.ackmark.results.Quantities;
import org.ackmark.results.Status;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;

/** Renders the response times of several logs under the same open-loop load, lowest p99 first. */
public final class OpenLoadTable {
  private static final String P50 = Metric.RESPONSE_P50_NS.label();
  private static final String P99 = Metric.RESPONSE_P99_NS.label();

  private OpenLoadTable() {}

  private record Row(Summary summary, List<Observation> all) {
    double p99Ns() {
      return summary.metrics().getOrDefault(P99, Double.MAX_VALUE);
    }

    String time(String metric) {
      return Quantities.time(summary.metrics().get(metric));
    }

    String p99Range() {
      List<Double> values =
          all.stream().map(o -> o.metrics().get(P99)).filter(Objects::nonNull).sorted().toList();
      return values.isEmpty()
          ? Quantities.NONE
          : Quantities.time(values.getFirst()) + " to " + Quantities.time(values.getLast());
    }

    String kept() {
      long kept =
          all.stream()
              .filter(o -> o.status() == Status.OK || o.status() == Status.DISTURBED)
              .count();
      return kept + " of " + all.size();
    }
  }

  /** Returns a table for each rate; empty if there are no observations. */
  public static Document document(List<Observation> observations) {
    Document text = new Document();
    Groups.by(observations, LoadTable::rate)
        .forEach((rate, all) ->
            text.space()
                .heading(
                    "Response times under an open-loop load of "
                        + Quantities.number(rate)
                        + " commits/s")
                .table(columns(all)));
    return text;
  }

  private static Columns<Row> columns(List<Observation> observations) {
    List<Row> rows =
        Groups.by(observations, Observation::point).values().stream()
            .map(all -> new Row(Summary.of(all).getFirst(), all))
            .sorted(Comparator.comparingDouble(Row::p99Ns))
            .toList();
    return Columns.of(rows)
        .text("log", row -> row.summary.point().variant())
        .number("p50", row -> row.time(P50))
        .number("p99", row -> row.time(P99))
        .number("p99 of", "the blocks", Row::p99Range)
        .number("CPU/", "commit", row -> Quantities.time(row.summary.cost().cpuNsPerCommit()))
        .number("rate", "kept", Row::kept)
        .leastNeeded("p50");
  }
}
