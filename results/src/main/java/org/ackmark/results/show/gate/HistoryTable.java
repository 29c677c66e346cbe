package org.ackmark.results.show.gate;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.history.Annotation;
import org.ackmark.results.judge.history.Change;
import org.ackmark.results.judge.history.History;
import org.ackmark.results.judge.history.LeftOut;
import org.ackmark.results.judge.history.Series;
import org.ackmark.results.judge.history.Session;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Mark;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Terms;
import org.ackmark.results.store.jmh.JmhRun;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;

/**
 * Describes the performance history: a table for each time series, a dotted line at each change
 * point, and annotations beside the runs.
 */
public final class HistoryTable {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final double MIN_P = 1e-6;
  private static final int LONGEST_RUN = 38;
  private static final int LONGEST_RUN_BESIDE_COMMIT = 30;
  private static final int COMMIT_DIGITS = 8;
  private static final int MAX_NAMED = 5;

  /** A history with more values is abridged. */
  private static final int MAX_VALUES = 200;

  private final Document text = new Document(2);

  private HistoryTable() {}

  public static Document document(History history) {
    return new HistoryTable().all(history);
  }

  private Document all(History history) {
    boolean whole = history.values() <= MAX_VALUES;
    int steady = 0;
    for (Series series : history.series()) {
      if (whole || !series.changes().isEmpty() || steady++ < MAX_NAMED) {
        addHead(series);
        addRows(series, whole ? series.sessions() : series.landmarks());
        text.space();
      }
    }
    if (!whole) {
      text.faint("every change is shown, but not every run or series: use --variant or --json");
    }
    Groups.by(
            history.leftOut(), one -> Phrases.joined(": ", one.point(), one.reason()), LeftOut::run)
        .forEach((reason, runs) ->
            text.warning("left out: " + Phrases.first(MAX_NAMED, ", ", runs) + ": " + reason));
    text.space();
    if (history.series().stream().anyMatch(series -> series.point().jmhMode().isPresent())) {
      String dates =
          "; a run is dated by its file's name, as in 2026-01-31.json, or else by the file's last"
              + " change";
      text.paragraph("note: " + JmhRun.CAVEAT + dates);
    }
    history
        .regressions()
        .forEach(it ->
            text.warning("open regression: " + it.title() + ": " + it.regression().orElseThrow()));
    history.series().stream()
        .filter(it -> !it.removed() && !it.notes().isEmpty())
        .sorted(Comparator.comparing(it -> it.openSince() == null))
        .limit(MAX_NAMED)
        .forEach(
            it -> text.paragraph("note: " + it.title() + ": " + String.join("; ", it.notes())));
    Groups.by(history.failures(), Series::failure, Series::title)
        .forEach((reason, titles) ->
            text.warning("no result: " + Phrases.first(MAX_NAMED, ", ", titles) + ": " + reason));
    Stream.ofNullable(history.unknownOrder()).forEach(text::warning);
    history.latest().stream()
        .filter(it -> it.outcome().compareTo(Outcome.INCONCLUSIVE) < 0)
        .forEach(it -> text.warning(it.text()));
    Verdict verdict = history.judged();
    return text.strong(
        verdict.passed() ? verdict.sentence() : Terms.INCONCLUSIVE + ": too few runs");
  }

  private void addHead(Series series) {
    text.heading(series.title());
    if (!series.origin().isEmpty()) {
      text.faint(series.origin());
    }
  }

  private void addRows(Series series, List<Session> rows) {
    text.table(columns(series, rows));
    series.annotations().forEach(note -> text.beside("  ", "since the last run: " + dated(note)));
    if (!series.enough()) {
      text.warning(
          "  change detection needs %s runs or more; found %s"
              .formatted(
                  Series.MIN_RUNS, Quantities.count(series.validSessions().size(), "valid run")));
    }
  }

  private static Columns<Session> columns(Series series, List<Session> rows) {
    boolean commits = series.sessions().stream().anyMatch(session -> session.commit() != null);
    int longest = commits ? LONGEST_RUN_BESIDE_COMMIT : LONGEST_RUN;
    Columns<Session> columns =
        Columns.of(rows)
            .text("started (UTC)", session -> TIME.format(session.startedAt()))
            .text("run", session -> shortened(session.run(), longest));
    if (commits) {
      columns.text("commit", HistoryTable::commit);
    }
    return columns
        .number(
            series.metric(), session -> Quantities.metricValue(series.metric(), session.value()))
        .sentence("", HistoryTable::notes)
        .ruled()
        .marked(session -> Mark.UNRELIABLE.when(session.doubtful()))
        .preceded(session -> changeBefore(session, series));
  }

  private static String commit(Session session) {
    String commit = session.commit() == null ? "" : session.commit();
    return commit.substring(0, Math.min(COMMIT_DIGITS, commit.length()));
  }

  private static String shortened(String run, int longest) {
    return run.length() <= longest ? run : run.substring(0, longest - 1) + "…";
  }

  private static String notes(Session session) {
    List<String> notes = new ArrayList<>();
    session.annotations().forEach(note -> notes.add(dated(note)));
    if (session.note() != null) {
      notes.add(session.doubtful() ? "excluded: " + session.note() : session.note());
    }
    if (session.setupChange() != null && !session.setupChange().equals(session.note())) {
      notes.add(session.setupChange());
    }
    if (session.accepted() != null || session.failed()) {
      notes.addFirst(session.failed() ? "failed" : "accepted");
    }
    return String.join("; ", notes);
  }

  public static String dated(Annotation note) {
    return note.date() + ": " + note.text();
  }

  private static String changeBefore(Session session, Series series) {
    return series.changes().stream()
        .filter(change -> change.runAfter().equals(session.run()))
        .map(change ->
            String.format(
                Locale.ROOT,
                "····· %+.1f %% ····· %s, %s",
                change.percent(),
                change.worse() ? "worse" : "better",
                chance(change)))
        .collect(Collectors.joining("; "));
  }

  private static String chance(Change change) {
    return change.p() < MIN_P ? "p < 1e-6" : String.format(Locale.ROOT, "p %.1g", change.p());
  }
}
