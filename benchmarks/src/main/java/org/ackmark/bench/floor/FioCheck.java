package org.ackmark.bench.floor;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.engine.DiskSpeed;
import org.ackmark.bench.floor.FioReport.FioComparison;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.probe.Floor;
import org.ackmark.bench.machine.probe.ProbeMethod;
import org.ackmark.bench.machine.probe.ProbePlan;
import org.ackmark.bench.process.Tool;
import org.ackmark.bench.process.ToolException;
import org.ackmark.results.model.Quartiles;
import org.ackmark.results.store.json.PlainJson;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.PosixDisk;
import tools.jackson.databind.JsonNode;

/**
 * Validates Ackmark's disk probe against fio, if fio is installed. The probe and fio run
 * alternately for short periods, and issue the same writes to the same kind of file. The caller is
 * blocked until the comparison is complete.
 */
record FioCheck(Path directory, Disk disk, long sliceMs, int pairs) {
  private static final String FILE_NAME = "fio-overwritten";
  private static final long FILE_BYTES = 64L << 20;
  private static final int SIZE_BYTES = ProbePlan.USUAL_SIZE_BYTES;
  static final int PAIRS = 9;
  private static final Duration TIMEOUT = Duration.ofMinutes(2); // in addition to the slice

  /** Methods of the probe with the options by which fio makes the same calls. */
  private static final List<Job> JOBS =
      List.of(
          new Job(ProbeMethod.FDATASYNC, List.of("--fdatasync=1")),
          new Job(ProbeMethod.DIRECT_DSYNC, List.of("--direct=1", "--sync=dsync")));

  private record Job(ProbeMethod method, List<String> options) {}

  static ProbeEstimate estimate(long sliceMs) {
    long timeNs = 2L * PAIRS * JOBS.size() * sliceMs * 1_000_000;
    long likelyBytes =
        (long) (4096 * (timeNs / DiskSpeed.TYPICAL.syncNs())); // a page for each sync
    return new ProbeEstimate(
        "the disk with both the probe and fio (if installed)",
        timeNs,
        null,
        likelyBytes,
        2 * FILE_BYTES);
  }

  /** Measures pairs of slices for two jobs of 4 KiB; throws if a write of the probe fails. */
  static FioReport run(Path directory, long sliceMs, int pairs) throws IOException {
    MeasuredDirectory.of(directory).requireWritable(2 * FILE_BYTES);
    try {
      fio(List.of("fio", "--version"), TIMEOUT);
      FioCheck check = new FioCheck(directory, new PosixDisk(directory), sliceMs, pairs);
      return new FioReport(null, check.compare());
    } catch (FioException e) {
      return new FioReport(e.getMessage(), List.of());
    }
  }

  private List<FioComparison> compare() throws IOException, FioException {
    List<FioComparison> all = new ArrayList<>();
    // This floor only provides the zero-filled file that fio overwrites.
    try (Floor _ = Floor.open(disk, FILE_NAME, FileMethod.FDATASYNC, SIZE_BYTES, FILE_BYTES)) {
      for (Job job : JOBS) {
        all.add(compare(job));
      }
    }
    return all;
  }

  private FioComparison compare(Job job) throws IOException, FioException {
    double[] ours = new double[pairs];
    double[] theirs = new double[pairs];
    double[] percent = new double[pairs];
    try (Floor floor = Floor.open(disk, job.method.fileMethod(), SIZE_BYTES, FILE_BYTES)) {
      floor.slice(sliceMs * 100_000); // a tenth of a slice, to warm up
      for (int i = 0; i < pairs; i++) {
        if (i % 2 == 0) {
          ours[i] = floor.slice(sliceMs * 1_000_000).opsPerSecond();
          theirs[i] = fioOpsPerSecond(job);
        } else { // in reverse order, so that a drift favours neither
          theirs[i] = fioOpsPerSecond(job);
          ours[i] = floor.slice(sliceMs * 1_000_000).opsPerSecond();
        }
        percent[i] = 100 * (ours[i] / theirs[i] - 1);
      }
    }
    return new FioComparison(
        job.method.label(),
        SIZE_BYTES,
        Quartiles.of(ours).median(),
        Quartiles.of(theirs).median(),
        Quartiles.of(percent));
  }

  /** Lets fio overwrite the file in order for a slice. */
  private double fioOpsPerSecond(Job job) throws IOException, FioException {
    List<String> command = new ArrayList<>(command(directory.resolve(FILE_NAME), sliceMs));
    command.addAll(job.options);
    return opsPerSecond(fio(command, TIMEOUT.plusMillis(sliceMs)));
  }

  /** Returns the arguments common to all fio jobs. */
  static List<String> command(Path file, long sliceMs) {
    return List.of(
        "fio",
        "--name=verify",
        "--filename=" + file,
        "--size=" + FILE_BYTES,
        "--bs=" + SIZE_BYTES,
        "--rw=write",
        "--overwrite=1",
        "--ioengine=psync",
        "--refill_buffers=1", // else all writes are nearly equal, and compress
        "--randrepeat=0", // else each slice writes what the file already holds
        "--time_based=1",
        "--runtime=" + sliceMs + "ms",
        "--output-format=json");
  }

  /** Returns the operations per second in fio's output, which may have notes before the JSON. */
  static double opsPerSecond(String output) throws IOException, FioException {
    int start = output.indexOf('{');
    byte[] json = output.substring(Math.max(0, start)).getBytes(StandardCharsets.UTF_8);
    JsonNode job = start < 0 ? null : PlainJson.read(json, JsonNode.class).at("/jobs/0");
    if (job == null || job.path("error").asInt(-1) != 0) {
      String reason = output.strip().lines().findFirst().orElse("no output");
      throw new FioException("fio reported an error: " + reason);
    }
    double opsPerSecond = job.at("/write/iops").asDouble(0);
    if (opsPerSecond <= 0) {
      throw new FioException("fio wrote nothing");
    }
    return opsPerSecond;
  }

  private static String fio(List<String> command, Duration timeout)
      throws IOException, FioException {
    try {
      return Tool.of(command, timeout).runAsIo();
    } catch (ToolException e) {
      throw new FioException(
          switch (e.reason()) {
            case NOT_STARTED ->
                "fio is not installed (Debian and Ubuntu: apt-get install fio; Fedora: dnf install"
                    + " fio)";
            case EXIT_CODE -> "fio failed: " + e.firstLine().orElse("no output");
            case KILLED -> e.getMessage();
          });
    }
  }

  /** Thrown when fio yields no result. The message says why. */
  static final class FioException extends Exception {
    private static final long serialVersionUID = 1L;

    FioException(String message) {
      super(message);
    }
  }
}
