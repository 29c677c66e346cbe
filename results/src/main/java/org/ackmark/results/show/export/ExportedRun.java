package org.ackmark.results.show.export;

import java.util.List;
import org.ackmark.results.model.Arm;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.environment.Environment;

/**
 * A benchmark run with the measurements that were selected for export. Immutable.
 *
 * @param arm the build whose measurements are exported; absent if the run measured only one build
 * @param observations the {@linkplain Selection selected} measurements; not empty
 */
public record ExportedRun(
    Run run, Environment environment, String arm, List<Observation> observations) {
  public ExportedRun {
    observations = List.copyOf(observations);
    if (observations.isEmpty()) {
      throw new IllegalArgumentException("observations=[], must not be empty");
    }
  }

  /** Returns the points, each with its observations, in the order of their first observation. */
  List<PointSeries> points() {
    return Groups.by(observations, Observation::point).values().stream()
        .map(alike -> new PointSeries(alike.getFirst().point(), alike))
        .toList();
  }

  /** Returns the measured commit as {@code git describe} marks it, or {@code unknown}. */
  String commit() {
    Run.Git git = git();
    if (git == null) {
      return "unknown";
    }
    return git.commit() + (git.dirty() ? "-dirty" : "");
  }

  /** The run's commit is that of the candidate, so another build must not borrow it. */
  private Run.Git git() {
    List<Arm> arms = run.arms() == null ? List.of() : run.arms();
    Arm own = arms.stream().filter(each -> each.name().equals(arm)).findFirst().orElse(null);
    if (own == null || arms.stream().allMatch(each -> each.git() == null)) {
      return run.measuredGit();
    }
    boolean same = arms.stream().allMatch(each -> each.build().equals(own.build()));
    return same ? run.measuredGit() : own.git();
  }
}
