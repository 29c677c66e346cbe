package org.ackmark.results.judge.answer;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.judge.summary.Work;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Run;
import org.ackmark.results.text.Document;

/**
 * The recommendations of a run: at most four choices from its main table, and those for its zones.
 * Immutable.
 *
 * @param all one recommendation per need, the strictest first; empty if the results justify none
 * @param notes notes that apply to all of them, one sentence each
 * @param nextCommand a command that tunes the first choice; null if none is suggested
 * @param unusable why no row of the main table counts; null if one does
 */
public record Answers(
    List<Answer> all, List<String> notes, String nextCommand, @JsonIgnore Verdict unusable) {
  /** Introduces {@link #nextCommand}. */
  public static final String NEXT =
      "To find the best settings for your own latency target and load, adapt this:";

  static final Answers NONE = new Answers(List.of(), List.of(), null);
  private static final int INDENT = 4;

  public Answers {
    all = List.copyOf(all);
    notes = List.copyOf(notes);
  }

  Answers(List<Answer> all, List<String> notes, String nextCommand) {
    this(all, notes, nextCommand, null);
  }

  /** Returns the recommendations of a run with these tables. */
  public static Answers of(
      Run run, List<Observation> observations, LossEvidence evidence, List<Tradeoffs> tables) {
    if (StoreRace.of(tables).tellsAll()
        || BackgroundComparison.tellAll(observations)
        || observations.stream().anyMatch(Answers::onEngine)) {
      return NONE; // such a run asks another question
    }
    Optional<Tradeoffs> main = Tradeoffs.main(tables);
    Answers ofLogs = NONE;
    List<String> notes = new ArrayList<>();
    if (main.isPresent()) {
      Work work = main.get().work();
      List<Tradeoffs> loads = tables.stream().filter(it -> it.work().equals(work)).toList();
      boolean sustains = run.profile().path("observation").has("sustainNs");
      ofLogs = new Choices(run, sustains, loads, main.get(), evidence.findings()).answers();
      if (tables.size() > 1 && !ofLogs.all.isEmpty()) {
        String load = main.get().load().loadWords();
        notes.add(
            "These recommendations are for %s: %s."
                .formatted(load, work.without(Replication.PLACEMENT).titled(", ")));
      }
    }
    List<Answer> all = new ArrayList<>(ofLogs.all);
    all.addAll(ZoneFailure.of(observations, evidence.replicated()));
    all.stream().flatMap(it -> it.doubt().stream()).distinct().forEach(notes::add);
    notes.addAll(ofLogs.notes);
    return new Answers(all, notes, ofLogs.nextCommand, ofLogs.unusable);
  }

  private static boolean onEngine(Observation observation) {
    return Replication.of(observation.point())
        .filter(it -> it.protocol().equals(observation.point().variant()))
        .isPresent();
  }

  /** Returns the names of the rows that are chosen for the heaviest load. */
  public List<String> advised() {
    return all.stream()
        .flatMap(it -> it.picks().stream().limit(1))
        .map(Answer.Pick::variant)
        .toList();
  }

  /** Returns the names of the rows among which the noise leaves a recommendation open. */
  public List<String> undecided() {
    return all.stream()
        .flatMap(it -> it.picks().stream().limit(1))
        .filter(pick -> !pick.tooNoisy().isEmpty())
        .flatMap(pick -> Stream.concat(Stream.of(pick.variant()), pick.tooNoisy().stream()))
        .distinct()
        .toList();
  }

  /** Returns the answers, with a single one for all needs that get the same recommendation. */
  public List<Answer> merged() {
    List<Answer> merged = new ArrayList<>();
    for (Answer answer : all) {
      if (merged.stream().anyMatch(answer::saysTheSameAs)) {
        merged.replaceAll(it -> it.saysTheSameAs(answer) ? it.or(answer) : it);
      } else {
        merged.add(answer);
      }
    }
    return merged;
  }

  /** Returns the first choice as a sentence; empty if no row was chosen. */
  public Optional<String> headline() {
    return all.stream().filter(it -> it.price() != null).map(it -> it.headline() + ".").findFirst();
  }

  /**
   * Returns each choice with its price, or {@code inFull} the choice for each load with its
   * evidence.
   */
  public Document document(boolean inFull) {
    Document text = new Document(INDENT);
    for (Answer answer : inFull ? all : merged()) {
      List<String> lines =
          inFull || answer.price() == null
              ? answer.lines()
              : List.of(answer.headline() + ":", answer.price() + ".");
      text.strong(lines.getFirst());
      lines.stream().skip(1).forEach(line -> text.beside(" ".repeat(INDENT), line));
    }
    notes.forEach(text::paragraph);
    if (nextCommand != null) {
      text.paragraph(NEXT);
      List<String> parts = List.of(nextCommand.split(" (?=--record-)", 2));
      text.line(" ".repeat(INDENT) + parts.getFirst() + " \\")
          .line(" ".repeat(2 * INDENT) + parts.getLast());
    }
    return text.isEmpty() ? text : text.space();
  }
}
