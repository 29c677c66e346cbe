package org.ackmark.results.judge.answer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ackmark.results.judge.crash.MeasuredLoad;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.judge.tradeoff.DropCheck;
import org.ackmark.results.judge.tradeoff.RowLoss;
import org.ackmark.results.judge.tradeoff.Survival;
import org.ackmark.results.judge.tradeoff.Sustained;
import org.ackmark.results.judge.tradeoff.Tail;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.judge.verdict.CountedSyncs;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunRequest;
import org.ackmark.results.model.Status;
import org.ackmark.results.model.Terms;
import org.ackmark.results.stats.PairedRatio;

/**
 * Gives an answer for each {@link Need}: its {@link Choice}, the price, and the evidence that is
 * missing. Immutable.
 *
 * @param sustains whether the run was to give its recommended stores a sustained run
 * @param loads the tables of one work, the lightest load first
 * @param main the one of them for which the advice is printed
 */
record Choices(
    Run run, boolean sustains, List<Tradeoffs> loads, Tradeoffs main, List<Finding> findings) {
  /** Further names are only counted. */
  static final int MAX_NAMED = 3;

  /** A write is a stall if it takes this long, and so many times the p99. */
  private static final long STALL_NS = 50_000_000;

  private static final int STALL_FACTOR = 10;

  /** A disturbed row that is slower by a larger factor is no rival. */
  private static final int MAX_DISTURBANCE = 5;

  Answers answers() {
    List<Need> needs = Need.of(main.rows());
    if (needs.isEmpty()) {
      return Answers.NONE;
    }
    List<String> notes = new ArrayList<>();
    HostUse.lostIn(main.rows().stream().flatMap(row -> row.observations().stream()).toList())
        .ifPresent(which ->
            notes.add("A host was lost: %s. Measurements without it are marked.".formatted(which)));
    if (main.rows().stream().noneMatch(this::counts)) {
      return withoutRows(notes);
    }
    List<Choice> choices = needs.stream().flatMap(need -> choice(need, main).stream()).toList();
    notes.addAll(Choice.ties(choices));
    if (RunRequest.of(run).sets(RunRequest.VARIANTS)) {
      choices.stream()
          .map(Choice::taken)
          .distinct()
          .flatMap(it -> runnerUp(it).stream())
          .forEach(notes::add);
    }
    choices.stream()
        .flatMap(it -> ChoiceWords.beyondTest(it.taken()).stream())
        .findFirst()
        .ifPresent(notes::add);
    if (main.rows().stream().allMatch(row -> row.observations().size() == 1)) {
      notes.add("Each log was measured only once, so small differences may be noise.");
    }
    stalls(choices).ifPresent(notes::add);
    named(this::broken)
        .ifPresent(names -> notes.add("Left out: the guarantee of " + names + " does not hold."));
    named(row -> isLeftOut(row) && !row.unchecked())
        .ifPresent(names -> notes.add("Left out: the disturbed or failed rows of " + names + "."));
    named(Choices::onlyCold)
        .ifPresent(names ->
            notes.add(
                "The JIT compiler slowed a measurement of %s; %s may change this answer."
                    .formatted(names, longerWarmUp())));
    String next =
        sustains && !choices.isEmpty()
            ? TuneHint.command(
                    run,
                    choices.getFirst().taken(),
                    main.rows().stream().filter(this::counts).toList())
                .orElse(null)
            : null;
    return new Answers(
        needs.stream().map(need -> answer(need, choices).withCondition(need.condition())).toList(),
        notes,
        next);
  }

  /** Whoever names two logs with the same guarantee asks how they compare. */
  private Optional<String> runnerUp(Tradeoff taken) {
    return main.rows().stream()
        .filter(row ->
            counts(row)
                && row.point().params().equals(taken.point().params())
                && Survival.ORDER.compare(row.loses(), taken.loses()) == 0)
        .filter(row ->
            !run.variantOf(row.point().variant()).equals(run.variantOf(taken.point().variant())))
        .max(Comparator.comparing(Tradeoff::perSecond))
        .filter(row -> !row.isReference()) // the recommendation has that ratio
        .flatMap(row ->
            taken
                .ratioTo(row)
                .filter(PairedRatio::above)
                .map(ratio ->
                    "With the same guarantee, %s has %s."
                        .formatted(taken.title(), words().price(taken, ratio, row))));
  }

  /** Whoever allows a busy machine has asked for figures despite it, and gets no verdict. */
  private Answers withoutRows(List<String> notes) {
    Optional<String> broken =
        named(this::broken).map(logs -> "the guarantee of " + logs + " does not hold");
    if (broken.isPresent()) {
      notes.add(Terms.FAILED + ": " + broken.get() + ".");
      return new Answers(List.of(), notes, null, new Verdict.Failed(broken.get()));
    }
    boolean expected = run.command().contains("--allow-busy");
    Gap gap = new Gap("none of these results is reliable", "Run again when the machine is idle");
    String word = expected ? "No recommendation" : Terms.INCONCLUSIVE;
    notes.add("%s: %s. %s.".formatted(word, gap.reason(), gap.remedy()));
    return new Answers(List.of(), notes, null, expected ? null : new Verdict.NotJudged(gap));
  }

  private boolean counts(Tradeoff row) {
    return row.perSecond() != null
        && (row.summary().trusted() || onlyCold(row))
        && !broken(row)
        && !row.unchecked();
  }

  /** The compiler only slows a log, so leaving that log out could recommend a slower one. */
  private static boolean onlyCold(Tradeoff row) {
    return row.summary().unreliable()
        && row.summary().worst() != Status.FAILED
        && 2 * row.observations().stream().filter(Observation::cold).count() > row.summary().used();
  }

  /** More time does not help a warm-up that has reached its byte limit: it is only slowed down. */
  private String longerWarmUp() {
    boolean cutShort =
        main.rows().stream()
            .filter(Choices::onlyCold)
            .flatMap(row -> row.observations().stream())
            .filter(Observation::cold)
            .allMatch(it -> it.metrics().getOrDefault(Metric.WARM_UP_CUT_SHORT.label(), 0.0) == 1);
    return cutShort
        ? "a higher observation.warmUpBytes"
        : "a longer observation.warmUp or observation.rehearsal";
  }

  /** A log that skips syncs under one load is not recommended for another. */
  private boolean broken(Tradeoff row) {
    return row.loses().broken()
        || loads.stream()
            .flatMap(load -> load.rows().stream())
            .filter(it -> it.name().equals(row.name()))
            .flatMap(it -> it.observations().stream())
            .anyMatch(it -> CountedSyncs.violation(it).isPresent());
  }

  private Optional<Choice> choice(Need need, Tradeoffs load) {
    return Choice.among(load.rows().stream().filter(this::counts).filter(need::metBy).toList());
  }

  private Answer answer(Need need, List<Choice> all) {
    Optional<Choice> choice = choice(need, main);
    if (choice.isEmpty()) {
      return judge(need.machine() || main.rows().stream().noneMatch(Tradeoff::isAlone))
          .none(need.words(), need.power() != null);
    }
    Tradeoff taken = choice.get().taken();
    List<Answer.Pick> picks =
        Stream.of(main, loads.getFirst())
            .distinct()
            .flatMap(load -> choice(need, load).stream())
            .map(words()::pick)
            .toList();
    boolean thirdParty = MeasuredLoad.of(taken.observations().getFirst()).thirdParty();
    Optional<Gap> untested =
        Gap.unless(
                need.cells(taken).stream().allMatch(it -> it.check() == RowLoss.Check.CONFIRMED),
                thirdParty
                    ? "no crash test covers " + taken.title() + " as it was measured"
                    : "data loss is untested for these log versions and settings",
                thirdParty
                    ? "run sudo ackmark crash on it"
                    : "add -p powerCuts=2s, or run ackmark crash")
            .or(() ->
                Gap.unless(
                    need.power() == null
                        || taken.loses().powerLoss().maxNs() == null
                        || taken.loses().powerLoss().caveat() == null,
                    "no test shows that " + taken.title() + " always keeps its time limit",
                    "rely on its limit in commits"))
            .or(() -> unmeasured(need, choice.get()));
    Answer answer =
        judge(!taken.isAlone())
            .answer(
                need.words(),
                picks,
                ChoiceWords.remark(need, taken),
                need.power() != null,
                untested);
    return priced(answer, taken, all.stream().map(Choice::taken).toList());
  }

  /** Returns what keeps the rates from showing that this row is the one to take. */
  private Optional<Gap> unmeasured(Need need, Choice choice) {
    Tradeoff taken = choice.taken();
    Predicate<Tradeoff> mayBeFaster =
        row -> row.perSecond() == null || MAX_DISTURBANCE * row.perSecond() > taken.perSecond();
    return Gap.first(
        List.of(
            named(row -> need.metBy(row) && isLeftOut(row) && mayBeFaster.test(row))
                .map(names -> new Gap(names + " may be faster, but was left out", "run again")),
            Gap.unless(
                taken.summary().used() > 1,
                "a recommendation rests on a single measurement",
                "run more blocks (more --time, or -p blocks=N) on an idle machine"),
            Gap.unless(
                !sustains || taken.hasSustainedRun(),
                "a recommended row has no valid sustained run",
                Optional.ofNullable(taken.sustained())
                    .flatMap(it -> Sustained.doubt(it.window()))
                    .orElse(
                        Boolean.TRUE.equals(run.outOfTime())
                            ? "increase --time"
                            : Sustained.FILE + " lacks it")),
            Optional.ofNullable(taken.dropCheck()).flatMap(check -> unexplained(taken, check)),
            Gap.unless(
                choice.isFirm(),
                "the noise leaves a recommendation open",
                "run more blocks (more --time, or -p blocks=N) on an idle machine")));
  }

  private static Optional<Gap> unexplained(Tradeoff row, DropCheck check) {
    return switch (check.outcome()) {
      case LASTS, DROPPED -> Optional.empty();
      case MACHINE_SLOWED ->
          Gap.unless(
              !check.isSevere(), "the rates may not last", "run again, with a longer --time");
      case UNCONFIRMED ->
          Optional.of(
              new Gap(
                  "%s had only %s of its throughput in a sustained run, which could not be repeated"
                      .formatted(row.title(), Quantities.percent(100 * check.share())),
                  "run again, with a longer --time"));
    };
  }

  private boolean isLeftOut(Tradeoff row) {
    return !counts(row) && !broken(row) && row.summary().worst() != Status.SKIPPED;
  }

  private Optional<String> stalls(List<Choice> choices) {
    Tail tail = Tail.of(main.rows());
    List<String> found = new ArrayList<>();
    for (Tradeoff row : choices.stream().map(Choice::taken).distinct().toList()) {
      Stream.concat(
              Summary.used(row.observations()).stream(),
              Stream.ofNullable(row.sustained()).map(Sustained::window))
          .map(it -> it.latency().maxNs())
          .filter(Objects::nonNull)
          .max(Long::compare)
          .filter(
              ns -> tail.ns(row) != null && ns >= Math.max(STALL_NS, STALL_FACTOR * tail.ns(row)))
          .ifPresent(ns -> found.add(Quantities.time(ns) + " for " + row.title()));
    }
    return found.isEmpty()
        ? Optional.empty()
        : Optional.of("Maximum latency, far above p99: " + String.join(", ", found) + ".");
  }

  private AnswerJudge judge(boolean replicated) {
    return AnswerJudge.of(
        run.status(), findings.stream().filter(it -> replicated || it.node() == null).toList());
  }

  /**
   * Prices the first choice against the reference row, and each other against the choice for the
   * last stricter need with the same quorum, or else against the first.
   */
  private Answer priced(Answer answer, Tradeoff taken, List<Tradeoff> all) {
    Tradeoff safer =
        all.subList(0, all.indexOf(taken)).reversed().stream()
            .filter(it -> it.quorum().equals(taken.quorum()))
            .findFirst()
            .orElse(all.getFirst());
    return Stream.concat(
            Stream.of(safer),
            main.rows().stream().filter(Tradeoff::isReference).filter(this::counts))
        .filter(base -> !base.equals(taken))
        .flatMap(base ->
            taken
                .ratioTo(base)
                .map(ratio -> answer.priced(words().price(taken, ratio, base), ratio))
                .stream())
        .findFirst()
        .orElseGet(() -> answer.priced(words().rate(taken), null));
  }

  private ChoiceWords words() {
    return new ChoiceWords(main);
  }

  private Optional<String> named(Predicate<Tradeoff> which) {
    List<String> names = main.rows().stream().filter(which).map(Tradeoff::title).toList();
    return names.isEmpty() ? Optional.empty() : Optional.of(Phrases.first(MAX_NAMED, ", ", names));
  }
}
