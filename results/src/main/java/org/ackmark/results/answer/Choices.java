package org.ackmark.results.answer;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ackmark.results.Finding;
import org.ackmark.results.HostUse;
import org.ackmark.results.Observation;
import org.ackmark.results.Quantities;
import org.ackmark.results.Replication;
import org.ackmark.results.RunStatus;
import org.ackmark.results.Status;
import org.ackmark.results.crash.Coverage;
import org.ackmark.results.crash.CoverageText;
import org.ackmark.results.crash.MeasuredLoad;
import org.ackmark.results.stats.PairedRatio;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.summary.HostBottleneck;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.text.Phrases;
import org.ackmark.results.tradeoff.RowLoss;
import org.ackmark.results.tradeoff.Survival;
import org.ackmark.results.tradeoff.Sustained;
import org.ackmark.results.tradeoff.Tradeoff;
import org.ackmark.results.tradeoff.Tradeoffs;
import org.ackmark.results.verdict.CountedSyncs;
import org.ackmark.results.verdict.Gap;

/**
 * Chooses a row of a table for each {@link Need}: the fastest that meets it, or a safer one that is
 * not told apart from the fastest. Immutable.
 *
 * @param sustains whether the run was to try its advised stores for some seconds on end
 * @param loads the tables of one work, the lightest load first
 * @param main the one of them for which the advice is printed
 */
record Choices(
    RunStatus status,
    boolean sustains,
    List<Tradeoffs> loads,
    Tradeoffs main,
    List<Finding> findings) {
  /** Further names are only counted. */
  private static final int MAX_NAMED = 3;

  /** With longer names, a choice would not fit into 80 columns. */
  private static final int MAX_NAMES_LENGTH = 26;

  private static final MathContext DIGITS = new MathContext(3); // the fourth digit is noise

  /** A write is a stall if it takes this long, and so many times the p99. */
  private static final long STALL_NS = 50_000_000;

  private static final int STALL_FACTOR = 10;

  /** A disturbed row that is slower by a larger factor is no rival. */
  private static final int MAX_DISTURBANCE = 5;

  /** Among rows that are not told apart: no further machines, then no further risk. */
  private static final Comparator<Tradeoff> PREFERRED =
      Comparator.comparing(
              (Tradeoff row) -> Replication.of(row.point()).map(Replication::replicas).orElse(0))
          .thenComparing(Tradeoff::loses, Survival.ORDER)
          .thenComparing(Tradeoff::perSecond, Comparator.reverseOrder());

  /** A row, and its rivals that are not told apart from it. */
  private record Choice(Tradeoff taken, List<Tradeoff> alike) {}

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
      notes.add(
          named(this::broken)
              .map("No answer: the guarantee of %s does not hold."::formatted)
              .orElse(
                  "No answer: none of these results is reliable. Run again when the machine is"
                      + " idle."));
      return new Answers(List.of(), notes);
    }
    List<Choice> choices = needs.stream().flatMap(need -> choice(need, main).stream()).toList();
    ties(choices).ifPresent(notes::add);
    choices.stream().flatMap(it -> beyondTest(it.taken).stream()).findFirst().ifPresent(notes::add);
    if (main.rows().stream().allMatch(row -> row.observations().size() == 1)) {
      notes.add("Each log was measured only once, so small differences may be noise.");
    }
    stalls(choices).ifPresent(notes::add);
    named(this::broken)
        .ifPresent(names -> notes.add("Left out: the guarantee of " + names + " does not hold."));
    named(this::isLeftOut)
        .ifPresent(names -> notes.add("Left out: the disturbed or failed rows of " + names + "."));
    named(Choices::onlyCold)
        .ifPresent(names ->
            notes.add(
                "The JIT compiler slowed a measurement of %s; a longer observation.warmUp or observation.rehearsal may change this answer."
                    .formatted(names)));
    if (sustains && !choices.isEmpty()) {
      notes.add("For your own load: ackmark tune --slo 'p99<2ms' --rate 20k/s --lose nothing");
    }
    return new Answers(needs.stream().map(need -> answer(need, choices)).toList(), notes);
  }

  private static MeasuredLoad load(Tradeoff row) {
    return MeasuredLoad.of(row.observations().getFirst());
  }

  private static Optional<Coverage> covered(Tradeoff row) {
    return Optional.ofNullable(row.loses().powerLoss().coverage())
        .or(() -> Optional.ofNullable(row.loses().processCrash().coverage()));
  }

  private static Optional<String> beyondTest(Tradeoff row) {
    return covered(row)
        .flatMap(it -> MeasuredLoad.beyond(it, List.of(load(row))))
        .map(how -> row.name() + " " + how + ".");
  }

  private boolean counts(Tradeoff row) {
    return row.perSecond() != null && (row.summary().trusted() || onlyCold(row)) && !broken(row);
  }

  /** The compiler only slows a log, so leaving that log out could recommend a slower one. */
  private static boolean onlyCold(Tradeoff row) {
    return row.summary().unreliable()
        && row.summary().worst() != Status.FAILED
        && 2 * row.observations().stream().filter(Observation::cold).count() > row.summary().used();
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
    List<Tradeoff> rivals = load.rows().stream().filter(this::counts).filter(need::metBy).toList();
    if (rivals.isEmpty()) {
      return Optional.empty();
    }
    Comparator<Tradeoff> byRate = Comparator.comparingDouble(Tradeoff::perSecond);
    Tradeoff taken =
        rivals.stream()
            .filter(row -> rivals.stream().noneMatch(rival -> beats(rival, row)))
            .min(PREFERRED)
            .orElse(Collections.max(rivals, byRate));
    Stream<Tradeoff> alike = rivals.stream().filter(it -> !it.equals(taken) && !beats(taken, it));
    return Optional.of(new Choice(taken, alike.sorted(byRate.reversed()).toList()));
  }

  /** Rows that share no valid block are compared like a single block, by their medians. */
  private static boolean beats(Tradeoff row, Tradeoff other) {
    return row.ratioTo(other)
        .or(() -> PairedRatio.of(Map.of(0, row.perSecond()), Map.of(0, other.perSecond())))
        .filter(PairedRatio::above)
        .isPresent();
  }

  private Answer answer(Need need, List<Choice> all) {
    Optional<Choice> choice = choice(need, main);
    if (choice.isEmpty()) {
      return judge(need.machine() || main.rows().stream().allMatch(Choices::replicated))
          .none(need.words(), need.power() != null);
    }
    Tradeoff taken = choice.get().taken;
    List<Answer.Pick> picks =
        Stream.of(main, loads.getFirst())
            .distinct()
            .flatMap(load -> choice(need, load).stream())
            .map(this::pick)
            .toList();
    boolean thirdParty = load(taken).thirdParty();
    Optional<Gap> untested =
        Gap.unless(
                need.cells(taken).stream().allMatch(it -> it.check() == RowLoss.Check.CONFIRMED),
                thirdParty
                    ? "no crash test covers " + taken.name() + " as it was measured"
                    : "data loss is untested for these log versions and settings",
                thirdParty
                    ? "run sudo ackmark crash on it"
                    : "add -p powerCuts=2s, or run ackmark crash")
            .or(() ->
                Gap.unless(
                    need.power() == null
                        || taken.loses().powerLoss().maxNs() == null
                        || taken.loses().powerLoss().caveat() == null,
                    "no test shows that " + taken.name() + " always keeps its time limit",
                    "rely on its limit in commits"))
            .or(() -> unmeasured(need, taken));
    return judge(replicated(taken))
        .answer(need.words(), picks, remark(need, taken), need.power() != null, untested)
        .priced(price(taken, all.getFirst().taken));
  }

  /** Returns what keeps the rates from showing that this row is the one to take. */
  private Optional<Gap> unmeasured(Need need, Tradeoff taken) {
    Predicate<Tradeoff> mayBeFaster =
        row -> row.perSecond() == null || MAX_DISTURBANCE * row.perSecond() > taken.perSecond();
    return Gap.first(
        List.of(
            named(row -> need.metBy(row) && isLeftOut(row) && mayBeFaster.test(row))
                .map(names -> new Gap(names + " may be faster, but was left out", "run again")),
            Gap.unless(
                taken.summary().used() > 1,
                "a choice rests on a single window",
                "run more blocks on an idle machine"),
            Gap.unless(
                !sustains || taken.ranOnEnd(),
                "a chosen row has no valid run on end",
                Optional.ofNullable(taken.sustained())
                    .flatMap(it -> Sustained.doubt(it.window()))
                    .orElse(Sustained.FILE + " lacks it, or can't be read"))));
  }

  private boolean isLeftOut(Tradeoff row) {
    return !counts(row) && !broken(row) && row.summary().worst() != Status.SKIPPED;
  }

  private Optional<String> stalls(List<Choice> choices) {
    List<String> found = new ArrayList<>();
    for (Tradeoff row : choices.stream().map(Choice::taken).distinct().toList()) {
      Stream.concat(
              Summary.used(row.observations()).stream(),
              Stream.ofNullable(row.sustained()).map(Sustained::window))
          .map(it -> it.latency().maxNs())
          .filter(Objects::nonNull)
          .max(Long::compare)
          .filter(ns -> row.p99Ns() != null && ns >= Math.max(STALL_NS, STALL_FACTOR * row.p99Ns()))
          .ifPresent(ns -> found.add(Quantities.time(ns) + " on " + row.name()));
    }
    return found.isEmpty()
        ? Optional.empty()
        : Optional.of("Stalls that p99 hides: " + String.join(", ", found) + ".");
  }

  private static boolean replicated(Tradeoff row) {
    return Replication.of(row.point()).isPresent();
  }

  private AnswerJudge judge(boolean replicated) {
    return AnswerJudge.of(
        status, findings.stream().filter(it -> replicated || it.node() == null).toList());
  }

  /** Prices the first choice against the reference row, and the others against the first choice. */
  private String price(Tradeoff taken, Tradeoff first) {
    return Stream.concat(
            Stream.of(first),
            main.rows().stream().filter(Tradeoff::isReference).filter(this::counts))
        .filter(base -> !base.equals(taken))
        .flatMap(base -> relativeRate(taken, base, base.equals(first)).stream())
        .findFirst()
        .orElse(rate(taken));
  }

  private static Optional<String> relativeRate(Tradeoff taken, Tradeoff base, boolean isFirst) {
    boolean tooLong = (base.name() + taken.name()).length() > MAX_NAMES_LENGTH;
    String whose = isFirst && tooLong ? "the first" : base.name() + "'s";
    return taken.ratioTo(base).map(ratio -> ratio.times() + " " + whose + " rate");
  }

  private String rate(Tradeoff row) {
    double rounded = BigDecimal.valueOf(row.perSecond()).round(DIGITS).doubleValue();
    return "%s %ss/s".formatted(Quantities.rate(rounded), main.operation());
  }

  private Answer.Pick pick(Choice choice) {
    Tradeoff row = choice.taken;
    return new Answer.Pick(
        row.name(),
        rate(row)
            + " with "
            + row.point().loadWords()
            + (row.p99Ns() == null ? "" : ", p99 " + Quantities.time(row.p99Ns())),
        choice.alike.stream().map(Tradeoff::name).toList());
  }

  private static String remark(Need need, Tradeoff taken) {
    String with = covered(taken).map(it -> ", with " + CoverageText.of(it, List.of())).orElse("");
    long crashes = need.cells(taken).stream().mapToLong(RowLoss::crashes).min().orElseThrow();
    return Phrases.joined(
        " ",
        crashes == 0
            ? ""
            : "%s kept that promise in %s%s."
                .formatted(taken.name(), Quantities.count(crashes, "crash state"), with),
        need.machine()
            ? "If the leader's machine fails, writes wait until you start another leader."
            : "",
        HostBottleneck.slowestOf(taken.point(), taken.summary().hosts()).orElse(""));
  }

  private static Optional<String> ties(List<Choice> choices) {
    List<String> ties = new ArrayList<>();
    for (List<Choice> own : Groups.by(choices, Choice::taken).values()) {
      Tradeoff taken = own.getFirst().taken;
      List<Tradeoff> alike = own.stream().flatMap(it -> it.alike.stream()).distinct().toList();
      List<String> others = new ArrayList<>();
      for (Tradeoff row : alike) {
        others.add(row.name() + row.ratioTo(taken).map(it -> " (" + it.times() + ")").orElse(""));
      }
      Tradeoff first = choices.getFirst().taken; // its price is relative to this one
      boolean tied = !first.equals(taken) && !beats(first, taken) && !beats(taken, first);
      if (tied && !alike.contains(first)) {
        others.add(first.name() + " (but their guarantees differ)");
      }
      if (!others.isEmpty()) {
        String names = Phrases.first(MAX_NAMED, ", ", others);
        ties.add(taken.name() + " is not told apart from " + names);
      }
    }
    return ties.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", ties) + ".");
  }

  private Optional<String> named(Predicate<Tradeoff> which) {
    List<String> names = main.rows().stream().filter(which).map(Tradeoff::name).toList();
    return names.isEmpty() ? Optional.empty() : Optional.of(Phrases.first(MAX_NAMED, ", ", names));
  }
}
