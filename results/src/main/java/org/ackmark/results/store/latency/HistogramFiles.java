package org.ackmark.results.store.latency;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.stream.IntStream;
import org.HdrHistogram.AbstractHistogram;
import org.HdrHistogram.EncodableHistogram;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;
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
    byte[] bytes = JsonReader.textOf(file);
    List<LatencyInterval> intervals = new ArrayList<>();
    List<Integer> lines = dataLines(bytes);
    if (lines.isEmpty()) {
      throw new ResultsException(file, "holds no histogram");
    }
    try (HistogramLogReader reader = new HistogramLogReader(new ByteArrayInputStream(bytes))) {
      for (int line : lines) {
        intervals.add(readInterval(file, line, reader));
      }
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
   * Returns the numbers of the data lines. HdrHistogram's reader treats a malformed line as the end
   * of the file, so the lines are counted here.
   */
  private static List<Integer> dataLines(byte[] bytes) {
    List<String> lines = new String(bytes, StandardCharsets.UTF_8).lines().toList();
    return IntStream.rangeClosed(1, lines.size())
        .filter(line -> !lines.get(line - 1).matches("\\s*|[#\"].*"))
        .boxed()
        .toList();
  }

  private static LatencyInterval readInterval(Path file, int line, HistogramLogReader reader) {
    try {
      EncodableHistogram read = reader.nextIntervalHistogram();
      if (read instanceof AbstractHistogram values) {
        LatencyHistogram histogram = new LatencyHistogram();
        histogram.addRead(values);
        return new LatencyInterval(
            timing(file, line, read.getTag()),
            Instant.ofEpochMilli(read.getStartTimeStamp()),
            Instant.ofEpochMilli(read.getEndTimeStamp()),
            histogram);
      }
    } catch (IllegalArgumentException | IndexOutOfBoundsException | NoSuchElementException e) {
      throw new ResultsException(file, line, "the line is not a valid HdrHistogram log entry", e);
    }
    throw new ResultsException(file, line, "the line is not a valid HdrHistogram log entry");
  }

  private static Timing timing(Path file, int line, String tag) {
    return Timing.labelled(tag)
        .orElseThrow(() ->
            new ResultsException(
                file, line, "the histogram tag must be 'service' or 'response', but is " + tag));
  }
}
