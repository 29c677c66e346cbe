package org.ackmark.bench.systems;

import java.util.Optional;
import org.ackmark.bench.machine.DiskIdentity;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.profile.WatchedFiles;
import org.ackmark.bench.profile.WatchedWorkload;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Quantities;

/** Checks an imitation against the trace, which is possible only on the disk that was traced. */
final class Likeness {
  private static final double PERCENTILE_FACTOR = 1.5;
  private static final double MAX_FACTOR = 2;

  /** Any busy machine has such a pause now and then, so smaller maxima say nothing of a program. */
  private static final long MIN_TELLING_MAX_NS = 20_000_000;

  private Likeness() {}

  static boolean isWatchedDisk(WatchedWorkload workload, MeasuredDirectory directory) {
    return directory.devices().stream()
        .flatMap(it -> DiskIdentity.of(it.name()).stream())
        .anyMatch(disk -> disk.equals(workload.watchedDisk()));
  }

  /**
   * Returns how the imitation's syncs differ from those of the traced log; empty if they are alike.
   *
   * @param pacedNs how long it ran; a maximum grows with that
   */
  static Optional<Gap> gap(WatchedWorkload workload, Latency here, long pacedNs) {
    WatchedFiles log = workload.log();
    Optional<String> usual =
        log.watchedP99Ns() != null && here.p99Ns() != null
            ? apart("p99", log.watchedP99Ns(), here.p99Ns(), PERCENTILE_FACTOR)
            : apart("p50", log.watchedP50Ns(), here.p50Ns(), PERCENTILE_FACTOR);
    Long watchedNs = log.shape().watchedMaxNs();
    boolean telling =
        watchedNs != null
            && here.maxNs() != null
            && Math.max(watchedNs, here.maxNs()) >= MIN_TELLING_MAX_NS;
    String remedy =
        2 * pacedNs < workload.watchedNs()
            ? "watch for a shorter time, or check for a longer one"
            : "trust only the headroom, or watch again";
    return usual
        .or(() ->
            telling ? apart("maximum", watchedNs, here.maxNs(), MAX_FACTOR) : Optional.empty())
        .map(how ->
            new Gap(
                "this is the watched disk, but the imitation is not like the program: " + how,
                remedy));
  }

  private static Optional<String> apart(
      String statistic, Long watchedNs, Long hereNs, double factor) {
    return watchedNs == null
            || hereNs == null
            || Math.max(watchedNs, hereNs) <= factor * Math.min(watchedNs, hereNs)
        ? Optional.empty()
        : Optional.of(
            "the %s of its syncs is %s, and was %s when watched"
                .formatted(statistic, Quantities.time(hereNs), Quantities.time(watchedNs)));
  }
}
