package org.ackmark.results.show.report.view;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.PooledTails;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.judge.tune.TuneResult;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.json.JsonReader;

/**
 * Reads a benchmark run's result files for the HTML report. Requires {@code run.json} and a
 * measurement, or the answer of a tuning. Other missing or corrupt files are skipped and listed in
 * the report. Not thread-safe or reusable.
 */
public final class RunReader {
  private final RunDirectory directory;
  private final List<String> gaps = new ArrayList<>();
  private final List<ResultsException> errors = new ArrayList<>();

  private RunReader(RunDirectory directory) {
    this.directory = directory;
  }

  /**
   * Reads the run in a directory.
   *
   * @throws ResultsException if it is not a run, has an unreadable schema version, or has no
   *     observation and no answer of {@code tune}
   */
  public static RunView read(Path path) {
    if (Files.isDirectory(path) && !Files.exists(path.resolve("run.json"))) {
      throw new ResultsException(path, "not a run directory: run.json is missing");
    }
    RunReader reader = new RunReader(RunDirectory.open(path));
    return reader.read(reader.directory.run(), reader.measured());
  }

  /**
   * Reads a run for the command that has just stored it, also if it has no observation.
   *
   * @param run stands in for {@code run.json}, whose command line lacks the private values
   */
  public static RunView readEnded(Path path, Run run) {
    RunReader reader = new RunReader(RunDirectory.open(path));
    return reader.read(run, reader.perhapsNone());
  }

  private RunView read(Run run, JsonReader.Lines<Observation> observations) {
    Optional<Environment> environment = optional(directory::environment);
    var findings = optional(directory::findings).orElse(List.of());
    var probe = optional(directory::probe).orElse(List.of());
    List<PointResult> points = points(observations.all());
    if (observations.torn()) {
      gaps.add("The last line of observations.jsonl is truncated and was skipped.");
    }
    List<Comparison> comparisons = comparisons();
    Losses losses =
        new Losses(optional(() -> CrashResult.read(directory)).orElse(List.of())).on(findings);
    ReplicaLosses replicaLosses =
        optional(() -> ReplicaLosses.read(directory)).orElse(ReplicaLosses.NONE);
    LossEvidence evidence = new LossEvidence(losses, replicaLosses, findings);
    return new RunView(
        directory.path(),
        run,
        environment,
        findings,
        probe,
        observations.all(),
        points,
        files(),
        comparisons,
        losses,
        replicaLosses,
        optional(() -> TuneResult.read(directory).orElse(null)),
        gaps,
        errors.stream().filter(error -> !error.isOfMissingFile()).toList(),
        Tradeoffs.of(observations.all(), evidence, new PooledTails(directory.path())));
  }

  /** Returns the observations. A crash test run stores any costs with its crash results. */
  private JsonReader.Lines<Observation> measured() {
    if (directory.exists(TuneResult.FILE)) { // the disk's sync time alone can give the answer
      return perhapsNone();
    }
    if (!StoredRun.ofCrashesOnly(directory.path())) {
      return directory.observations();
    }
    List<Observation> costs =
        CrashResult.read(directory).stream().flatMap(result -> result.costs().stream()).toList();
    if (costs.isEmpty()) {
      throw new ResultsException(
          directory.path(),
          "contains crash test results but no performance measurements. Use 'ackmark run', whose"
              + " report includes earlier crash test results, or add --cost when you crash-test a"
              + " driver");
    }
    return new JsonReader.Lines<>(costs, false);
  }

  private JsonReader.Lines<Observation> perhapsNone() {
    return directory.exists(RunDirectory.OBSERVATIONS)
            && !directory.completeObservations().isEmpty()
        ? directory.observations()
        : new JsonReader.Lines<>(List.of(), false);
  }

  /**
   * Reads the comparisons. Only runs of several builds have them, so their absence is not a gap.
   */
  private List<Comparison> comparisons() {
    Path file = directory.file("compare.json");
    if (!Files.exists(file)) {
      return List.of();
    }
    JsonReader reader = new JsonReader(Comparison.SCHEMA);
    return optional(() -> reader.list(file, Comparison.class)).orElse(List.of());
  }

  /** Reads an optional file, and records a gap if that fails. */
  private <T> Optional<T> optional(Supplier<T> reading) {
    try {
      return Optional.ofNullable(reading.get());
    } catch (ResultsException e) {
      errors.add(e);
      String place = e.line().isPresent() ? ", line " + e.line().getAsInt() : "";
      gaps.add(e.file().getFileName() + place + ": " + e.problem() + ".");
      return Optional.empty();
    }
  }

  private List<PointResult> points(List<Observation> observations) {
    HistogramReader histograms = new HistogramReader(directory, errors::add);
    List<PointResult> points =
        Observation.byRow(observations).stream()
            .map(all -> histograms.measured(Summary.of(all).getFirst(), all))
            .toList();
    gaps.addAll(histograms.gaps());
    return points;
  }

  private List<String> files() {
    return directory.entries(Files::isRegularFile).stream()
        .filter(path -> !path.getFileName().toString().startsWith("."))
        .map(path -> directory.path().relativize(path).toString())
        .toList();
  }
}
