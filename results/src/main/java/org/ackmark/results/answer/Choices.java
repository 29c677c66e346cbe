package org.ackmark.results.answer;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Point;
import org.ackmark.results.Quantities;
import org.ackmark.results.Run;
import org.ackmark.results.answer.CandidateLog.LoadLevel;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.crash.LossBound;
import org.ackmark.results.crash.LossLabels;
import org.ackmark.results.crash.Losses;
import org.ackmark.results.text.Phrases;
import org.ackmark.results.verdict.CountedSyncs;
import org.ackmark.results.verdict.Gap;

/**
 * Selects the fastest log for each durability guarantee in a benchmark run, and formats the
 * recommendation. Immutable.
 */
final class Choices {
  /** More guarantees would make the answer too long; the table shows them all. */
  private static final int MAX_PROMISES = 4;

  /** Further names are only counted. */
  private static final int MAX_NAMED = 3;

  private static final MathContext DIGITS = new MathContext(3); // the fourth digit is noise

  private final Run run;
  private final List<CandidateLog> contenders;
  private final Losses losses;
  private final AnswerJudge judge;

  Choices(Run run, List<CandidateLog> contenders, Losses losses, AnswerJudge judge) {
    this.run = run;
    this.contenders = contenders;
    this.losses = losses;
    this.judge = judge;
  }

  /** The log chosen for one load, and the logs that are as fast. */
  private record Choice(CandidateLog taken, List<CandidateLog> alike) {}

  Answers answers() {
    List<String> notes = new ArrayList<>();
    if (contenders.stream().noneMatch(this::counts)) {
      List<CandidateLog> broken = contenders.stream().filter(this::breaksGuarantee).toList();
      notes.add(
          broken.isEmpty()
              ? "No answer: none of these results is reliable. Run again when the machine is idle."
              : "No answer: the guarantee of " + named(broken) + " does not hold.");
      return new Answers(List.of(), notes);
    }
    List<Answer> answers = new ArrayList<>();
    boolean once = false;
    for (AnswerPromise promise : promises()) {
      List<Choice> choices = choices(promise);
      once |= choices.stream().anyMatch(choice -> choice.taken.once());
      answers.add(answer(promise, choices));
    }
    if (once) {
      notes.add(
          contenders.stream().allMatch(each -> each.all().size() == 1)
              ? "Each log was measured only once, so small differences may be noise."
              : "A chosen log has only one valid measurement, so small differences may be noise.");
    }
    leftOut().ifPresent(notes::add);

    if (contenders.stream().anyMatch(this::hasSimulatedLoss)) {
      notes.add("Simulated crashes use scaled-down logs; sudo ackmark crash measures real loss.");
    }
    return new Answers(answers, notes);
  }

  /** Returns whether a log keeps its guarantee and its results are valid. */
  private boolean counts(CandidateLog contender) {
    return contender.valid()
        && !breaksGuarantee(contender)
        && contender.guarantee() != Guarantee.NOTHING;
  }

  /** A log that skips syncs under one load is not recommended for another. */
  private boolean breaksGuarantee(CandidateLog contender) {
    return losses.broken(contender.variant()).isPresent()
        || contenders.stream()
            .filter(other -> other.variant().equals(contender.variant()))
            .flatMap(other -> other.all().stream())
            .anyMatch(observation -> CountedSyncs.violation(observation).isPresent());
  }

  private boolean hasSimulatedLoss(CandidateLog contender) {
    return losses
        .of(contender.variant())
        .filter(row -> row.crashClass() == CrashClass.SIMULATED)
        .isPresent();
  }

  private AnswerPromise promise(CandidateLog contender) {
    return AnswerPromise.of(contender.summary().point(), run);
  }

  private List<AnswerPromise> promises() {
    return contenders.stream()
        .filter(contender -> contender.guarantee() != Guarantee.NOTHING)
        .map(this::promise)
        .distinct()
        .sorted(AnswerPromise.ORDER)
        .limit(MAX_PROMISES)
        .toList();
  }

  /** Returns the choices for the highest load and for the lowest. */
  private List<Choice> choices(AnswerPromise promise) {
    List<CandidateLog> rivals =
        contenders.stream()
            .filter(this::counts)
            .filter(contender -> promise.keptBy(promise(contender)))
            .toList();
    List<LoadLevel> loads = rivals.stream().map(CandidateLog::load).distinct().sorted().toList();
    return loads.isEmpty()
        ? List.of()
        : Stream.of(loads.getLast(), loads.getFirst())
            .distinct()
            .map(load -> choice(rivals.stream().filter(r -> r.load().equals(load)).toList()))
            .toList();
  }

  /** Chooses the fastest log; among equally fast ones, that with the strongest guarantee. */
  @SuppressWarnings("ReferenceEquality") // identity is intended
  private Choice choice(List<CandidateLog> rivals) {
    CandidateLog fastest =
        rivals.stream().max(Comparator.comparingDouble(CandidateLog::perSecond)).orElseThrow();
    List<CandidateLog> first = rivals.stream().filter(rival -> !fastest.leads(rival)).toList();
    CandidateLog taken =
        first.stream()
            .min(
                Comparator.comparing(this::promise, AnswerPromise.ORDER)
                    .thenComparing(CandidateLog::perSecond, Comparator.reverseOrder()))
            .orElseThrow();
    return new Choice(taken, first.stream().filter(rival -> rival != taken).toList());
  }

  private Answer answer(AnswerPromise promise, List<Choice> choices) {
    String need = promise.need();
    if (choices.isEmpty()) {
      return new Answer(need, "no log with this guarantee has reliable results.");
    }
    List<Answer.Pick> picks =
        choices.stream()
            .map(choice -> new Answer.Pick(choice.taken.variant(), performance(choice)))
            .toList();
    List<String> variants = picks.stream().map(Answer.Pick::variant).distinct().toList();
    String lost =
        variants.stream().map(variant -> lost(promise, variant)).collect(Collectors.joining("; "));
    Optional<Gap> untested =
        Gap.unless(
            variants.stream().allMatch(it -> CrashEvidence.exists(losses, it, promise.crash())),
            losses.results().isEmpty()
                ? "data loss is untested for these log versions and settings"
                : "a log has had too few crash tests",
            "run ackmark crash");
    return judge.answer(
        need,
        picks,
        losses.results().isEmpty() ? "" : lost + ".",
        promise.crash() == CrashClass.POWER,
        untested);
  }

  private String performance(Choice choice) {
    Long p99Ns = choice.taken.summary().latency().p99Ns();
    return "%s commits/s with %s%s%s"
        .formatted(
            Quantities.rate(
                BigDecimal.valueOf(choice.taken.perSecond()).round(DIGITS).doubleValue()),
            choice.taken.load().among(contenders),
            p99Ns == null ? "" : ", p99 " + Quantities.time(p99Ns),
            choice.alike.isEmpty() ? "" : " (" + alike(choice.alike) + ")");
  }

  private static String alike(List<CandidateLog> others) {
    return named(others) + (others.size() == 1 ? " is as fast" : " are as fast");
  }

  private static String named(List<CandidateLog> contenders) {
    List<String> names = contenders.stream().map(CandidateLog::variant).distinct().toList();
    return Phrases.first(names.size() <= MAX_NAMED ? MAX_NAMED : MAX_NAMED - 1, ", ", names);
  }

  /** Describes a log's measured loss in the kind of crash that the guarantee covers. */
  private String lost(AnswerPromise promise, String variant) {
    CrashClass crash = promise.crash();
    return (crash == CrashClass.POWER ? losses.of(variant) : rowWithVerdict(variant, crash))
        .map(row -> "%s lost %s".formatted(variant, LossLabels.found(row)))
        .or(() ->
            rowWithVerdict(variant, CrashClass.SIMULATED).flatMap(row -> simulated(row, crash)))
        .orElse("data loss of " + variant + " was not measured");
  }

  /**
   * Returns what a simulation shows about a crash that the log guarantees to survive. The
   * simulation includes such crashes, and a loss in one breaks the guarantee; its amounts are of
   * power cuts.
   */
  private static Optional<String> simulated(CrashRow row, CrashClass crash) {
    String variant = row.log().variant();
    if (row.outcome().lostNothing()) {
      return Optional.of(variant + " lost " + LossLabels.found(row));
    }
    String died = crash == CrashClass.KERNEL ? "kernel" : "process";
    return row.outcome().isConclusive()
        ? Optional.of("%s lost nothing in simulated %s crashes".formatted(variant, died))
        : Optional.empty();
  }

  private Optional<CrashRow> rowWithVerdict(String variant, CrashClass crash) {
    return losses.results().stream()
        .flatMap(result -> result.rows().stream())
        .filter(row -> row.log().variant().equals(variant))
        .filter(row -> row.crashClass() == crash && row.hasVerdict())
        .findFirst();
  }

  private Optional<String> leftOut() {
    List<CandidateLog> unreliable = contenders.stream().filter(c -> !c.valid()).toList();
    return unreliable.isEmpty()
        ? Optional.empty()
        : Optional.of("Left out: the disturbed or failed rows of " + named(unreliable) + ".");
  }

  /**
   * A log's guarantee for an acknowledged write. Immutable.
   *
   * @param window the limit on losses in a power failure
   */
  private record AnswerPromise(Guarantee survives, LossBound window) {
    static final Comparator<AnswerPromise> ORDER =
        Comparator.comparing((AnswerPromise promise) -> promise.survives != Guarantee.POWER_LOSS)
            .thenComparingLong(promise -> promise.window.ns())
            .thenComparingLong(promise -> promise.window.bytes())
            .thenComparing(AnswerPromise::survives, Comparator.reverseOrder());

    /**
     * Returns the guarantee of a point. A variant that syncs at intervals has its window in the
     * profile.
     */
    static AnswerPromise of(Point point, Run run) {
      if (point.guarantee() == Guarantee.POWER_LOSS) {
        return new AnswerPromise(Guarantee.POWER_LOSS, LossBound.NOTHING);
      }
      for (JsonNode variant : run.profile().path("variants")) {
        if (variant.path("label").asText().equals(point.variant())) {
          JsonNode async = variant.path("async");
          return new AnswerPromise(
              point.guarantee(),
              LossBound.of(
                  async.path("maxLagNs").asLong(LossBound.UNLIMITED),
                  async.path("maxLagBytes").asLong(LossBound.UNLIMITED)));
        }
      }
      return new AnswerPromise(point.guarantee(), LossBound.ANYTHING);
    }

    /** Returns whether the other guarantee is at least as strict as this one. */
    boolean keptBy(AnswerPromise other) {
      return other.survives.compareTo(survives) >= 0 && other.window.within(window);
    }

    /** Returns the worst kind of crash in which it limits the loss. */
    CrashClass crash() {
      if (survives == Guarantee.POWER_LOSS || statesWindow()) {
        return CrashClass.POWER;
      }
      return survives == Guarantee.OS_CRASH ? CrashClass.KERNEL : CrashClass.KILL;
    }

    boolean statesWindow() {
      return survives != Guarantee.POWER_LOSS && window.nsOrNull() != null;
    }

    /** Returns when this guarantee is enough, as the start of a sentence. */
    String need() {
      if (statesWindow()) {
        return "If " + window.inWords() + " may be lost";
      }
      return switch (survives) {
        case NOTHING -> "If everything may be lost";
        case PROCESS_CRASH -> "If only the process can crash";
        case OS_CRASH -> "If the power never fails";
        case POWER_LOSS -> "To lose nothing";
      };
    }
  }
}
