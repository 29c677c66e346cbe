package org.ackmark.bench.session;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.ackmark.bench.machine.probe.ProbeMethod;
import org.ackmark.bench.machine.probe.Setting;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.wal.io.FileMethod;

/**
 * The disk's raw write-and-sync latencies, measured at one moment during a benchmark run. They are
 * called floors because they are lower bounds on the latency of a durable commit.
 */
public record Floors(List<ProbePoint> points) {
  public static final Floors NONE = new Floors(List.of());

  public Floors {
    points = List.copyOf(points);
  }

  /** Returns the mean time of one write and its sync; empty if not measured. */
  public OptionalDouble meanNs(ProbeMethod method, int sizeBytes) {
    return measured(method, sizeBytes).mapToDouble(p -> 1e9 / p.opsPerSecond()).findFirst();
  }

  private Stream<ProbePoint> measured(ProbeMethod method, int sizeBytes) {
    return points.stream()
        .filter(p -> p.method().equals(method.label()) && p.sizeBytes() == sizeBytes)
        .filter(p -> p.skipped() == null);
  }

  /** Returns the median time of the reference write; null if not measured. */
  public Long referenceP50Ns() {
    return p50Ns(BlockProbe.REFERENCE);
  }

  /** Returns the disk's bandwidth; null if not measured, or a large write took no longer. */
  public Double bytesPerSecond() {
    Long smallNs = referenceP50Ns();
    Long largeNs = p50Ns(BlockProbe.LARGE);
    return smallNs == null || largeNs == null || largeNs <= smallNs
        ? null
        : (Double)
            (1e9
                * (BlockProbe.LARGE.sizeBytes() - BlockProbe.REFERENCE.sizeBytes())
                / (largeNs - smallNs));
  }

  private Long p50Ns(Setting setting) {
    return measured(setting.method(), setting.sizeBytes())
        .map(p ->
            p.latency().p50Ns() != null
                ? p.latency().p50Ns()
                : Long.valueOf(Math.max(1, Math.round(1e9 / p.opsPerSecond()))))
        .findFirst()
        .orElse(null);
  }

  /** Returns why a log can't run here; empty if it can. */
  public Optional<String> obstacle(LogSpec log) {
    return log.fileMethod().map(this::refused).or(log::missing);
  }

  /** Returns why a log can't write its files that way here; null if it can. */
  public String refused(FileMethod method) {
    return method.missing().orElse(method.direct() ? directRefused() : null);
  }

  /** Returns why O_DIRECT can't be used here; null if it can. */
  public String directRefused() {
    return points.stream()
        .filter(p -> p.method().equals(ProbeMethod.DIRECT_DSYNC.label()))
        .map(ProbePoint::skipped)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }
}
