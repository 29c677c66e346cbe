package org.ackmark.bench.engine;

import java.time.Instant;
import java.util.Optional;
import org.ackmark.bench.machine.probe.ProbeMethod;
import org.ackmark.bench.machine.probe.Setting;
import org.ackmark.bench.profile.Benchmark;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.session.Disturbance;
import org.ackmark.bench.session.Floors;
import org.ackmark.bench.subject.LogFiles;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Parameters;
import org.ackmark.wal.io.FileMethod;

/**
 * One scheduled measurement of a benchmark run: its configuration, its build, and its position in
 * the run. Immutable.
 *
 * @param block the round of measurements to which this measurement belongs, counted from 0
 * @param position the position within that round, counted from 0
 * @param arm the name of the build to measure; null if the run does not compare builds
 */
public record PlannedObservation(int block, int position, Point point, String arm) {
  private static final long MAX_PROBED_BYTES = 16L << 20;
  private static final int DIRECT_BLOCK_BYTES = 4096;
  private static final int FOLLOW_UP_POSITION = Integer.MAX_VALUE;

  /** Returns a window that follows the blocks; its number is above theirs. */
  public static PlannedObservation followUp(Point point, int number) {
    return new PlannedObservation(number, FOLLOW_UP_POSITION, point, null);
  }

  boolean isFollowUp() {
    return position == FOLLOW_UP_POSITION;
  }

  public LogSpec log() {
    return point().log();
  }

  public LogFiles files() {
    return new LogFiles(log());
  }

  /** Returns whether this arm takes turns with the other arms of its point. */
  public boolean inTurns() {
    return arm() != null && !point().benchmark().needsFiles();
  }

  /** Returns by how much the device may change during the block, in percent. */
  int limitPercent() {
    return inTurns() ? Disturbance.MAX_TIME_SLICED_PERCENT : Disturbance.MAX_PERCENT;
  }

  /**
   * Returns the probe setting for its device floor: one write of all bytes that the writers have in
   * flight, and its sync. Empty for several replicas or shards, because their syncs overlap.
   */
  public Optional<Setting> floor() {
    long groupBytes = point().writers() * point().recordBytes();
    boolean synced = log().guarantee() == Guarantee.POWER_LOSS;
    boolean commits =
        point().benchmark() == Benchmark.COMMIT
            && log().replication().isEmpty()
            && log().shards() == 1;
    if (!synced || !commits || groupBytes > MAX_PROBED_BYTES || log().fileMethod().isEmpty()) {
      return Optional.empty();
    }
    FileMethod method = log().fileMethod().get();
    int unitBytes = method.direct() ? DIRECT_BLOCK_BYTES : 1;
    int sizeBytes = Math.ceilDiv((int) groupBytes, unitBytes) * unitBytes;
    return probed(method).map(each -> new Setting(each, sizeBytes, 1));
  }

  private static Optional<ProbeMethod> probed(FileMethod method) {
    return switch (method) {
      case FDATASYNC -> Optional.of(ProbeMethod.FDATASYNC);
      case FSYNC -> Optional.of(ProbeMethod.FSYNC);
      case DSYNC -> Optional.of(ProbeMethod.DSYNC);
      case DIRECT_DSYNC -> Optional.of(ProbeMethod.DIRECT_DSYNC);
      case MAPPED -> Optional.of(ProbeMethod.MMAP_MSYNC);
      case DIRECT -> Optional.empty();
    };
  }

  public org.ackmark.results.model.Point resultPoint() {
    return point.stored();
  }

  /** Starts an observation of this subject; {@code prepared} has the options that took effect. */
  public ObservationBuilder observation(LogSpec prepared) {
    Parameters knobs =
        point.benchmark().usesStore() && point.offer() == null
            ? prepared.storeKnobs()
            : prepared.knobs();
    return Observation.of(resultPoint(), block(), position).arm(arm()).knobs(knobs);
  }

  /** Returns the observation that says why its log can't run here; empty if it can. */
  public Optional<Observation> skipped(Floors floors) {
    return floors
        .obstacle(log())
        .map(why -> observation(log()).time(Instant.now(), 0).skipped(why));
  }

  /** Returns a title such as {@code group callbacks-64 1KiB}, for the progress line. */
  public String title() {
    String title =
        point().id().replace("_commit_", " ").replace('_', ' ').replace("platform-", "writers-");
    return arm() == null ? title : title + " " + arm();
  }

  public String folderName() {
    return arm() == null ? files().folderName() : files().folderName() + "-" + arm();
  }

  public String fileName() {
    String point = arm() == null ? point().id() : point().id() + "_" + arm();
    return point.replace(' ', '_') + (isFollowUp() ? "_follow-up-" : "_block-") + (block + 1);
  }
}
