package org.ackmark.results.judge.machines;

import java.math.BigDecimal;
import org.ackmark.results.judge.summary.Work;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Run;

/**
 * The measurement method of a benchmark run: method version, profile, workload and measurement
 * duration. Results of different methods are not ranked against each other. Immutable.
 *
 * @param work the logs' workload; null if no log was measured
 * @param writers the number of writers by which its disks are ranked
 * @param observationNs the maximum length of an observation; null if the profile has none
 */
public record Method(
    int methodVersion, String profileName, Work work, int writers, Long observationNs) {
  static Method of(Run run, Work work, int writers) {
    long timeNs = run.profile().path("observation").path("timeNs").asLong(0);
    return new Method(
        run.methodVersion(), run.profileName(), work, writers, timeNs == 0 ? null : timeNs);
  }

  /** Returns its description, with the separator between the parts. */
  public String titled(String separator) {
    return Phrases.joined(
        separator,
        "Profile " + profileName,
        work == null ? "" : work.titled(separator),
        observationNs == null ? "" : "observations of " + seconds() + " s",
        "method " + methodVersion);
  }

  private String seconds() {
    return BigDecimal.valueOf(observationNs, 9).stripTrailingZeros().toPlainString();
  }
}
