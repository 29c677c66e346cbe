package org.ackmark.results.history;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.ackmark.results.Point;
import org.ackmark.results.Quantities;
import org.ackmark.results.ThreadKind;
import org.ackmark.results.jmh.JmhRun;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.summary.Work;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Grid;
import org.ackmark.results.text.Phrases;
import org.ackmark.results.text.TableStyle;
import org.ackmark.results.text.Wrapping;
import org.ackmark.results.verdict.Verdict;

/**
 * Renders the performance history for a terminal: a table for each time series, a dotted line at
 * each change point, and annotations beside the runs. Immutable.
 */
public final class HistoryTable {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final String UNRELIABLE = "~ ";
  private static final double MIN_P = 1e-6;
  private static final int MARGIN = 2;
  private static final int DOTS = 5;
  private static final int LONGEST_RUN = 38;
  private static final int LONGEST_RUN_BESIDE_COMMIT = 30;
  private static final int COMMIT_DIGITS = 8;
  private static final int MIN_NOTE_WIDTH = 24;
  private static final int MAX_NAMED = 5;

  private final History history;
  private final TableStyle style;

  private HistoryTable(History history, TableStyle style) {
    this.history = history;
    this.style = style;
  }

  /** Returns the history as text, with a final line end. */
  public static String render(History history, TableStyle style) {
    return String.join("\n", new HistoryTable(history, style).lines()) + "\n";
  }

  private List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (Series series : history.series()) {
      lines.addAll(head(series));
      lines.addAll(rows(series));
      lines.add("");
    }
    lines.addAll(leftOut());
    if (history.series().stream().anyMatch(series -> series.point().jmhMode().isPresent())) {
      String dates =
          "; a run is dated by its file's name, as in 2026-01-31.json, or else by the file's last"
              + " change";
      lines.addAll(style.wrapped("note: " + JmhRun.CAVEAT + dates, MARGIN));
    }
    lines.add(style.strong(conclusion()));
    return lines;
  }

  private List<String> head(Series series) {
    Point point = series.point();
    if (point.jmhMode().isPresent()) {
      return style.wrapped(point.withJmhPackage().title(), MARGIN).stream()
          .map(style::strong)
          .toList();
    }
    String title =
        Phrases.joined(
            style.dot(),
            point.variant(),
            point.benchmark(),
            writers(point),
            point.recordBytes() == 0 ? "" : Quantities.size(point.recordBytes()),
            new Work(point.benchmark(), 0, point.params()).settings(),
            point.guarantee().label());
    String where =
        "profile %s (%s), machine %s, method %s"
            .formatted(
                series.profileName(),
                series.profileHash(),
                series.fingerprint(),
                series.methodVersion());
    return List.of(style.strong(style.printable(title)), style.faint(style.printable(where)));
  }

  private static String writers(Point point) {
    return point.threadKind() == ThreadKind.PLATFORM
        ? Quantities.count(point.writers(), "writer")
        : point.writersLabel();
  }

  private List<String> rows(Series series) {
    Grid grid = grid(series);
    List<String> lines = grid.top("  ");
    List<String> body = grid.body();
    for (int i = 0; i < body.size(); i++) {
      Session session = series.sessions().get(i);
      series.changes().stream()
          .filter(change -> change.runAfter().equals(session.run()))
          .forEach(change -> lines.add(marked(change, grid.length())));
      lines.addAll(row(session, body.get(i), grid.length()));
    }
    series.annotations().forEach(note -> lines.addAll(later(note)));
    if (!series.enough()) {
      lines.add(
          style.warning(
              "  change detection needs %s runs or more; found %s"
                  .formatted(
                      Series.MIN_RUNS,
                      series.validSessions().size() == 1
                          ? "1 valid run"
                          : series.validSessions().size() + " valid runs")));
    }
    return lines;
  }

  private Grid grid(Series series) {
    boolean commits = series.sessions().stream().anyMatch(session -> session.commit() != null);
    int longest = commits ? LONGEST_RUN_BESIDE_COMMIT : LONGEST_RUN;
    Columns<Session> columns =
        Columns.of(series.sessions())
            .text("started (UTC)", session -> TIME.format(session.startedAt()))
            .text("run", session -> shortened(session.run(), longest));
    if (commits) {
      columns.text("commit", HistoryTable::commit);
    }
    return columns
        .number(
            series.metric(), session -> Quantities.metricValue(series.metric(), session.value()))
        .grid(MARGIN, style);
  }

  private static String commit(Session session) {
    String commit = session.commit() == null ? "" : session.commit();
    return commit.substring(0, Math.min(COMMIT_DIGITS, commit.length()));
  }

  private String shortened(String run, int longest) {
    return run.length() <= longest ? run : run.substring(0, longest - 1) + style.ellipsis();
  }

  private List<String> row(Session session, String row, int length) {
    String start = (session.doubtful() ? UNRELIABLE : "  ") + row;
    List<String> beside = new ArrayList<>();
    session.annotations().forEach(note -> beside.addAll(noted(note, length)));
    if (session.note() != null) {
      String note = session.doubtful() ? "excluded: " + session.note() : session.note();
      beside.addAll(wrapped(note, length));
    }
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < Math.max(1, beside.size()); i++) {
      String left = i == 0 ? start : "";
      String right = i < beside.size() ? beside.get(i) : "";
      String pad = " ".repeat(Math.max(0, length + MARGIN - left.length()));
      lines.add(right.isEmpty() ? left : left + pad + "  " + right);
    }
    return session.doubtful() ? lines.stream().map(style::warning).toList() : lines;
  }

  private List<String> noted(Annotation note, int length) {
    return wrapped(note.date() + ": " + note.text(), length);
  }

  private List<String> wrapped(String text, int length) {
    int width = Math.max(MIN_NOTE_WIDTH, style.width() - length - 2 * MARGIN);
    return Wrapping.lines(style.printable(text), width, MARGIN);
  }

  private List<String> later(Annotation note) {
    String text = "since the last run: " + note.date() + ": " + note.text();
    return Wrapping.lines(style.printable(text), style.width() - MARGIN, MARGIN).stream()
        .map(line -> "  " + line)
        .toList();
  }

  private String marked(Change change, int length) {
    String dots = (style.unicode() ? "·" : ".").repeat(DOTS);
    String mark = String.format(Locale.ROOT, "%s %+.1f %% %s", dots, change.percent(), dots);
    String pad = " ".repeat(Math.max(0, length + MARGIN - mark.length()));
    String line = pad + mark + "  " + (change.worse() ? "worse" : "better") + ", " + chance(change);
    return change.worse() ? style.warning(line) : style.strong(line);
  }

  private static String chance(Change change) {
    return change.p() < MIN_P ? "p < 1e-6" : String.format(Locale.ROOT, "p %.1g", change.p());
  }

  /** Lists the runs that were left out, grouped by reason. */
  private List<String> leftOut() {
    List<String> lines = new ArrayList<>();
    Groups.by(
            history.leftOut(),
            one -> one.point() == null ? one.reason() : one.point() + ": " + one.reason(),
            LeftOut::run)
        .forEach((reason, runs) -> {
          String names = Phrases.first(MAX_NAMED, ", ", runs);
          style
              .wrapped("left out: " + names + ": " + reason, MARGIN)
              .forEach(line -> lines.add(style.warning(line)));
        });
    if (!lines.isEmpty()) {
      lines.add("");
    }
    return lines;
  }

  private String conclusion() {
    Verdict verdict = history.judged();
    return verdict.passed() ? verdict.sentence() : "not judged: too few runs";
  }
}
