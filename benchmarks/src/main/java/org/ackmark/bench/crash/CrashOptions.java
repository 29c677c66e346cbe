package org.ackmark.bench.crash;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.results.crash.CrashClass;

/**
 * The options of an {@code ackmark crash} run. Immutable.
 *
 * @param session where to record the run; its directory holds the logs of killed processes and the
 *     images of file systems
 * @param subjects the logs; none if there is a driver
 * @param driver the program to test instead of logs
 * @param costNs for how long to time the driver's commits on the real disk; 0 for not at all
 * @param classes crash classes to test; empty for all that are possible here
 * @param fileSystems file systems for kernel crashes and power losses; empty for all that are
 *     available
 * @param like a directory whose file system to imitate
 * @param diskBytes size of the disk for each file system; empty for the smallest
 * @param states number of states for each log and class, instead of the extent's budget
 * @param timeNs approximate time for the whole run, instead of the extent's budget
 */
record CrashOptions(
    SessionOptions session,
    List<TestedLog> subjects,
    Optional<Driver> driver,
    long costNs,
    Set<CrashClass> classes,
    List<String> fileSystems,
    Optional<Path> like,
    Optional<Long> diskBytes,
    CrashExtent extent,
    Optional<Long> states,
    Optional<Long> timeNs,
    long seed) {
  CrashOptions {
    subjects = List.copyOf(subjects);
    classes = Set.copyOf(classes);
    fileSystems = List.copyOf(fileSystems);
  }

  List<? extends Lab.Subject> anySubjects() {
    return driver.isPresent() ? List.of(driver.get()) : subjects;
  }

  /**
   * Returns the budget for each log in a class, on each of the real file systems.
   *
   * @param tried the classes that share the time
   */
  StateBudget budget(CrashClass crashClass, int fileSystemCount, Set<CrashClass> tried) {
    int logs = Math.max(1, subjects.size());
    return states
        .map(StateBudget::ofStates)
        .or(() ->
            timeNs.map(
                total -> CrashExtent.budget(crashClass, logs, fileSystemCount, tried, total)))
        .orElseGet(() -> extent.budget(crashClass, logs));
  }
}
