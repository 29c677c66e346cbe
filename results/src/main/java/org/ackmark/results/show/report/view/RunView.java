package org.ackmark.results.show.report.view;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.judge.sweep.Sweep;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.judge.tune.TuneResult;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.Status;
import org.ackmark.results.model.environment.Environment;

/**
 * All data from one benchmark run that the HTML report needs. Immutable.
 *
 * @param environment the machine; empty if that file is missing
 * @param findings the findings of {@code ackmark doctor}; empty if that file is missing
 * @param probe the raw disk measurements before, between and after the measurement rounds
 * @param points the measurements, aggregated by benchmark configuration and build
 * @param files names of the files of the run, sorted
 * @param comparisons the comparisons of its builds, if it measured several
 * @param losses the known losses of its logs
 * @param replicaLosses what its replicated logs lost
 * @param tuned the tuning result; empty if it is not a tuning run
 * @param gaps one sentence for each missing or damaged file
 * @param damage the errors of the files that exist, but can't be read
 * @param tradeoffs the tables of the run
 */
public record RunView(
    Path path,
    Run run,
    Optional<Environment> environment,
    List<Finding> findings,
    List<ProbePoint> probe,
    List<Observation> observations,
    List<PointResult> points,
    List<String> files,
    List<Comparison> comparisons,
    Losses losses,
    ReplicaLosses replicaLosses,
    Optional<TuneResult> tuned,
    List<String> gaps,
    List<ResultsException> damage,
    List<Tradeoffs> tradeoffs) {

  /** Returns the rows along what the user varied. */
  public Optional<Sweep> sweep() {
    return Sweep.of(run, tradeoffs);
  }

  /** Returns whether the run ended before it had anything to show. */
  public boolean isEmpty() {
    return observations.isEmpty() && tuned.isEmpty();
  }

  public LossEvidence evidence() {
    return new LossEvidence(losses, replicaLosses, findings);
  }

  public long count(Status status) {
    return observations.stream().filter(o -> o.status() == status).count();
  }

  /** Returns the points without an injected fault. */
  public List<PointResult> withoutFaults() {
    return points.stream().filter(point -> point.fault().isEmpty()).toList();
  }

  /** Returns the closed-loop points of unreplicated logs, except those that break a guarantee. */
  public List<PointResult> ofSingleLogs() {
    return points.stream()
        .filter(point -> !point.offered() && !point.replicated())
        .filter(point -> losses.of(point.point().variant()).filter(CrashRow::fails).isEmpty())
        .toList();
  }

  public int blocks() {
    return observations.stream().mapToInt(Observation::block).max().orElse(-1) + 1;
  }

  /** Returns the largest number of observations of any point. */
  public int repetitions() {
    return points.stream().mapToInt(point -> point.all().size()).max().orElse(0);
  }

  /** Returns whether all points have an offered rate; each rate is then a block of its own. */
  public boolean offered() {
    return points.stream().allMatch(PointResult::offered);
  }

  /** Returns the unreplicated points that have time series. */
  public List<PointResult> watched() {
    return points.stream()
        .filter(point -> !point.replicated() && !point.courses().isEmpty())
        .toList();
  }
}
