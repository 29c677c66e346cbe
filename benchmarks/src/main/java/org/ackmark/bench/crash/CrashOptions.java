package org.ackmark.bench.crash;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ackmark.bench.crash.driver.CostBlocks;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.results.judge.crash.CrashAnswer;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.model.RunStatus;

/**
 * The options of an {@code ackmark crash} run. Immutable.
 *
 * @param session where to record the run. The session's directory also holds the files under test
 *     and the file system images
 * @param subjects the write-ahead logs to test; empty if a user's program is tested instead
 * @param driver the user's program to test instead of write-ahead logs
 * @param cost how to measure the program's commit performance on the real disk; empty to skip that
 * @param classes the kinds of crash to test; empty for all kinds that this machine supports
 * @param fileSystems the file systems on which to test kernel crashes and power loss; empty for all
 *     available file systems
 * @param like a directory whose file system settings are copied to the test disk
 * @param diskBytes size of the test disk; empty for a size that suits the subjects
 * @param states number of crashes to test for each log and kind of crash; overrides the preset in
 *     {@code extent}
 * @param timeNs approximate duration of the whole run; overrides the preset in {@code extent}
 */
record CrashOptions(
    SessionOptions session,
    List<TestedLog> subjects,
    Optional<Driver> driver,
    Optional<CostBlocks> cost,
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

  CrashAnswer answer(CrashResult result, RunStatus status) {
    return new CrashAnswer(result, classes, status == RunStatus.COMPLETE);
  }

  List<? extends Lab.Subject> anySubjects() {
    return driver.isPresent() ? List.of(driver.get()) : subjects;
  }

  /**
   * Returns the budget for each log in a class, on each file system. With a fixed time, it is that
   * of the first round of {@link LabSchedule}.
   */
  StateBudget budget(CrashClass crashClass) {
    int logs = Math.max(1, subjects.size());
    // The crashes between its calls, which a program always gets, are most of what a pass needs.
    long least = driver.isPresent() ? CrashOutcome.MIN_STATES : 1;
    return timeNs.isPresent()
        ? CrashExtent.QUICK.budget(crashClass, logs).forAVerdict()
        : states
            .map(count -> StateBudget.ofStates(Math.max(least, count)))
            .orElseGet(() -> extent.budget(crashClass, logs));
  }
}
