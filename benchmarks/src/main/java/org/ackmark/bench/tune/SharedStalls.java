package org.ackmark.bench.tune;

import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.objective.Interference;

/**
 * Prevents the tuner from recommending a log configuration only because it happened to avoid a
 * stall. A stall is a commit that took longer than the user's limit on maximum latency. Some
 * stalls, such as machine pauses, are unrelated to the configuration and commit rate under test.
 * Such stalls also count against the other configurations and rates.
 */
final class SharedStalls {
  private SharedStalls() {}

  /** Returns the setting with the stalls of the other settings and rates that were verified. */
  static VerifiedSetting addedTo(VerifiedSetting setting, List<VerifiedSetting> all) {
    return setting.withSharedStalls(
        all.stream()
            .filter(other -> !other.finalist().equals(setting.finalist()))
            .flatMap(other -> stalls(other, setting.finalist().ratePerSecond()))
            .toList());
  }

  /** A stall in most loads belongs to their setting, and one at a higher rate may be overload. */
  private static Stream<LoadTestResult> stalls(VerifiedSetting other, long ratePerSecond) {
    List<LoadTestResult> stalled =
        other.loads().stream().filter(load -> other.slo().exceedsMax(load.response())).toList();
    boolean rare = 2 * stalled.size() <= other.loads().size();
    boolean busier = other.finalist().ratePerSecond() > ratePerSecond;
    return stalled.stream()
        .filter(load -> {
          boolean paused = load.interference() == Interference.PAUSES;
          return busier ? paused && (rare || stalled.size() == 1) : paused || rare;
        });
  }
}
