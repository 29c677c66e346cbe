package org.ackmark.bench.measure;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.results.HostUse;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;

/**
 * The parameters that are passed to a benchmark JVM for one measurement: the log, its writers, and
 * the number of bytes after which an iteration ends. Immutable.
 *
 * <p>When this build is compared with an earlier release of Ackmark, it sends this record to that
 * release as JSON. Earlier releases reject unknown fields. New settings must therefore be added to
 * {@link TrialRules} instead.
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
 */
public record Assignment(
    String label,
    @JsonUnwrapped MeasuredLog log,
    int writers,
    long backgroundBytesPerSecond,
    int keys,
    int getPercent,
    long logBytes,
    long warmUpBytes,
    long bytes,
    String turns) {
  private static final JsonMapper JSON = new JsonMapper();

  /** Returns an assignment of commits without a byte limit. */
  public static Assignment ofCommits(MeasuredLog log, int writers) {
    return new Assignment(
        log.spec().name(), log, writers, 0, 0, 0, 0, Long.MAX_VALUE, Long.MAX_VALUE, null);
  }

  /** Returns a copy with another limit for the warm-up. */
  public Assignment withWarmUpBytes(long value) {
    return new Assignment(
        label,
        log,
        writers,
        backgroundBytesPerSecond,
        keys,
        getPercent,
        logBytes,
        value,
        bytes,
        turns);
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
    Replication replicated = Replication.labelled(replication).orElse(null);
    return new Assignment(
        variant,
        new MeasuredLog(options, null, directory, recordBytes, replicated, null, null, null),
        writers,
        0,
        keys,
        getPercent,
        logBytes,
        Long.MAX_VALUE,
        Long.MAX_VALUE,
        null);
  }

  /**
   * Saves a warning for the process that records the observation, replacing any earlier warning.
   * Uses a file beside the log, because JMH transfers only numbers.
   */
  public void leaveRemark(String sentence) {
    try {
      Files.writeString(remarkFile(), sentence);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the warning that the benchmark JVM saved; null if there is none. */
  public String remark() throws IOException {
    return Files.exists(remarkFile()) ? Files.readString(remarkFile()) : null;
  }

  /** Saves the rows of the hosts for the process that records the observation, like a warning. */
  public void leaveHosts(List<HostUse> hosts) {
    try {
      if (!hosts.isEmpty()) {
        Files.write(hostsFile(), JSON.writeValueAsBytes(hosts));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the rows that the benchmark JVM saved, and removes them; empty if there are none. */
  public List<HostUse> takeHosts() throws IOException {
    if (!Files.exists(hostsFile())) {
      return List.of();
    }
    HostUse[] hosts = JSON.readValue(Files.readAllBytes(hostsFile()), HostUse[].class);
    Files.delete(hostsFile());
    return List.of(hosts);
  }

  private Path hostsFile() {
    return Path.of(log.directory()).resolve("hosts.json");
  }

  private Path remarkFile() {
    return Path.of(log.directory()).resolve("remark.txt");
  }
}
