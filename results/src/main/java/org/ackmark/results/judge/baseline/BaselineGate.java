package org.ackmark.results.judge.baseline;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.judge.compare.ChangeKind;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.compare.Effect;
import org.ackmark.results.judge.compare.Margin;
import org.ackmark.results.judge.compare.Margins;
import org.ackmark.results.judge.gate.GateResult;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.text.Shell;

/**
 * Judges a run by the series that it continues. It only reads, and throws a {@code
 * ResultsException} if the series can't be read. Not thread-safe.
 *
 * @param options for the command that accepts a run, so that the same benchmarks fail there
 * @param jobCommand what a CI job offers instead of that command; null for none
 */
public record BaselineGate(Baselines baselines, String name, String options, String jobCommand) {
  /** The name of a baseline unless the user gives one. */
  public static final String MAIN = "main";

  private static final int MAX_NAMED = 3;

  /** Returns the series that ends with a run, stored or not, and those of the job's other CPUs. */
  public CpuPool continuedBy(StoredRun run, Margins margins) {
    return continued(baselines.of(run, name), run, margins);
  }

  private CpuPool continued(Optional<Baseline> found, StoredRun run, Margins margins) {
    Baseline before = found.map(it -> it.forJudging(run)).orElse(Baseline.empty(name));
    List<Baseline> earlier =
        run.fromJmh() // it names no CPU
            ? List.of()
            : baselines.series(name).stream()
                .map(it -> it.until(it.runsUpTo(run.run().startedAt())))
                .filter(it -> !it.runs().isEmpty())
                .toList();
    return CpuPool.of(before.plus(run), earlier, margins, acceptance());
  }

  /**
   * Returns the verdict on a pool of {@link #continuedBy}, with the notes on the directory. The
   * time only decides whether a note calls the baseline old.
   */
  public GateResult result(CpuPool pool, Instant now) {
    GateResult result = result(pool.own(), now);
    for (Comparison open : pool.openElsewhere()) {
      result = failedElsewhere(result, open, pool.own().series().runs().getLast());
    }
    return result;
  }

  private GateResult failedElsewhere(GateResult result, Comparison open, StoredRun run) {
    if (result.failed()) {
      return result;
    }
    Comparison own =
        result.problem() == null
            ? result.comparisons().getFirst()
            : open.withNotes(List.of(result.problem()));
    Set<Point> failing = failed(own.judged()).collect(Collectors.toSet());
    Comparison both =
        own.withRegressions(
            open.effects().stream().filter(it -> !failing.contains(it.point())).toList());
    GateResult merged = GateResult.of(result.profileName(), result.environment(), List.of(both));
    return own.notes().stream().anyMatch(it -> it.startsWith(Comparison.TO_ACCEPT))
        ? merged
        : merged.withNote(
            Comparison.TO_ACCEPT + " of what failed, on all CPUs: " + acceptance().of(run));
  }

  private static Stream<Point> failed(List<Effect> effects) {
    return effects.stream().filter(it -> it.outcome().fails()).map(Effect::point);
  }

  private GateResult result(JudgedSeries series, Instant now) {
    StoredRun run = series.series().runs().getLast();
    List<String> notes = new ArrayList<>();
    baselines.unknownOrder().ifPresent(notes::add);
    Groups.by(List.copyOf(baselines.leftOut().entrySet()), Map.Entry::getValue, Map.Entry::getKey)
        .forEach((reason, names) ->
            notes.add("left out: " + Phrases.first(MAX_NAMED, ", ", names) + ": " + reason));
    Optional.ofNullable(series.before().caveat(now)).ifPresent(notes::add);
    GateResult result = series.result();
    if (result.problem() == null) {
      if (baselines instanceof RunFolder && result.outcome().fails()) {
        notes.add("before you accept this run, its files must be in " + baselines.root());
      }
      for (String note : notes) {
        result = result.withNote(note);
      }
      return result;
    }
    baselines.whyNewSeries(run, name).ifPresent(notes::addFirst);
    notes.add(result.problem());
    if (jobCommand == null && baselines.of(run, name).isEmpty()) {
      notes.add(missing(run));
    }
    String problem = String.join("; ", notes);
    return new GateResult(
        result.profileName(), result.environment(), List.of(), problem, result.failed(), null);
  }

  /** Returns the benchmarks that fail in this run, or else those that are under suspicion. */
  public List<Point> toAccept(StoredRun run, Margins margins) {
    CpuPool pool =
        continued(baselines.of(run, name).map(it -> it.withoutAcceptanceOf(run)), run, margins);
    JudgedSeries series = pool.own();
    List<Effect> judged = series.before().runs().isEmpty() ? List.of() : series.compared().judged();
    Stream<Point> elsewhere = pool.openElsewhere().stream().flatMap(it -> failed(it.effects()));
    List<Point> failed = Stream.concat(failed(judged), elsewhere).distinct().toList();
    return !failed.isEmpty()
        ? failed
        : judged.stream()
            .filter(it -> it.exceedsMargin() && it.verdict() != ChangeKind.SAME)
            .map(Effect::point)
            .toList();
  }

  /** Returns a warning if a promoted run is worse than the reference, by the default margin. */
  public Optional<String> caveat(StoredRun run) {
    return continuedBy(run, Margins.all(Margin.DEFAULT)).own().slowdown();
  }

  private String missing(StoredRun run) {
    return "there is no baseline '%s' in %s for this machine (%s) and profile (%s %s); add a run with ackmark baseline promote"
        .formatted(
            name,
            baselines.root(),
            run.environment().fingerprint(),
            run.run().profileName(),
            run.profileHash());
  }

  public AcceptCommand acceptance() {
    return jobCommand == null ? this::promotion : AcceptCommand.ofJob(jobCommand);
  }

  private String promotion(StoredRun run) {
    return "ackmark baseline promote %s --to %s%s --accept"
        .formatted(
            Shell.word(run.source()),
            Shell.word(baselines.root()),
            (name.equals(MAIN) ? "" : " --name " + Shell.word(name)) + options);
  }
}
