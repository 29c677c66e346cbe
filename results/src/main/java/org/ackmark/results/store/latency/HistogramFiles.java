package org.ackmark.results.store.latency;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.store.json.JsonReader;

/**
 * Reads and formats HdrHistogram's two text formats. An {@code .hlog} file holds one histogram per
 * time interval, tagged as service time or response time ({@link Timing}). An {@code .hgrm} file
 * holds one distribution as a table of percentiles. Its unit is milliseconds, as HdrHistogram's
 * plotter expects.
 */
public final class HistogramFiles {
  private static final double NS_PER_MS = 1e6;
  private static final int TICKS_PER_HALF_DISTANCE = 5;
  private static final String TAG = "Tag=";
  private static final int FIELDS = 5;
  private static final String INVALID = "the line is not a valid HdrHistogram log entry";

  private HistogramFiles() {}

  /** Returns the content of an {@code .hlog}, which needs at least one interval. */
  public static byte[] log(List<LatencyInterval> intervals) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    HistogramLogWriter writer = new HistogramLogWriter(bytes);
    writeHead(writer, intervals);
    intervals.forEach(interval -> writeInterval(writer, interval));
    writer.close();
    return bytes.toByteArray();
  }

  /**
   * Reads an {@code .hlog}.
   *
   * @throws ResultsException if it can't be read to its end, or has no interval; Ackmark writes no
   *     such file
   */
  public static List<LatencyInterval> readLog(Path file) {
    List<String> lines =
        new String(JsonReader.textOf(file), StandardCharsets.UTF_8).lines().toList();
    List<LatencyInterval> intervals = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (!line.isBlank() && !line.startsWith("#") && !line.startsWith("\"")) {
        intervals.add(readInterval(file, i + 1, line));
      }
    }
    if (intervals.isEmpty()) {
      throw new ResultsException(file, "holds no histogram");
    }
    return List.copyOf(intervals);
  }

  /** Returns the content of an {@code .hgrm}, in milliseconds. */
  public static byte[] percentiles(LatencyHistogram histogram) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (PrintStream out = new PrintStream(bytes, false, StandardCharsets.UTF_8)) {
      histogram.histogram().outputPercentileDistribution(out, TICKS_PER_HALF_DISTANCE, NS_PER_MS);
    }
    return bytes.toByteArray();
  }

  private static void writeHead(HistogramLogWriter writer, List<LatencyInterval> intervals) {
    long clamped = intervals.stream().mapToLong(i -> i.histogram().clampedCount()).sum();
    writer.outputComment("[Histograms in ns, Interval_Max in ms]");
    writer.outputComment("[Clamped to 1 h: " + clamped + " values]");
    writer.outputLogFormatVersion();
    writer.outputStartTime(intervals.getFirst().startedAt().toEpochMilli());
    writer.outputLegend();
  }

  private static void writeInterval(HistogramLogWriter writer, LatencyInterval interval) {
    Histogram tagged = interval.histogram().histogram().copy();
    tagged.setTag(interval.timing().label());
    writer.outputIntervalHistogram(
        interval.startedAt().toEpochMilli() / 1e3,
        interval.endedAt().toEpochMilli() / 1e3,
        tagged,
        NS_PER_MS);
  }

  /**
   * Reads a line of {@link #writeInterval}: the tag, the start and length in seconds, the maximum
   * and the histogram. HdrHistogram's own reader takes a malformed line for the end of the file,
   * and its {@code Scanner} costs more than the decoding.
   */
  private static LatencyInterval readInterval(Path file, int line, String text) {
    List<String> fields = List.of(text.strip().split(",", -1));
    if (fields.size() != FIELDS || !text.startsWith(TAG)) {
      throw new ResultsException(file, line, INVALID);
    }
    Timing timing = timing(file, line, fields.getFirst().substring(TAG.length()));
    try {
      double startSeconds = Double.parseDouble(fields.get(1));
      double endSeconds = startSeconds + Double.parseDouble(fields.get(2));
      ByteBuffer packed = ByteBuffer.wrap(Base64.getDecoder().decode(fields.getLast()));
      return new LatencyInterval(
          timing,
          Instant.ofEpochMilli((long) (startSeconds * 1e3)),
          Instant.ofEpochMilli((long) (endSeconds * 1e3)),
          LatencyHistogram.ofRead(Histogram.decodeFromCompressedByteBuffer(packed, 0)));
    } catch (DataFormatException
        | IllegalArgumentException
        | IndexOutOfBoundsException
        | BufferUnderflowException e) {
      throw new ResultsException(file, line, INVALID, e);
    }
  }

  private static Timing timing(Path file, int line, String tag) {
    return Timing.labelled(tag)
        .orElseThrow(() ->
            new ResultsException(
                file, line, "the histogram tag must be 'service' or 'response', but is " + tag));
  }
}
