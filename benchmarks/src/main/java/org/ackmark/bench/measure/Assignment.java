package org.ackmark.bench.measure;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.store.json.PlainJson;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;

/**
 * The parameters that are passed to a benchmark JVM for one measurement: the log, its writers, and
 * the number of bytes after which an iteration ends. Immutable.
 *
 * <p>A compared build reads it as JSON, so a changed field needs a new {@code BuildProtocol}.
 *
 * @param label name of the variant in results
 * @param writers number of operations in flight at the same time
 * @param backgroundBytesPerSecond rate of other writes to the same disk; 0 for none
 * @param getPercent the percentage of operations that are gets, in a workload that mixes gets and
 *     puts
 * @param logBytes size of the log to recover
 * @param warmUpBytes the number of bytes written to the log after which the warm-up stops
 * @param bytes the number of bytes written to the log after which a measured iteration stops
 * @param turns the socket of the coordinator that lets several benchmark JVMs take turns; null if
 *     this JVM runs alone
 * @param rules how the trial warms up, cleans its log and ends
 */
@RecordBuilder
public record Assignment(
    String label,
    MeasuredLog log,
    int writers,
    long backgroundBytesPerSecond,
    int keys,
    int getPercent,
    long logBytes,
    long warmUpBytes,
    long bytes,
    String turns,
    TrialRules rules)
    implements AssignmentBuilder.With {
  private static final String DETAILS = "details.json";
  private static final String REMARK = "remark.txt";

  /** Returns an assignment of commits without a byte limit or a warm-up. */
  public static Assignment ofCommits(MeasuredLog log, int writers) {
    return new Assignment(
        log.spec().name(),
        log,
        writers,
        0,
        0,
        0,
        0,
        Long.MAX_VALUE,
        Long.MAX_VALUE,
        null,
        TrialRules.of(WarmUp.NONE, false));
  }

  /** Returns the assignment for the parameters of JMH's own command line. */
  public static Assignment byHand(
      String variant,
      String replication,
      String directory,
      int recordBytes,
      int writers,
      int keys,
      int getPercent,
      long logBytes) {
    WalOptions options =
        WalOptions.of(
            Variant.labelled(variant)
                .orElseThrow(() ->
                    new IllegalArgumentException(
                        "variant=" + variant + ", must be one of " + Variant.labels())));
    Replication replicated = Replication.parse(replication, Placement.DEFAULT).orElse(null);
    MeasuredLog log =
        new MeasuredLog(options, null, directory, recordBytes, replicated, null, null, null);
    return ofCommits(log, writers)
        .withLabel(variant)
        .withKeys(keys)
        .withGetPercent(getPercent)
        .withLogBytes(logBytes);
  }

  /**
   * Saves a warning for the process that records the observation, replacing any earlier warning.
   * Uses a file beside the log, because JMH transfers only numbers.
   */
  public void leaveRemark(String sentence) {
    try {
      Files.writeString(file(REMARK), sentence);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the warning that the benchmark JVM saved; null if there is none. */
  public String remark() throws IOException {
    return Files.exists(file(REMARK)) ? Files.readString(file(REMARK)) : null;
  }

  /** What a benchmark JVM has measured beside numbers. */
  public record Details(List<HostUse> hosts, Breakdown breakdown) {}

  /** Saves details for the process that records the observation, like a warning. */
  public void leave(Details details) {
    try {
      Files.write(file(DETAILS), PlainJson.MAPPER.writeValueAsBytes(details));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the details that the benchmark JVM saved, and removes them. */
  public Details takeDetails() throws IOException {
    Path file = file(DETAILS);
    if (!Files.exists(file)) {
      return new Details(List.of(), Breakdown.NONE);
    }
    Details details = PlainJson.read(Files.readAllBytes(file), Details.class);
    Files.delete(file);
    return details;
  }

  private Path file(String name) {
    return Path.of(log.directory(), name);
  }
}
