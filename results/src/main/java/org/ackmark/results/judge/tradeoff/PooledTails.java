package org.ackmark.results.judge.tradeoff;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.latency.HistogramFiles;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.results.store.latency.LatencyInterval;
import org.ackmark.results.store.latency.Timing;

/**
 * Takes percentiles from the sum of a point's histograms. A median over short windows would hide a
 * stall that falls into few of them. Immutable.
 *
 * @param run the run's directory; null if there is none
 * @param reads whether to read them, which takes long
 */
public record PooledTails(Path run, boolean reads) {
  /** Leaves the medians of the windows' percentiles. */
  public static final PooledTails NONE = new PooledTails(null);

  public PooledTails(Path run) {
    this(run, run != null);
  }

  /** Returns the summary of one point's observations. Blocks while it reads their histograms. */
  public Summary summary(List<Observation> ofPoint) {
    Summary medians = Summary.of(ofPoint).getFirst();
    return pooled(Summary.used(ofPoint)).map(sum -> withTails(medians, sum)).orElse(medians);
  }

  /** An open loop needs no correction, because it times each commit from when it was due. */
  private static Summary withTails(Summary medians, LatencyHistogram sum) {
    boolean open = medians.point().benchmark().equals(Point.LOAD);
    return medians.withLatency(sum.latency()).withClientP99Ns(open ? null : sum.clientP99Ns());
  }

  private Optional<LatencyHistogram> pooled(List<Observation> used) {
    List<LatencyInterval> intervals = new ArrayList<>();
    for (Observation each : used) {
      if (!reads || each.histogram() == null) {
        return Optional.empty();
      }
      try {
        intervals.addAll(HistogramFiles.readLog(RunDirectory.histogramLog(run, each.histogram())));
      } catch (ResultsException e) {
        return Optional.empty(); // runs are shared without histograms; the report names the file
      }
    }
    LatencyHistogram sum = LatencyInterval.merged(intervals, Timing.SERVICE);
    return sum.count() == 0 ? Optional.empty() : Optional.of(sum);
  }
}
