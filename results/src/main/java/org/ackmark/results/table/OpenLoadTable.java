package org.ackmark.results.table;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.ackmark.results.Observation;
import org.ackmark.results.Quantities;
import org.ackmark.results.Status;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.TableStyle;

/** Renders the response times of several logs under the same open-loop load, lowest p99 first. */
public final class OpenLoadTable {
  private static final String RATE = "ratePerSecond";
  private static final String P50 = "responseP50Ns";
  private static final String P99 = "responseP99Ns";

  private OpenLoadTable() {}

  private record Row(Summary summary, List<Observation> all) {
    double p99Ns() {
      return summary.metrics().getOrDefault(P99, Double.MAX_VALUE);
    }

    String time(String metric) {
      return OpenLoadTable.time(summary.metrics().get(metric));
    }

    String p99Range() {
      List<Double> values =
          all.stream()
              .filter(o -> o.metrics().containsKey(P99))
              .map(o -> o.metrics().get(P99))
              .sorted()
              .toList();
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

  private static String time(Double ns) {
    return ns == null ? Quantities.NONE : Quantities.time(ns);
  }

  /** Returns a table for each rate, for a terminal; empty if there are no observations. */
  public static String render(List<Observation> observations, TableStyle style) {
    return Groups.by(observations, o -> (Number) o.point().params().value(RATE).orElseThrow())
        .entrySet()
        .stream()
        .map(rate -> render(rate.getValue(), rate.getKey().longValue(), style))
        .collect(Collectors.joining());
  }

  private static String render(List<Observation> observations, long perSecond, TableStyle style) {
    List<Row> rows =
        Groups.by(observations, Observation::point).values().stream()
            .map(all -> new Row(Summary.of(all).getFirst(), all))
            .sorted(Comparator.comparingDouble(Row::p99Ns))
            .toList();
    return "\n"
        + style.strong(
            "Response times under an open-loop load of "
                + Quantities.number(perSecond)
                + " commits/s")
        + "\n"
        + Columns.of(rows)
            .text("log", row -> row.summary.point().variant())
            .number("p50", row -> row.time(P50))
            .number("p99", row -> row.time(P99))
            .number("p99 of", "the blocks", Row::p99Range)
            .number("CPU/", "commit", row -> time(row.summary.cost().cpuNsPerCommit()))
            .number("rate", "kept", Row::kept)
            .leastNeeded("p50")
            .render(style);
  }
}
