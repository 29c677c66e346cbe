package org.ackmark.bench.floor;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.SyncPath;
import org.ackmark.bench.machine.probe.ProbeMethod;
import org.ackmark.bench.machine.probe.ProbePlan;
import org.ackmark.bench.machine.probe.ProbeResult;
import org.ackmark.results.judge.verdict.Evidence;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.model.Quantities;

/**
 * Summarises a disk probe in sentences: whether syncs reach the device, which I/O method is
 * fastest, and whether the results were stable.
 */
final class ProbeVerdict {
  /** With fewer flushes per sync, some syncs did not flush the device. */
  private static final double MIN_FLUSHES_PER_SYNC = 0.9;

  /** If rounds differ by more than this, the machine is not quiet enough. */
  private static final double STEADY_PERCENT = 10;

  private enum Needed implements Evidence {
    EVERY_LAYER,
    FLUSH_COUNTER
  }

  private ProbeVerdict() {}

  static List<String> sentences(MeasuredDirectory directory, SyncPath path, ProbeResult result) {
    Optional<ProbePoint> sync = reference(result);
    if (sync.isEmpty()) {
      return List.of("no durable write was measured");
    }
    int sizeBytes = sync.get().sizeBytes();
    String proof =
        switch (proof(sync.get(), directory, path)) {
          case Verdict.Passed passed -> passed.sentence();
          case Verdict.Failed failed -> "NOT TO BE TRUSTED: " + failed.sentence();
          case Verdict.NotJudged open -> "no proof that syncs reach the device: " + open.sentence();
        };
    return Stream.of(
            proof, fastest(result, sizeBytes), alternatives(result, sizeBytes), steadiness(result))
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

  private static Verdict proof(ProbePoint sync, MeasuredDirectory directory, SyncPath path) {
    if (path.dropped().isPresent()) {
      return new Verdict.Failed(path.dropped().get().text());
    }
    if (directory.isImplausiblyFast(1e9 / sync.opsPerSecond())) {
      String time = Quantities.time(1e9 / sync.opsPerSecond());
      return new Verdict.Failed(time + " per sync is faster than any device");
    }
    boolean counted = sync.deviceFlushesPerSync() != null;
    double flushes = counted ? sync.deviceFlushesPerSync() : 0;
    String each = Quantities.ratio(flushes) + " device flushes per " + sync.method();
    if (counted && flushes < MIN_FLUSHES_PER_SYNC && !directory.isWriteThrough()) {
      return new Verdict.Failed(each + "; some syncs did not reach the device");
    }
    return Verdict.passIf(
        Needed.class,
        needed ->
            switch (needed) {
              case EVERY_LAYER -> path.lost();
              case FLUSH_COUNTER ->
                  Gap.unless(counted, "the flush counter is unavailable", "run ackmark doctor");
            },
        flushes >= MIN_FLUSHES_PER_SYNC
            ? "syncs reach the device: " + each
            : each + "; the device reports that it has no volatile cache");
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

  /** Compares medians, because a single stall moves the mean of so short a measurement. */
  private static String alternatives(ProbeResult result, int sizeBytes) {
    Function<ProbeMethod, Optional<Long>> p50Ns =
        method -> result.measured(method, sizeBytes, 1).map(it -> it.latency().p50Ns());
    Function<ProbeMethod, Optional<String>> times =
        method ->
            p50Ns
                .apply(method)
                .flatMap(ns ->
                    p50Ns
                        .apply(ProbeMethod.FDATASYNC)
                        .map(base -> Quantities.times((double) ns / base)));
    return times
        .apply(ProbeMethod.FSYNC)
        .map(factor ->
            Phrases.joined(
                "; ",
                "on a zero-filled file, the median fsync takes %s times as long as fdatasync"
                    .formatted(factor),
                times
                    .apply(ProbeMethod.FALLOCATED_FDATASYNC)
                    .map("fdatasync takes %s times as long after fallocate"::formatted)
                    .orElse(""),
                times
                    .apply(ProbeMethod.APPEND_FDATASYNC)
                    .map("on a growing file it takes %s times as long"::formatted)
                    .orElse("")))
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
