package org.ackmark.bench.crash.killed;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.FailureGroups;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.crash.lab.Symptom;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.model.Quantities;

/**
 * The accumulated results of the process kill tests for one log variant or third-party log.
 * Thread-safe.
 */
final class KillResults {
  private final TestedLog subject;
  private final CrashTally tally;
  private final FailureGroups groups;
  private int logs; // guarded by this
  private long count; // guarded by this
  private Gap obstacle; // guarded by this; null if there was none

  KillResults(TestedLog subject, CrashTally tally, FailureGroups groups) {
    this.groups = groups;
    this.tally = tally;
    this.subject = subject;
  }

  synchronized void add() {
    count++;
  }

  /** Returns how many logs were begun before this one. */
  synchronized int beginLog() {
    return logs++;
  }

  /** Notes that the log can't start in an empty directory, or has filled the disk. */
  synchronized void hindered(String what, String error, Path directory) {
    String free = Quantities.size(directory.toFile().getUsableSpace());
    obstacle =
        new Gap(
            "the log %s, with %s free: %s".formatted(what, free, error),
            "if it needs more space, choose another --dir");
  }

  /** Returns the group of a failing state, and notes it for the row. */
  FailureGroups.Group group(StateVerdict verdict, String fileSystem) {
    FailureGroups.Group group =
        groups.add(subject.label(), fileSystem, Symptom.of("kill", verdict, List::of));
    tally.blame(group);
    return group;
  }

  synchronized Optional<Gap> obstacle() {
    return Optional.ofNullable(obstacle);
  }

  TestedLog subject() {
    return subject;
  }

  CrashTally tally() {
    return tally;
  }

  /**
   * Returns the number of crashes. One during a recovery is checked together with the crash before
   * it.
   */
  synchronized long count() {
    return count;
  }
}
