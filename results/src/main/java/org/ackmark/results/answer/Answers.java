package org.ackmark.results.answer;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.ackmark.results.Finding;
import org.ackmark.results.Observation;
import org.ackmark.results.Point;
import org.ackmark.results.Run;
import org.ackmark.results.Status;
import org.ackmark.results.crash.Losses;
import org.ackmark.results.crash.ReplicaLosses;
import org.ackmark.results.text.TableStyle;
import org.ackmark.results.text.Wrapping;
import org.ackmark.results.verdict.SyncDoubts;

/**
 * The recommendations derived from a benchmark run. For each durability guarantee, one log is
 * recommended for the highest tested concurrency and one for the lowest. Each is the fastest at its
 * concurrency. If the run measured only a replicated log, a quorum setting is recommended instead.
 * Immutable.
 *
 * <p>Unreliable measurements are normally ignored. However, if JIT compilation slowed every
 * measurement of a log, that log is still considered and a warning is added.
 *
 * @param all one recommendation per guarantee, strongest first; empty if the results justify none
 * @param notes notes that apply to all of them, one sentence each
 */
public record Answers(List<Answer> all, List<String> notes) {
  private static final int INDENT = 4;

  public Answers {
    all = List.copyOf(all);
    notes = List.copyOf(notes);
  }

  /** Returns the recommendations for single logs; none if it compares builds or has no commits. */
  private static Answers ofSingleLogs(
      Run run, List<Observation> observations, Losses losses, AnswerJudge judge) {
    List<CandidateLog> contenders = run.arms() == null ? CandidateLog.of(observations) : List.of();
    return contenders.isEmpty()
        ? new Answers(List.of(), List.of())
        : new Choices(run, contenders, losses, judge).answers();
  }

  /**
   * Returns the recommendations for its single logs, or else for its replicated log, and for its
   * zones.
   */
  public static Answers of(
      Run run,
      List<Observation> observations,
      Losses losses,
      ReplicaLosses ofReplicas,
      List<Finding> findings) {
    if (StoreRace.of(observations).tellsAll() || BackgroundComparison.tellAll(observations)) {
      return new Answers(List.of(), List.of()); // such a run asks another question
    }
    Set<Point> valid =
        observations.stream()
            .filter(o -> o.status() == Status.OK)
            .map(Observation::point)
            .collect(Collectors.toSet());
    // The compiler only slows a log, so leaving that log out could recommend a slower one.
    Predicate<Observation> standsIn = o -> o.cold() && !valid.contains(o.point());
    Answers answers =
        ofValid(
            run,
            observations.stream().map(o -> standsIn.test(o) ? o.unmarked() : o).toList(),
            losses,
            ofReplicas,
            findings);
    String cold =
        observations.stream()
            .filter(standsIn)
            .map(o -> o.point().variant())
            .distinct()
            .collect(Collectors.joining(", "));
    List<String> notes = new ArrayList<>(answers.notes);
    if (!cold.isEmpty() && !answers.all.isEmpty()) {
      notes.addFirst(
          "The JIT compiler slowed a measurement of %s; a longer or automatic observation.warmUp may change this answer."
              .formatted(cold));
    }
    notes.addAll(0, answers.all.stream().flatMap(it -> it.doubt().stream()).distinct().toList());
    return new Answers(answers.all, notes);
  }

  private static Answers ofValid(
      Run run,
      List<Observation> observations,
      Losses losses,
      ReplicaLosses ofReplicas,
      List<Finding> findings) {
    List<Finding> own = findings.stream().filter(finding -> finding.node() == null).toList();
    Answers ofSingleLogs =
        ofSingleLogs(run, observations, losses, new AnswerJudge(run.status(), SyncDoubts.of(own)));
    AnswerJudge judge =
        new AnswerJudge(run.status(), SyncDoubts.of(findings), own.size() < findings.size());
    List<QuorumSetting> settings = QuorumChoice.candidates(observations);
    Answers ofLogs =
        settings.isEmpty() || !ofSingleLogs.all.isEmpty()
            ? ofSingleLogs
            : new QuorumAnswers(settings, ofReplicas, judge).answers();
    List<Answer> all = new ArrayList<>(ofLogs.all);
    all.addAll(ZoneAnswers.of(observations, ofReplicas, judge));
    return new Answers(all, ofLogs.notes);
  }

  /** Returns the answers for a terminal, between blank lines; empty if there are none. */
  public String render(TableStyle style) {
    List<String> lines = new ArrayList<>();
    for (Answer answer : all) {
      String indent = "";
      for (String line : answer.lines()) {
        for (String part : wrapped(line, style, indent)) {
          lines.add(style.strong(part));
        }
        indent = " ".repeat(INDENT);
      }
    }
    notes.forEach(note -> lines.addAll(wrapped(note, style, "")));
    return lines.isEmpty() ? "" : "\n" + String.join("\n", lines) + "\n\n";
  }

  private static List<String> wrapped(String text, TableStyle style, String indent) {
    int width = style.width() - indent.length();
    return Wrapping.lines(style.printable(text), width, INDENT).stream()
        .map(line -> indent + line)
        .toList();
  }
}
