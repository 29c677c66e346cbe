package org.ackmark.results.judge.systems;

import java.time.Instant;
import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Latency;
import org.ackmark.results.stats.PairedRatio;

/**
 * The commit throughput and latency of a storage system with one durability setting, measured on a
 * real disk. Immutable.
 *
 * @param fileSystem the file system of that disk
 * @param writers commits in flight at a time
 * @param latency time from the start of a commit to its acknowledgement
 * @param repeat the command that repeats the measurement
 * @param setup how the system was run; absent in older results
 * @param workload the content of a commit and how it reached the system; absent if not stated
 * @param documented what the setting may lose; absent in older results
 * @param comparison how it compares with another setting; absent if they were not interleaved
 * @param bundled true if it comes with Ackmark, and so is from another machine; absent otherwise
 */
public record SettingCost(
    String system,
    String setting,
    String fileSystem,
    String version,
    String repeat,
    Instant endedAt,
    int writers,
    double commitsPerSecond,
    Latency latency,
    Setup setup,
    String workload,
    DocumentedLoss documented,
    Comparison comparison,
    Boolean bundled) {
  /**
   * A setting's throughput relative to that of another, block by block.
   *
   * @param base that other setting
   * @param ratio absent for the base itself
   */
  public record Comparison(String base, boolean baseIsDefault, PairedRatio ratio) {
    public Comparison {
      Checks.text("base", base);
    }

    public String words() {
      return ratio != null ? ratio.words() : baseIsDefault ? "1× (default)" : "1×";
    }
  }

  public SettingCost {
    Checks.text("system", system);
    Checks.text("setting", setting);
    Checks.text("fileSystem", fileSystem);
    Checks.text("version", version);
    Checks.text("repeat", repeat);
    Checks.present("endedAt", endedAt);
    Checks.atLeast(1, "writers", writers);
    Checks.quantity("commitsPerSecond", commitsPerSecond);
    Checks.present("latency", latency);
  }

  public String title() {
    return system + " " + setting;
  }
}
