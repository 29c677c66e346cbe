package org.ackmark.bench.measure.open;

import org.ackmark.bench.measure.Assignment;
import org.ackmark.bench.measure.Target;
import org.ackmark.bench.measure.TestTargets;
import org.ackmark.bench.measure.WriterGroup;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.results.store.latency.Timing;
import org.ackmark.wal.Wal;

/** Records in flight on a log, and their times, without a trial around them. */
record TestedFlight(InFlight inFlight, WriterGroup group) {
  static TestedFlight on(Wal log, Ticker ticker, ThreadKind kind, int bound) {
    WriterGroup group = new WriterGroup(100, false);
    Target target =
        TestTargets.of(Assignment.byHand("group", "none", "data", 100, bound, 0, 0, 0), log);
    return new TestedFlight(new InFlight(target, group, ticker, kind, bound), group);
  }

  LatencyHistogram take(Timing timing) {
    LatencyHistogram times = new LatencyHistogram();
    group.takeTimes(timing, times);
    return times;
  }
}
