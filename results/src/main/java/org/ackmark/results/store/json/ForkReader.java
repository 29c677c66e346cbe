package org.ackmark.results.store.json;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.SchemaVersion;

/**
 * Reads the observations of many stored JMH runs. Most of a line names the benchmark and its
 * settings, and is the same in every fork of every run. That part is parsed only once, and all
 * observations share its objects, which saves most of the time and memory of a long baseline.
 *
 * <p>A line that does not look as Ackmark writes it is parsed whole, so results and errors are
 * those of {@link JsonReader}. Thread-safe.
 */
public final class ForkReader {
  private static final String BLOCK = ",\"block\":";
  private static final String METRICS = "},\"metrics\":{\"";
  private static final String COUNT = "(0|[1-9]\\d{0,8})";

  /** The fields in the middle of a line that vary. */
  private static final Pattern PLACE =
      Pattern.compile(
          BLOCK
              + COUNT
              + ",\"position\":"
              + COUNT
              + ",\"startedAt\":\"([-:.TZ\\d]++)\",\"durationNs\":([1-9]\\d{0,17})(?=,\"status\")");

  /** The end of a line, from the name of its only metric on. */
  private static final Pattern SCORE =
      Pattern.compile("(\\w++)\":([1-9]\\d{0,20}\\.\\d{1,20}(?:E\\d{1,2})?)}}");

  private final Map<String, Observation> bySharedText = new ConcurrentHashMap<>();
  private final Map<String, Instant> times = new ConcurrentHashMap<>();

  /** Reads a file as {@code reader} would. */
  public JsonReader.Lines<Observation> lines(Path file, JsonReader reader) {
    var whole = new JsonReader(SchemaVersion.CURRENT).parser(file, Observation.class);
    return reader.lines(file, Observation.class, line -> shortcut(line, whole));
  }

  /** Returns null if the line must be parsed whole. */
  private Observation shortcut(byte[] bytes, Function<byte[], Observation> whole) {
    String line = new String(bytes, StandardCharsets.ISO_8859_1);
    int block = line.indexOf(BLOCK);
    int metrics = line.indexOf(METRICS, block);
    if (block < 0 || metrics < 0) {
      return null;
    }
    Matcher place = PLACE.matcher(line).region(block, metrics);
    Matcher score = SCORE.matcher(line).region(metrics + METRICS.length(), line.length());
    if (!place.lookingAt() || !score.matches()) {
      return null;
    }
    try {
      Observation shared =
          bySharedText.computeIfAbsent(
              line.substring(0, block) + '\n' + line.substring(place.end(), score.end(1)),
              _ -> whole.apply(bytes));
      SortedMap<String, Double> metric = new TreeMap<>();
      metric.put(shared.metrics().firstKey(), Double.parseDouble(score.group(2)));
      return shared
          .with()
          .block(Integer.parseInt(place.group(1)))
          .position(Integer.parseInt(place.group(2)))
          .startedAt(times.computeIfAbsent(place.group(3), Instant::parse))
          .durationNs(Long.parseLong(place.group(4)))
          .metrics(metric)
          .build();
    } catch (ResultsException | IllegalArgumentException | DateTimeParseException _) {
      return null; // parsing it whole reports the line
    }
  }
}
