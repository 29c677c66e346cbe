package org.ackmark.bench.systems;

import java.util.List;
import org.ackmark.bench.objective.Slo;
import org.ackmark.results.Latency;
import org.ackmark.results.Quantities;
import org.ackmark.results.answer.CandidateLog;
import org.ackmark.results.verdict.Gap;

/**
 * The measured throughput, latency and crash data loss of a log variant on this machine. Immutable.
 *
 * @param loads the results for each number of concurrent writers, lowest first
 * @param lost a description of the data lost in crash tests; absent if not tested
 * @param droppedSyncs why the syncs of that run did not wait for a device; absent if they did
 */
record MeasuredVariant(
    String variant, String run, List<Load> loads, String lost, Gap droppedSyncs) {

  MeasuredVariant {
    loads = List.copyOf(loads);
  }

  /**
   * The performance with a number of concurrent writers.
   *
   * @param latency time from submit to acknowledgement
   */
  record Load(int writers, double commitsPerSecond, Latency latency) {
    static Load of(CandidateLog log) {
      return new Load(log.point().writers(), log.perSecond(), log.summary().latency());
    }

    String words() {
      Long p99Ns = latency.p99Ns();
      return rate() + (p99Ns == null ? "" : ", p99 " + Quantities.time(p99Ns));
    }

    /** Returns the rate and the value of each statistic that the objective bounds. */
    String words(Slo slo) {
      StringBuilder text = new StringBuilder(rate());
      for (Slo.Statistic each : slo.statistics()) {
        Long ns = each.of(latency);
        text.append(", ").append(each.label()).append(' ');
        text.append(ns == null ? "not measured" : Quantities.time(ns));
      }
      return text.toString();
    }

    /** Returns whether its run had enough values for a bounded statistic, but did not store it. */
    boolean predates(Slo slo) {
      return latency.p99Ns() != null
          && slo.statistics().stream()
              .anyMatch(each -> each.compareTo(Slo.Statistic.P99) < 0 && each.of(latency) == null);
    }

    private String rate() {
      return Quantities.rate(commitsPerSecond) + "/s with " + Quantities.count(writers, "writer");
    }
  }
}
