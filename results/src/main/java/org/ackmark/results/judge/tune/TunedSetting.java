package org.ackmark.results.judge.tune;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Labelled;

/**
 * A log configuration that {@code ackmark tune} considered, with its measurements and ranking.
 * Immutable.
 *
 * @param setting its display name, such as {@code async (maxLag 10ms)}
 * @param inUse whether this is the user's current configuration
 * @param options every option of the log, by name
 * @param reason why it is not recommended; absent if its measurements are the reason
 * @param ratePerSecond the commit rate of its load tests; absent if it was not load-tested
 * @param p99Ns the 99th percentile of the response time, as in {@link Time}; absent if unknown
 * @param p99LowNs the lower end of the 90 % confidence interval of p99; absent if it was not
 *     verified
 * @param p99HighNs the upper end of that interval
 * @param blocks the number of load tests that these values are based on; each ran in its own
 *     process
 * @param disturbedBlocks the number of load tests excluded because the machine was disturbed
 * @param marginPercent how far the response time is below the tightest limit; negative if it
 *     exceeds the limit, and absent if there is no limit
 * @param mayLoseNs the guaranteed maximum time span of lost writes; absent if unbounded
 * @param mayLoseBytes the guaranteed maximum number of lost bytes; absent if unbounded
 * @param lossKnown the evidence for those bounds: promised, simulated, or measured on a file system
 * @param promiseBroken whether it lost more than promised in a crash; {@code reason} has the
 *     details
 * @param replication how it is replicated, such as {@code log-3-2-2-synced} with N, R, W and the
 *     level; absent for a single log
 * @param times the response time statistics that the requirement limits. Absent if the requirement
 *     limits only the p99, if the configuration was not verified, or if the file is from an earlier
 *     version
 * @param knownFlaws names the accepted flaws by which it loses more than its bounds; absent for
 *     none. Since 1.7
 * @param shards the number of logs with these options; absent for one. The loss limits are those of
 *     all together. Since 1.8
 * @param p50Ns the median response time; absent unless it was verified or is the baseline. Since
 *     1.9
 * @param limitedNs the first statistic that the requirement limits, in the trials of the search;
 *     absent if it limits the p99. Since 1.10
 */
@RecordBuilder
public record TunedSetting(
    String setting,
    Place place,
    boolean inUse,
    Map<String, String> options,
    String reason,
    Long ratePerSecond,
    Long p99Ns,
    Long p99LowNs,
    Long p99HighNs,
    int blocks,
    int disturbedBlocks,
    Double marginPercent,
    Long mayLoseNs,
    Long mayLoseBytes,
    String lossKnown,
    boolean promiseBroken,
    String replication,
    List<Time> times,
    String knownFlaws,
    Integer shards,
    Long p50Ns,
    Long limitedNs)
    implements TunedSettingBuilder.With {

  /**
   * A statistic of the response time over all records, or of the typical block if that is higher.
   * Before method version 3 it was always that of the typical block.
   *
   * @param statistic its name, such as {@code p50}
   * @param lowNs the lower end of its 90 % confidence interval; absent for too few blocks
   * @param highNs the upper end of that interval, or {@code ns} if that is higher
   */
  public record Time(String statistic, long ns, Long lowNs, Long highNs) {
    public Time {
      Checks.text("statistic", statistic);
      if (lowNs != null) {
        Checks.present("highNs", highNs);
      }
    }
  }

  public enum Place implements Labelled {
    /** It meets the requirement, and none is better. */
    RECOMMENDED("recommended"),
    /** It comes nearest, but was not shown to meet the requirement. */
    NEAREST("comes nearest"),
    /** It was verified along with the best. */
    RUNNER_UP("runner-up"),
    RULED_OUT(""),
    /** It may lose more than is allowed, and shows the gain from a looser requirement. */
    LOOSER("may lose more than was allowed");

    private final String words;

    Place(String words) {
      this.words = words;
    }

    /** Returns its display text; empty if the setting's reason is enough. */
    public String inWords() {
      return words;
    }
  }

  public TunedSetting {
    Checks.text("setting", setting);
    Checks.present("place", place);
    Checks.text("lossKnown", lossKnown);
    Checks.atLeast(0, "p99Ns", p99Ns);
    if (p99LowNs != null) {
      Checks.present("p99HighNs", p99HighNs);
    }
    options = Collections.unmodifiableMap(new LinkedHashMap<>(Checks.present("options", options)));
    times = times == null || times.isEmpty() ? null : List.copyOf(times);
  }

  /** Returns the times that the objective bounds, or else the p99; none if it was not measured. */
  public List<Time> quotedTimes() {
    return times != null ? times : time("p99").stream().toList();
  }

  /** Returns the p99, or else the first limited statistic; empty if it was not measured. */
  public Optional<Time> time(String statistic) {
    if (statistic.equals("p99")) {
      return Optional.ofNullable(p99Ns).map(ns -> new Time(statistic, ns, p99LowNs, p99HighNs));
    }
    return quotedTimes().stream()
        .filter(it -> it.statistic.equals(statistic))
        .findFirst()
        .or(() -> Optional.ofNullable(limitedNs).map(ns -> new Time(statistic, ns, null, null)));
  }

  /** Returns {@link #replication} without the emulated link that may follow the placement. */
  public Optional<String> replicationWithoutLink() {
    return Optional.ofNullable(replication)
        .map(label -> label.replaceFirst("^((?:[^-]+-){5}[a-z]+)-.*", "$1"));
  }

  /** Returns the largest loss that the setting's guarantee allows. */
  public LossBound mayLose() {
    return LossBound.of(mayLoseNs, mayLoseBytes);
  }
}
