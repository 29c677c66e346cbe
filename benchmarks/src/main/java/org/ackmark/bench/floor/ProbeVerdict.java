package org.ackmark.bench.floor;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.probe.ProbeMethod;
import org.ackmark.bench.machine.probe.ProbePlan;
import org.ackmark.bench.machine.probe.ProbeResult;
import org.ackmark.results.ProbePoint;
import org.ackmark.results.Quantities;

/**
 * Summarises a disk probe in sentences: whether syncs reach the device, which I/O method is
 * fastest, and whether the results were stable.
 */
final class ProbeVerdict {
  /** With fewer flushes per sync, some syncs did not flush the device. */
  private static final double MIN_FLUSHES_PER_SYNC = 0.9;

  /** If rounds differ by more than this, the machine is not quiet enough. */
  private static final double STEADY_PERCENT = 10;

  private ProbeVerdict() {}

  static List<String> sentences(MeasuredDirectory directory, ProbeResult result) {
    Optional<ProbePoint> sync = reference(result);
    if (sync.isEmpty()) {
      return List.of("no durable write was measured");
    }
    int sizeBytes = sync.get().sizeBytes();
    return Stream.of(proof(sync.get(), directory), fastest(result, sizeBytes), steadiness(result))
        .filter(sentence -> !sentence.isEmpty())
        .toList();
  }

  /** Returns the most basic sync: fdatasync if measured, at the usual size if measured. */
  private static Optional<ProbePoint> reference(ProbeResult result) {
    return result.points().stream()
        .filter(p -> p.skipped() == null && p.queueDepth() == 1)
        .filter(p -> ProbeMethod.labelled(p.method()).map(ProbeMethod::durable).orElse(false))
        .min(
            Comparator.comparing((ProbePoint p) -> !p.method().equals("fdatasync"))
                .thenComparing(p -> p.sizeBytes() != ProbePlan.USUAL_SIZE_BYTES));
  }

  private static String proof(ProbePoint sync, MeasuredDirectory directory) {
    Double flushes = sync.deviceFlushesPerSync();
    if (directory.isImplausiblyFast(1e9 / sync.opsPerSecond())) {
      String time = Quantities.time(1e9 / sync.opsPerSecond());
      return "NOT TO BE TRUSTED: " + time + " per sync is faster than any device";
    }
    if (flushes == null) {
      return "flush counter unavailable: no proof that syncs reach the device";
    }
    String each = Quantities.ratio(flushes) + " device flushes per " + sync.method();
    if (flushes >= MIN_FLUSHES_PER_SYNC) {
      return "syncs reach the device: " + each;
    }
    return directory.isWriteThrough()
        ? each + "; the device reports that it has no volatile cache"
        : "NOT TO BE TRUSTED: " + each + "; some syncs did not reach the device";
  }

  private static String fastest(ProbeResult result, int sizeBytes) {
    return Arrays.stream(ProbeMethod.values())
        .filter(ProbeMethod::durable)
        .flatMap(m -> result.measured(m, sizeBytes, 1).stream())
        .max(Comparator.comparing(ProbePoint::opsPerSecond))
        .map(p ->
            String.format(
                Locale.ROOT,
                "fastest durable %s write: %s, %s (%s/s)",
                Quantities.size(sizeBytes),
                p.method(),
                Quantities.time(1e9 / p.opsPerSecond()),
                Quantities.rate(p.opsPerSecond())))
        .orElse("");
  }

  private static String steadiness(ProbeResult result) {
    if (result.driftPercent().isEmpty()) {
      return "";
    }
    double percent = result.driftPercent().getAsDouble();
    return String.format(
        Locale.ROOT,
        percent <= STEADY_PERCENT
            ? "steady: repeated measurements differ by %.0f %%"
            : "UNSTEADY: repeated measurements differ by %.0f %%; is something else using the"
                + " disk?",
        percent);
  }
}
