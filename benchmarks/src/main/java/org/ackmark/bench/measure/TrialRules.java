package org.ackmark.bench.measure;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.file.Path;
import java.util.Objects;
import org.ackmark.bench.scenario.Scenario;

/**
 * Settings for running a benchmark trial: warm-up, log truncation, minimum sample count and hang
 * timeout. They are part of an {@link Assignment}.
 *
 * @param cleans whether the start of the log is truncated while the benchmark runs
 * @param minOperations the minimum number of timed operations; the measurement is extended until it
 *     has this many
 * @param stuckAfterNs how long the log may make no progress before it is considered hung
 * @param seed the seed of mixed record sizes
 * @param backgroundFolder an existing directory for the scenario's background I/O; null if none
 *     runs
 * @param rehearsed whether it is one of many short trials in a JVM that has rehearsed them
 * @param warmsInTurns whether the compared builds take turns in the last part of their warm-up too
 * @param paysWriteBack whether a window lasts until every replica has synced its records
 * @param roomRecords if positive, a store takes snapshots by itself, and the writers wait while
 *     more records than this await one
 * @param recordsPerSnapshot after about how many records such a store takes a snapshot; otherwise 0
 */
@RecordBuilder
public record TrialRules(
    WarmUp warmUp,
    boolean cleans,
    long minOperations,
    long stuckAfterNs,
    Scenario scenario,
    long seed,
    String backgroundFolder,
    boolean rehearsed,
    boolean warmsInTurns,
    boolean paysWriteBack,
    long roomRecords,
    long recordsPerSnapshot)
    implements TrialRulesBuilder.With {
  /** Its snapshots write a sixteenth of what its log does, so a window may do without one. */
  private static final long SMALL_STORE_BYTES = 4 << 20;

  /** Returns a copy for a scenario; {@code folder} is null unless its background I/O runs. */
  public TrialRules with(Scenario other, long itsSeed, Path folder) {
    return withScenario(other)
        .withSeed(itsSeed)
        .withBackgroundFolder(Objects.toString(folder, null));
  }

  /** Returns the rules for windows of exactly the requested length. */
  public static TrialRules of(WarmUp warmUp, boolean cleans) {
    return TrialRulesBuilder.builder()
        .warmUp(warmUp)
        .cleans(cleans)
        .stuckAfterNs(Watchdog.timeoutNs())
        .scenario(Scenario.PLAIN)
        .build();
  }

  /** Returns a copy for a rehearsed trial, whose window is extended to this many operations. */
  public TrialRules rehearsedWith(long operations) {
    return withMinOperations(operations).withRehearsed(true);
  }

  /**
   * Returns the length of the warm-up's last part, which is metered like a window to warm that code
   * too; 0 for a rehearsed trial, which has none.
   */
  public long lastIterationNs() {
    return rehearsed ? 0 : warmUp.lastIterationNs();
  }

  /** Returns whether a window without a snapshot would overstate a bounded store's rate. */
  public static boolean needsSnapshot(int writers, long valueBytes) {
    return writers > 1 && valueBytes > SMALL_STORE_BYTES;
  }
}
