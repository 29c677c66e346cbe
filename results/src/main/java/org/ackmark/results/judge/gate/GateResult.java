package org.ackmark.results.judge.gate;

import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.judge.compare.ChangeKind;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.compare.Design;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.verdict.StoredVerdict;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.environment.Environment;

/**
 * The result of a CI regression check ({@code ackmark gate}), from which the CI reports are
 * rendered. Immutable.
 *
 * @param environment the machine of the evaluated run; absent if it could not be read
 * @param comparisons one comparison per candidate build; empty if no comparison was possible
 * @param problem why no comparison was possible; absent otherwise
 * @param failed whether the run is unreadable or contains a failed benchmark; if so, {@code
 *     problem} is reported as a failure rather than as inconclusive
 * @param guarantee whether the candidate keeps its data; absent if that was not checked
 */
public record GateResult(
    String profileName,
    Environment environment,
    List<Comparison> comparisons,
    String problem,
    boolean failed,
    Verdict guarantee) {
  public GateResult {
    comparisons = List.copyOf(comparisons);
    if (comparisons.isEmpty() == (problem == null)) {
      throw new IllegalArgumentException(
          "comparisons=" + comparisons.size() + " with problem=" + problem);
    }
  }

  public static GateResult of(
      String profileName, Environment environment, List<Comparison> comparisons) {
    return new GateResult(profileName, environment, comparisons, null, false, null);
  }

  /** Returns the result of a gate that could not evaluate. It never passes. */
  public static GateResult unable(String profileName, Environment environment, String problem) {
    return new GateResult(profileName, environment, List.of(), problem, false, null);
  }

  /** Returns the result for a run that could not be read, or in which a benchmark failed. */
  public static GateResult failed(String profileName, Environment environment, String problem) {
    return new GateResult(profileName, environment, List.of(), problem, true, null);
  }

  /** Returns a copy with the verdict on the candidate's guarantee. */
  public GateResult with(Verdict kept) {
    List<Comparison> judged = comparisons.stream().map(each -> each.with(kept)).toList();
    String why =
        switch (kept) {
          case Verdict.Passed _ -> problem;
          case Verdict.Failed _ -> kept.sentence();
          case Verdict.NotJudged _ -> StoredVerdict.of(kept).about("guarantee") + "; " + problem;
        };
    return new GateResult(
        profileName, environment, judged, problem == null ? null : why, failed, kept);
  }

  public GateResult withNote(String note) {
    List<Comparison> noted =
        comparisons.stream().map(it -> it.withFirstNotes(List.of(note))).toList();
    return new GateResult(profileName, environment, noted, problem, failed, guarantee);
  }

  public Outcome outcome() {
    if (guarantee instanceof Verdict.Failed) {
      return Outcome.BROKEN;
    }
    if (problem != null) {
      return failed ? Outcome.FAILED : Outcome.INCONCLUSIVE;
    }
    return Outcome.worst(comparisons);
  }

  /**
   * Returns the number of points with each outcome, and any reasons for a missing verdict. An
   * untested guarantee comes early, because a summary cuts long sentences.
   */
  public String sentence() {
    if (problem != null) {
      return problem;
    }
    if (guarantee instanceof Verdict.Failed(String why)) {
      return why;
    }
    List<EvaluatedEffect> judged = worstFirst();
    StringJoiner text = new StringJoiner(", ");
    Groups.by(judged, EvaluatedEffect::outcome)
        .forEach((outcome, alike) -> text.add(alike.size() + " " + word(outcome) + detail(alike)));
    String sentence =
        judged.isEmpty()
            ? "no benchmark was evaluated"
            : Quantities.count(judged.size(), "point") + ": " + text;
    Stream<String> reasons = comparisons.stream().flatMap(GateResult::whyNotJudged).distinct();
    Stream<String> untested =
        Stream.ofNullable(guarantee)
            .filter(it -> !it.passed())
            .map(it -> StoredVerdict.of(it).about("guarantee"));
    return Stream.of(Stream.of(sentence), untested, reasons)
        .flatMap(part -> part)
        .collect(Collectors.joining("; "));
  }

  /** Returns the sentence, and the evidence for a guarantee that has passed. */
  public String sentenceWithEvidence() {
    return guarantee != null && guarantee.passed()
        ? sentence() + "; " + StoredVerdict.of(guarantee).about("guarantee")
        : sentence();
  }

  /** Returns the changes to show. The speed of a log that loses data is not among them. */
  public List<EvaluatedEffect> worstFirst() {
    return outcome() == Outcome.BROKEN ? List.of() : EvaluatedEffect.worstFirst(comparisons);
  }

  private static Stream<String> whyNotJudged(Comparison comparison) {
    // Against a baseline, each inconclusive benchmark has its own reason.
    boolean explained =
        comparison.design() == Design.SESSIONS
            && comparison.judged().stream()
                .anyMatch(it -> it.verdict() == ChangeKind.INCONCLUSIVE && it.note() != null);
    return comparison.verdict() == ChangeKind.INCONCLUSIVE && !explained
        ? comparison.notes().stream()
        : Stream.ofNullable(comparison.noVerdict());
  }

  private static String detail(List<EvaluatedEffect> alike) {
    long count = alike.stream().filter(it -> it.effect().failsAnew()).count();
    boolean known = alike.stream().anyMatch(it -> it.effect().newFailure() != null);
    return known ? " (" + (count == 0 ? "none" : count) + " new)" : "";
  }

  private static String word(Outcome outcome) {
    return switch (outcome) {
      case FAILED -> "failed or missing";
      case SAME -> "the same";
      case BROKEN, REGRESSED, INCONCLUSIVE, IMPROVED -> outcome.name().toLowerCase(Locale.ROOT);
    };
  }
}
