package org.ackmark.bench.crash.lab;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.io.IOException;
import java.nio.file.Path;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.Logs;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.spi.ForeignWal;
import org.ackmark.wal.spi.LogProvider;
import org.ackmark.wal.store.StoreOptions;

/**
 * Identifies the log that a crash test examines. {@link #spec} returns the log's full description.
 * The fields of this record must not change, because they are stored as JSON when a failed test is
 * saved. Immutable.
 *
 * @param options the variant and settings of Ackmark's own log; ignored for a third-party log
 * @param foreignLog the provider name of a third-party log; null for Ackmark's own log
 */
public record TestedLog(WalOptions options, String foreignLog) implements Lab.Subject {
  /** The size of segments that a third-party log is asked for. */
  private static final long FOREIGN_SEGMENT_BYTES = 320 << 10;

  public static TestedLog of(WalOptions options) {
    return new TestedLog(options, null);
  }

  public static TestedLog foreign(String name) {
    return new TestedLog(WalOptions.of(Variant.SYNC), name);
  }

  /**
   * Returns the log.
   *
   * @throws IllegalArgumentException if no plugin provides the third-party log
   */
  public LogSpec spec() {
    return foreignLog == null ? LogSpec.of(options) : Logs.required(foreignLog);
  }

  /** Returns whether it is a variant, which runs on any disk. */
  @JsonIgnore
  public boolean isOurs() {
    return foreignLog == null;
  }

  @Override
  @JsonIgnore
  public String label() {
    return foreignLog == null ? options.variant().label() : foreignLog;
  }

  /** Returns what an acknowledged record survives, according to the log. */
  @JsonIgnore
  public Guarantee guarantee() {
    return spec().walGuarantee();
  }

  @Override
  @JsonIgnore
  public CrashedLog log() {
    return spec().crashedLog().orElseThrow();
  }

  /**
   * Returns a log that recovers the same files with less effort, and then works like another
   * variant. All variants use the same recovery; this one fills no files with zeros for future
   * records, and maps none.
   */
  public TestedLog recoveredAs(Variant variant) {
    return isOurs()
        ? of(options.withVariant(variant).withPreallocation(Preallocation.APPEND, 0))
        : this;
  }

  /** Returns whether it is a third-party log whose old records can be removed. */
  public boolean removesRecords() {
    return !isOurs() && !spec().grows();
  }

  /** Returns the recovery of the log without a store, in an existing directory. */
  public BareRecovery bare(Path directory, RecordScript script) {
    if (isOurs()) {
      return new BareRecovery(() -> Wal.open(directory, options));
    }
    return new BareRecovery(() -> {
      LogProvider provider = spec().provider().orElseThrow();
      return new ForeignWal(
          provider,
          script.numbered() && script.edgeBytes() == 0
              ? provider.open(directory, FOREIGN_SEGMENT_BYTES)
              : provider.open(directory));
    });
  }

  /**
   * Recovers the files that a crash left, which may change them. All errors become part of the
   * result.
   */
  public RecoveryFinding inspect(Path directory, RecordScript script) {
    if (isOurs() && !script.numbered()) {
      return ScriptedLog.inspect(() -> open(new PosixDisk(directory)), script);
    }
    // Ackmark's logs are continued in the simulation, which is faster.
    boolean continues =
        !isOurs() && script.numbered() && guarantee().compareTo(Guarantee.PROCESS_CRASH) >= 0;
    BareRecovery recovery = bare(directory, script);
    return (continues ? recovery.inspectAndContinue(script) : recovery.inspect(script))
        .within(directory);
  }

  /**
   * Opens the log on any disk. Blocks while it recovers.
   *
   * @throws IllegalStateException for a third-party log, which opens its own files
   */
  public ScriptedLog open(Disk disk) throws IOException {
    return open(disk, StoreOptions.MANUAL);
  }

  public ScriptedLog open(Disk disk, StoreOptions how) throws IOException {
    return ScriptedWal.store(requireOurs(disk), options, how);
  }

  /** Opens the log of such a store without the store. */
  public ScriptedLog openLog(Disk disk) throws IOException {
    return ScriptedWal.alone(requireOurs(disk), options);
  }

  private Disk requireOurs(Disk disk) {
    if (foreignLog != null) {
      throw new IllegalStateException(
          "log=" + foreignLog + " is a third-party log and needs a real directory");
    }
    return disk;
  }
}
