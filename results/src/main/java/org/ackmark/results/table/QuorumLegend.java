package org.ackmark.results.table;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.ackmark.results.Fault;
import org.ackmark.results.Replication;
import org.ackmark.results.summary.Summary;

/** The legend of the result table for replicated benchmarks. */
final class QuorumLegend {
  /** The name of the metric that holds the predicted median commit time. */
  static final String PREDICTED_P50_NS = "predictedP50Ns";

  static final String LOST =
      "lost: maximum acknowledged records lost when one or all replicas lost power.";

  private QuorumLegend() {}

  /** Returns whether the point uses hedged reads. */
  static boolean hedged(Summary summary) {
    return summary.point().params().value(Replication.HEDGING).isPresent();
  }

  /** Returns the terms in reading order; some appear only if the table shows them. */
  static SequencedMap<String, String> terms(List<Summary> summaries) {
    SequencedMap<String, String> terms = new LinkedHashMap<>();
    terms.put(
        "N, R, W",
        "The number of replicas, the read quorum and the write quorum. Reads see acknowledged"
            + " writes if R + W > N.");
    terms.put("down", "How many replicas may be down, or slow, while writes continue: N - W.");
    terms.put("syncs/op", "Syncs of all replicas together for each acknowledged write.");
    QuorumUsage.of(summaries).forEach(usage -> terms.put(usage.head(), usage.meaning()));
    terms.put("RECEIVED", "W replicas hold the write in memory; a process crash loses a copy.");
    terms.put(
        "WRITTEN",
        "W replicas have the write in the page cache: it survives a process crash, but may be lost"
            + " in a power loss.");
    terms.put(
        "SYNCED", "W replicas have synced the write: it survives power loss on all replicas.");
    terms.put(
        "forgetting",
        "At levels weaker than SYNCED, a replica can restart without its unsynced data. To tolerate"
            + " k such replicas, R + W - k > N must hold. See ackmark quorum amnesia.");
    if (summaries.stream().anyMatch(s -> s.metrics().containsKey(PREDICTED_P50_NS))) {
      terms.put(
          "predicted",
          "The predicted median commit latency. It is the round-trip time plus the sync time of the"
              + " W-th fastest node, with each node measured alone. Latency above the prediction is"
              + " queueing delay.");
    }
    if (summaries.stream().anyMatch(QuorumLegend::hedged)) {
      terms.put(
          "hedged",
          "A read goes to R replicas first, and to the others only after the given delay or"
              + " percentile of recent response times. Without hedging, a read goes to all replicas"
              + " at once.");
      terms.put("requests/op", "How many replicas were contacted per read or write.");
    }
    if (summaries.stream().anyMatch(s -> Fault.of(s.point()).isPresent())) {
      terms.put(
          "fault",
          "One replica was slow or down for part of the measurement. The values also include the"
              + " time without the fault, so do not compare them with other rows.");
    }
    return terms;
  }
}
