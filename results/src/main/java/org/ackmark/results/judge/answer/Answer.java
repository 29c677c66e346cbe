package org.ackmark.results.judge.answer;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.stats.PairedRatio;

/**
 * The write-ahead logs that are recommended for one durability guarantee, based on a benchmark run.
 * Immutable.
 *
 * @param need the situation in which that guarantee is sufficient, such as "If only the process can
 *     crash"
 * @param picks the logs, highest load first; empty if there is no reliable result
 * @param remark a sentence that states the logs' measured data loss, or why no log is recommended
 * @param verdict whether the evidence supports the picks; null if there was nothing to judge
 * @param price the first pick's rate, relative to another row if possible; null if the answer is
 *     about no row
 * @param ratio that relative rate with its confidence interval; null if the price has none
 * @param condition the need as the start of a sentence
 */
@RecordBuilder
public record Answer(
    String need,
    List<Pick> picks,
    String remark,
    Verdict verdict,
    String price,
    PairedRatio ratio,
    @JsonIgnore String condition)
    implements AnswerBuilder.With {

  /**
   * The recommended log for one load.
   *
   * @param title its name in a sentence
   * @param notToldApart the logs that are not shown to be slower by a difference that matters
   * @param tooNoisy those of them that are not shown to be about as fast either
   */
  public record Pick(
      String variant,
      @JsonIgnore String title,
      String performance,
      List<String> notToldApart,
      List<String> tooNoisy) {
    Pick(String variant, String performance) {
      this(variant, variant, performance, List.of(), List.of());
    }
  }

  public Answer {
    picks = List.copyOf(picks);
  }

  /** Creates an answer that recommends nothing. */
  Answer(String need, String remark) {
    this(need, List.of(), remark, null);
  }

  Answer(String need, List<Pick> picks, String remark, Verdict verdict) {
    this(need, picks, remark, verdict, null, null, need);
  }

  Answer priced(String words, PairedRatio relative) {
    return picks.isEmpty() ? this : withPrice(words).withRatio(relative);
  }

  /** Returns whether both recommend the same row, and as firmly. */
  boolean saysTheSameAs(Answer other) {
    return price != null && other.price != null && advice().equals(other.advice());
  }

  /** Returns one answer for this need and that of another which says the same. */
  Answer or(Answer other) {
    return withCondition(
        condition
            + ", or "
            + Character.toLowerCase(other.condition.charAt(0))
            + other.condition.substring(1));
  }

  /** Returns the need and its choice, without the price. */
  String headline() {
    return condition + ", " + advice();
  }

  private String advice() {
    return verb() + " " + picks.getFirst().title;
  }

  /** Returns the choice with its price, in one sentence. */
  public String line() {
    return price == null ? String.join(" ", lines()) : headline() + ": " + price + ".";
  }

  /** Returns whether evidence for the picks is missing. */
  public boolean notJudged() {
    return verdict instanceof Verdict.NotJudged;
  }

  /** Returns what the reader should do with the picks. */
  public String verb() {
    return verdict instanceof Verdict.Passed ? "use" : "consider";
  }

  /** Returns a sentence on why the picks are uncertain or withheld; empty if they are neither. */
  Optional<String> doubt() {
    return Optional.ofNullable(verdict)
        .filter(it -> !it.passed())
        .map(it -> (notJudged() ? "Not confirmed: " : "") + it.sentence() + ".");
  }

  /** Returns one sentence with a line for each log, followed by the note on losses. */
  List<String> lines() {
    if (picks.isEmpty()) {
      return List.of(condition + ": " + remark);
    }
    List<String> lines = new ArrayList<>(List.of(condition + ", " + verb()));
    for (Pick pick : picks) {
      String end = lines.size() < picks.size() ? ";" : ".";
      lines.add(pick.title + ": " + pick.performance + end);
    }
    if (!remark.isEmpty()) {
      lines.add(remark);
    }
    return List.copyOf(lines);
  }
}
