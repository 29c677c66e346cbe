package org.ackmark.results.judge.tradeoff;

import java.util.Collection;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;

/** The latency by which the rows of one table are compared. */
public enum Tail {
  /** It counts stalls. */
  CLIENT("client p99", Metric.CLIENT_P99_NS),
  /** Older runs without their histograms, and the parts of a window with a fault, have no other. */
  PLAIN("p99", Metric.P99_NS);

  private final String words;
  private final Metric metric;

  Tail(String words, Metric metric) {
    this.words = words;
    this.metric = metric;
  }

  /** Returns the best that all of these rows have. */
  public static Tail of(Collection<Tradeoff> rows) {
    return rows.stream().anyMatch(row -> row.clientP99Ns() != null)
            && rows.stream().allMatch(row -> row.p99Ns() == null || row.clientP99Ns() != null)
        ? CLIENT
        : PLAIN;
  }

  /** Returns its name, which is also that of its column. */
  public String words() {
    return words;
  }

  /** Returns null if the row has too few samples. */
  public Long ns(Tradeoff row) {
    return this == CLIENT ? row.clientP99Ns() : row.p99Ns();
  }

  /** Returns the value of one block; null if it was not stored. */
  public Double ns(Observation block) {
    return metric.of(block).stream().boxed().findAny().orElse(null);
  }
}
