package org.ackmark.bench.machine.probe;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.ackmark.results.model.ProbePoint;

/**
 * The raw write latency and throughput that the disk probe measured for each configuration.
 *
 * @param points the result for each configuration, in the order of the {@link ProbePlan}
 * @param driftPercent the difference between the fastest and the slowest repetition of one
 *     reference configuration, which is the first configuration that syncs its writes; absent if
 *     the measurement was not repeated
 */
public record ProbeResult(List<ProbePoint> points, OptionalDouble driftPercent) {

  public ProbeResult {
    points = List.copyOf(points);
  }

  public Optional<ProbePoint> measured(ProbeMethod method, int sizeBytes, int queueDepth) {
    return points.stream()
        .filter(p -> p.method().equals(method.label()))
        .filter(p -> p.sizeBytes() == sizeBytes && p.queueDepth() == queueDepth)
        .filter(p -> p.skipped() == null)
        .findFirst();
  }

  static OptionalDouble driftPercent(List<PointRun> runs) {
    List<Slice> slices =
        runs.stream()
            .filter(r -> r.setting().method().durable() && r.slices().size() > 1)
            .map(PointRun::slices)
            .findFirst()
            .orElse(List.of());
    double min = slices.stream().mapToDouble(Slice::meanNs).min().orElse(0);
    double max = slices.stream().mapToDouble(Slice::meanNs).max().orElse(0);
    return min > 0 ? OptionalDouble.of(100 * (max / min - 1)) : OptionalDouble.empty();
  }
}
