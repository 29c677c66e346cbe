package org.ackmark.bench.measure;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.nio.file.Path;
import java.util.Objects;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.subject.LogSpec;

/**
 * Settings for running a benchmark trial: warm-up, log truncation, minimum sample count and hang
 * timeout. Other Ackmark builds parse this record as JSON, so fields may be added but not changed.
 *
 * @param cleans whether the start of the log is truncated while the benchmark runs
 * @param minOperations the minimum number of timed operations; the measurement is extended until it
 *     has this many
 * @param compatible whether to use the measurement method of older Ackmark builds, so that the
 *     results can be compared with theirs. In that method, JMH performs the whole warm-up and all
 *     records are identical. The benchmark adds no syncs of its own, and recovery is measured with
 *     the log files in the page cache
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
 * @param poolsValues whether the values of puts are made beforehand, which released builds do not
 *     do
 */
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record TrialRules(
    WarmUp warmUp,
    boolean cleans,
    long minOperations,
    boolean compatible,
    long stuckAfterNs,
    Scenario scenario,
    long seed,
    String backgroundFolder,
    boolean rehearsed,
    boolean warmsInTurns,
    boolean paysWriteBack,
    long roomRecords,
    long recordsPerSnapshot,
    boolean poolsValues)
    implements TrialRulesBuilder.With {
  /** The system property that passes the rules to a JVM of JMH. */
  public static final String PROPERTY = "ackmark.rules";

  /** Its snapshots write a sixteenth of what its log does, so a window may do without one. */
  private static final long SMALL_STORE_BYTES = 4 << 20;

  public TrialRules {
    scenario = scenario == null ? Scenario.PLAIN : scenario; // older builds send none
  }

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
        .poolsValues(true)
        .stuckAfterNs(Watchdog.timeoutNs())
        .scenario(Scenario.PLAIN)
        .build();
  }

  /** Returns the rules for a comparison with an older build that lacks {@code TrialRules}. */
  public static TrialRules compatibleFor(LogSpec log) {
    return of(WarmUp.NONE, log.recycles() && log.syncs()).withCompatible(true);
  }

  /** Returns a copy for a rehearsed trial, whose window is extended to this many operations. */
  public TrialRules rehearsedWith(long operations) {
    return withMinOperations(operations).withRehearsed(true);
  }

  /** Returns whether a window without a snapshot would overstate a bounded store's rate. */
  public static boolean needsSnapshot(int writers, long valueBytes) {
    return writers > 1 && valueBytes > SMALL_STORE_BYTES;
  }
}
