package org.ackmark.results.judge.history;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import org.ackmark.results.model.Checks;
import org.ackmark.results.model.SchemaVersion;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.json.JsonReader;

/**
 * A user's dated note about the machine or the program, read from {@code annotations.json} and
 * shown in the performance history. Immutable.
 *
 * @param date a timestamp or a date; a date means the start of that day in UTC
 * @param text what happened
 * @param variant the only variant that it concerns; absent if it concerns all
 */
public record Annotation(String date, String text, String variant) {
  public static final String FILE = StoredRun.ANNOTATIONS;

  public Annotation {
    Checks.text("date", date);
    Checks.text("text", text);
    if (variant != null) {
      Checks.text("variant", variant);
    }
    instant(date);
  }

  /**
   * Parses the annotations in the text of a file, oldest first; a ResultsException names the line
   * of any mistake.
   */
  public static List<Annotation> parse(Path file, String text) {
    return new JsonReader(SchemaVersion.CURRENT)
        .list(file, text.getBytes(StandardCharsets.UTF_8), Annotation.class).stream()
            .sorted(Comparator.comparing(Annotation::at))
            .toList();
  }

  Instant at() {
    return instant(date);
  }

  boolean concerns(String name) {
    return variant == null || variant.equals(name);
  }

  private static Instant instant(String date) {
    // RFC 3339 allows a space for the T, and date(1) prints an offset without its colon.
    String time =
        date.replaceFirst("(?<=\\d) (?=\\d)", "T")
            .replaceFirst(" ?([+-]\\d\\d):?(\\d\\d)$", "$1:$2");
    try {
      return time.indexOf('T') < 0
          ? LocalDate.parse(date).atStartOfDay(ZoneOffset.UTC).toInstant()
          : Instant.parse(time);
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException(
          "date=" + date + ", must be a day or a time such as 2026-01-31 or 2026-01-31T12:00:00Z",
          e);
    }
  }
}
