package org.ackmark.results.judge.verdict;

import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Terms;

/**
 * A {@link Verdict} as it is stored in JSON and shown. It can't be turned back into one.
 *
 * @param partial true if a pass answers only a part of the question; otherwise absent. Since 1.6
 */
public record StoredVerdict(Kind verdict, String sentence, Boolean partial) {
  /** The three answers. */
  public enum Kind {
    PASSED,
    FAILED,
    NOT_JUDGED
  }

  public StoredVerdict {
    Checks.present("verdict", verdict);
    Checks.text("sentence", sentence);
  }

  public static StoredVerdict of(Verdict verdict) {
    Kind kind =
        switch (verdict) {
          case Verdict.Passed _ -> Kind.PASSED;
          case Verdict.Failed _ -> Kind.FAILED;
          case Verdict.NotJudged _ -> Kind.NOT_JUDGED;
        };
    boolean partial = verdict instanceof Verdict.Passed passed && passed.partial;
    return new StoredVerdict(kind, verdict.sentence(), partial ? true : null);
  }

  /** Returns a whole sentence that begins with the answer. */
  public String text() {
    return answer() + ": " + sentence + ".";
  }

  /** Returns a clause that begins with what was judged, as in {@code guarantee passed: …}. */
  public String about(String subject) {
    return partial != null && partial
        ? sentence
        : subject + " " + Terms.cell(answer()) + ": " + sentence;
  }

  private String answer() {
    return switch (verdict) {
      case PASSED -> Terms.PASSED;
      case FAILED -> Terms.FAILED;
      case NOT_JUDGED -> Terms.INCONCLUSIVE;
    };
  }
}
