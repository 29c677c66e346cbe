package org.ackmark.results.judge.compare;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.results.model.Run;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.StoredRun;

/**
 * Identifies one run of a series for a reader. Immutable.
 *
 * @param day the date on which it started, in UTC
 * @param commit the measured commit; absent if it is unknown
 */
public record RunLabel(String name, String day, String commit) {
  /**
   * Gives each run a distinct name. A job that always writes to one directory gives all its runs
   * the same id, and the folders of a baseline are numbered anew after each change of machine.
   */
  public static List<RunLabel> of(List<StoredRun> runs) {
    boolean idsDiffer = runs.stream().map(run -> run.run().id()).distinct().count() == runs.size();
    Map<String, Integer> seen = new HashMap<>();
    List<RunLabel> labels = new ArrayList<>();
    for (StoredRun run : runs) {
      String name =
          idsDiffer && RunDirectory.isRun(run.path())
              ? run.run().id()
              : run.source().toAbsolutePath().normalize().getFileName().toString();
      int count = seen.merge(name, 1, Integer::sum);
      labels.add(of(count == 1 ? name : name + " (" + count + ")", run.run()));
    }
    return labels;
  }

  private static RunLabel of(String name, Run run) {
    return new RunLabel(
        name, day(run), run.measuredGit() == null ? null : run.measuredGit().commit());
  }

  /** Returns the date on which a run started, in UTC. */
  public static String day(Run run) {
    return day(run.startedAt());
  }

  /** Returns the date of a time, in UTC. */
  public static String day(Instant time) {
    return LocalDate.ofInstant(time, ZoneOffset.UTC).toString();
  }

  /** Returns the date with the commit, or else with the name, which a job may give to every run. */
  public String text() {
    if (commit != null) {
      return "%s (commit %.8s)".formatted(day, commit);
    }
    return name.contains(day) ? name : name + " of " + day;
  }
}
