package org.ackmark.results.judge.verdict;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.ackmark.results.model.Checks;

/**
 * The answer to a question such as "does this program keep its data?". One counterexample is enough
 * to fail, but a pass can only be made by {@link #passIf}, from all its evidence. Immutable.
 */
public sealed interface Verdict {
  /** Returns what was tried, what failed, or what is missing, without a full stop. */
  @JsonProperty
  String sentence();

  /** Returns which of the three answers it is. */
  @JsonProperty("verdict")
  default StoredVerdict.Kind kind() {
    return StoredVerdict.of(this).verdict();
  }

  default boolean passed() {
    return this instanceof Passed;
  }

  /**
   * Returns a pass if none of the evidence is missing, and otherwise the first gap.
   *
   * @param needed the evidence, the most basic first
   * @param gap returns why a piece of evidence is missing; empty if it is present
   * @param tried what was tried, in one sentence without a full stop
   */
  static <E extends Enum<E> & Evidence> Verdict passIf(
      Class<E> needed, Function<E, Optional<Gap>> gap, String tried) {
    Set<E> all = EnumSet.allOf(needed);
    if (all.isEmpty()) {
      throw new IllegalArgumentException("needed=" + needed.getName() + " lists no evidence");
    }
    for (E evidence : all) {
      Optional<Gap> missing = gap.apply(evidence);
      if (missing.isPresent()) {
        return new NotJudged(missing.get());
      }
    }
    return new Passed(tried, false);
  }

  /** Nothing failed, and all evidence is present. It is no record, to hide its constructor. */
  final class Passed implements Verdict {
    private final String tried;
    final boolean partial;

    private Passed(String tried, boolean partial) {
      Checks.text("tried", tried);
      this.tried = tried;
      this.partial = partial;
    }

    /** Returns a pass that answers only a part of the question, and says so in these words. */
    public Verdict only(String words) {
      return new Passed(words + ": " + tried, true);
    }

    @Override
    public String sentence() {
      return tried;
    }

    @Override
    public String toString() {
      return "Passed[" + tried + "]";
    }
  }

  /** A counterexample was found. */
  record Failed(String sentence) implements Verdict {
    public Failed {
      Checks.text("sentence", sentence);
    }
  }

  /** No counterexample was found, but one could have been missed. */
  record NotJudged(Gap gap) implements Verdict {
    @Override
    public String sentence() {
      return gap.text();
    }
  }
}
