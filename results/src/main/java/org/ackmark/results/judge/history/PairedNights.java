package org.ackmark.results.judge.history;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.judge.compare.ChangeKind;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.compare.Effect;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.compare.RunLabel;
import org.ackmark.results.judge.compare.Slowdown;
import org.ackmark.results.judge.gate.GateResult;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.stats.Nights;
import org.ackmark.results.stats.Standing;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.jmh.JmhRun;
import org.ackmark.results.store.json.JsonReader;

/**
 * The nights of a job that measures an accepted commit beside each night's. Only ratios are kept,
 * so the runners' speeds play no part. A regression stays open until a night rules it out, or has
 * another base. Immutable.
 *
 * <p>The rule for a series can't judge these. It learns the noise from earlier runs, whereas each
 * night here has its own interval, so the first can fail and one clear night ends a regression.
 *
 * @param nights oldest first
 */
public record PairedNights(List<Night> nights) {
  private static final double SIGNIFICANT = 0.05;

  public PairedNights {
    nights = List.copyOf(nights);
  }

  /** One night's comparison, with its primary effects by benchmark. */
  public record Night(Instant at, Comparison comparison, Map<Point, Effect> effects) {
    Night(Instant at, Comparison comparison) {
      this(
          at,
          comparison,
          comparison.judged().stream()
              .collect(Collectors.toMap(Effect::point, it -> it, (first, _) -> first)));
    }

    List<String> base() {
      return comparison.base().commits();
    }

    RunLabel label() {
      String commit = comparison.candidate().commits().stream().findFirst().orElse(null);
      return new RunLabel(at.toString(), RunLabel.day(at), commit);
    }

    /** Returns whether a benchmark was significantly slower, by however little. */
    boolean isSlower(Point point) {
      Effect effect = effects.get(point);
      return effect != null && effect.worse() && effect.p() != null && effect.p() < SIGNIFICANT;
    }

    /** Returns the verdict on a benchmark, as far as the whole comparison confirms it. */
    ChangeKind verdict(Point point) {
      ChangeKind own = effects.containsKey(point) ? effects.get(point).verdict() : null;
      ChangeKind overall = comparison.verdict();
      boolean confirmed = own == ChangeKind.REGRESSED ? overall == own : overall != null;
      return own != null && confirmed ? own : ChangeKind.INCONCLUSIVE;
    }
  }

  /**
   * Reads the comparisons in a directory, which have their date and time in their names.
   *
   * @throws ResultsException if there is no such directory, or a file can't be read or dated
   */
  public static PairedNights read(Path folder) {
    if (!Files.isDirectory(folder)) {
      throw new ResultsException(folder, "is no directory; create it before the first night");
    }
    List<Night> nights = new ArrayList<>();
    for (Path file : RunDirectory.entries(folder, it -> it.toString().endsWith(".json"))) {
      Instant at =
          JmhRun.dateIn(file)
              .orElseThrow(() ->
                  new ResultsException(file, "has no date in its name, as in 2026-01-31.json"));
      new JsonReader(Comparison.SCHEMA)
          .list(file, Comparison.class)
          .forEach(it -> nights.add(new Night(at, it)));
    }
    nights.sort(Comparator.comparing(Night::at));
    return new PairedNights(nights);
  }

  /** Returns these nights and one more. */
  public PairedNights plus(Instant at, Comparison tonight) {
    return new PairedNights(
        Stream.concat(nights.stream(), Stream.of(new Night(at, tonight))).toList());
  }

  /** Returns the last comparison, with the regressions that it can't rule out. */
  public Comparison judgedLast() {
    Comparison judged = withOpenRegressions();
    return isGain() ? judged.withFirstNotes(List.of("faster, and no benchmark is slower")) : judged;
  }

  /**
   * Returns whether the last night may become the base. That would forgive a loss within the
   * margin, so no benchmark may be significantly slower.
   */
  public boolean isGain() {
    Night last = nights.getLast();
    return withOpenRegressions().outcome() == Outcome.IMPROVED
        && last.effects.keySet().stream().noneMatch(last::isSlower);
  }

  private Comparison withOpenRegressions() {
    Night last = nights.getLast();
    List<Effect> open = new ArrayList<>();
    for (Effect effect : last.comparison.judged()) {
      step(effect.point(), nights.size() - 1)
          .map(it ->
              effect
                  .with()
                  .verdict(ChangeKind.REGRESSED)
                  .moreSamples(null)
                  .newFailure(it.isNew())
                  .note(Phrases.joined("; ", effect.note(), note(effect.point(), it)))
                  .build())
          .ifPresent(open::add);
    }
    return last.comparison.withRegressions(open);
  }

  /** Nights that are too short to fail alone count together, as the runs of a baseline do. */
  private ChangeKind verdict(Point point, int index) {
    Night night = nights.get(index);
    if (night.comparison.candidate().commits().equals(night.base())) {
      return ChangeKind.SAME; // whatever it shows is noise, and no acceptance would end it
    }
    boolean lasting =
        index + 1 >= Nights.LASTING
            && nights.subList(index + 1 - Nights.LASTING, index + 1).stream()
                .allMatch(it ->
                    it.base().equals(night.base())
                        && it.isSlower(point)
                        && it.effects.get(point).exceedsMargin());
    return lasting ? ChangeKind.REGRESSED : night.verdict(point);
  }

  private String note(Point point, Slowdown step) {
    String why =
        verdict(point, nights.size() - 1) == ChangeKind.INCONCLUSIVE
            ? "this run is too noisy to show that it was fixed"
            : nights.getLast().verdict(point) == ChangeKind.INCONCLUSIVE
                ? "it was slower in three runs in a row"
                : null;
    return Phrases.joined("; ", why, Slowdown.sentence(List.of(step)));
  }

  /** Returns the regression of a benchmark that is open in a night. */
  private Optional<Slowdown> step(Point point, int index) {
    Night night = nights.get(index);
    Night firstBad = null;
    RunLabel lastGood = null;
    for (int i = index; i >= 0 && lastGood == null; i--) {
      Night then = nights.get(i);
      if (!then.base().equals(night.base())) {
        break;
      }
      ChangeKind verdict = verdict(point, i);
      if (verdict == ChangeKind.REGRESSED) {
        firstBad = then;
      } else if (verdict != ChangeKind.INCONCLUSIVE) {
        lastGood = then.label();
      }
    }
    if (firstBad == null) {
      return Optional.empty();
    }
    RunLabel base = new RunLabel("base", "the accepted commit", night.base().getFirst());
    Effect effect = night.effects.get(point);
    Double percent = effect == null ? null : effect.effectPercent();
    return Optional.of(
        new Slowdown(
            Objects.requireNonNullElse(lastGood, base),
            firstBad.label(),
            Objects.requireNonNullElse(percent, firstBad.effects.get(point).effectPercent()),
            firstBad.at.equals(night.at)));
  }

  /** Returns each benchmark's ratios to the accepted commit, with the verdict on the last night. */
  public History history(GateResult result) {
    List<Series> series =
        nights.reversed().stream()
            .flatMap(it -> it.comparison.judged().stream())
            .map(Effect::point)
            .distinct()
            .flatMap(it -> series(it).stream())
            .toList();
    LatestRun latest = LatestRun.of(nights.getLast().label(), null, result);
    return new History(series, List.of(), List.of(latest), null);
  }

  private Optional<Series> series(Point point) {
    List<Session> sessions = new ArrayList<>();
    Effect latest = null;
    for (int i = 0; i < nights.size(); i++) {
      Effect effect = nights.get(i).effects.get(point);
      if (effect != null && effect.effectPercent() != null) {
        sessions.add(session(i, effect));
        latest = effect;
      }
    }
    if (latest == null) {
      return Optional.empty();
    }
    Comparison last = nights.getLast().comparison;
    Optional<Effect> tonight = Optional.ofNullable(nights.getLast().effects.get(point));
    Optional<Slowdown> open = tonight.flatMap(_ -> step(point, nights.size() - 1));
    return Optional.of(
        SeriesBuilder.builder()
            .methodVersion(last.methodVersion())
            .profileName(last.profileName())
            .point(point)
            .metric(Series.RATIO)
            .higherIsBetter(latest.higherIsBetter())
            .sessions(sessions)
            .changes(List.of())
            .annotations(List.of())
            .openSince(open.map(it -> it.firstBad().name()).orElse(null))
            .steps(open.stream().toList())
            .notes(List.of())
            .failure(tonight.map(Effect::failure).orElse(null))
            .removed(tonight.isEmpty())
            .build());
  }

  private Session session(int index, Effect effect) {
    Night night = nights.get(index);
    Optional<Slowdown> open = step(effect.point(), index);
    Standing.State state =
        open.isPresent()
            ? Standing.State.FAILED
            : switch (night.verdict(effect.point())) {
              case INCONCLUSIVE -> Standing.State.SUSPECT;
              case IMPROVED -> Standing.State.IMPROVED;
              case SAME, REGRESSED -> Standing.State.PASSED; // no step: a commit against itself
            };
    double limit = Math.pow(1 + effect.marginPercent() / 100, effect.higherIsBetter() ? -1 : 1);
    boolean newBase = index > 0 && !nights.get(index - 1).base().equals(night.base());
    return SessionBuilder.builder()
        .run(night.label().name())
        .startedAt(night.at)
        .commit(night.label().commit())
        .value(1 + effect.effectPercent() / 100)
        .blocks(effect.samples())
        .annotations(List.of())
        .gate(new GateMark(state, 1, limit, open.map(it -> it.firstBad().name()).orElse(null)))
        .accepted(newBase ? Boolean.TRUE : null)
        .note(newBase ? "the reference is now commit " + night.comparison.base().builds() : null)
        .build();
  }
}
