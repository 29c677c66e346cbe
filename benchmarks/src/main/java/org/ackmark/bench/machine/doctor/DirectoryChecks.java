package org.ackmark.bench.machine.doctor;

import java.util.Optional;
import org.ackmark.bench.machine.DirectoryException;
import org.ackmark.bench.machine.DirectoryException.Reason;
import org.ackmark.results.model.Quantities;

/**
 * Checks that the benchmark directory is writable, has enough free space, and is not in use by
 * another run.
 */
final class DirectoryChecks {
  private static final double MIN_FREE_PERCENT = 10;
  private static final String TITLE_FREE = "space on the file system";

  private DirectoryChecks() {}

  /**
   * Returns whether the directory can't be tested at all. Other files in it do not prevent tests.
   */
  static boolean isDecisive(DirectoryException e) {
    return e.reason() != Reason.FOREIGN_FILES && e.reason() != Reason.IN_USE;
  }

  static Symptom usable(ExaminedMachine s) {
    Optional<DirectoryException> unusable =
        s.unusable().filter(e -> isDecisive(e) && e.reason() != Reason.TOO_SMALL);
    return unusable
        .map(e -> refusal("the directory can't be used for a benchmark", e))
        .orElseGet(() -> Symptom.fine("the directory is writable", "a test file was created"));
  }

  static Symptom room(ExaminedMachine s) {
    String needed = Quantities.size(s.options().requiredBytes()) + " needed";
    return s.unusable()
        .filter(e -> e.reason() == Reason.TOO_SMALL)
        .map(e -> refusal("not enough disk space for the run", e))
        .orElse(Symptom.fine("enough disk space for the run", needed));
  }

  private static Symptom refusal(String title, DirectoryException e) {
    return Symptom.refusal(title, e.gap().reason(), e.gap().remedy());
  }

  static Symptom free(ExaminedMachine s) {
    if (s.directory().totalBytes().isEmpty()) {
      return Symptom.unknown(TITLE_FREE);
    }
    double percent = 100.0 * s.directory().freeBytes().get() / s.directory().totalBytes().get();
    String evidence = Quantities.percent(percent) + " free";
    return percent >= MIN_FREE_PERCENT
        ? Symptom.fine(TITLE_FREE, evidence)
        : Symptom.warning(
            "the file system is nearly full",
            evidence,
            "free at least 10 %: full file systems and SSDs are slower");
  }

  static Symptom alone(ExaminedMachine s) {
    Optional<DirectoryException> shared = s.unusable().filter(e -> !isDecisive(e));
    if (shared.isPresent()) {
      return refusal("the directory is in use or contains other files", shared.get());
    }
    return s.otherRuns().isEmpty()
        ? Symptom.fine(
            "no other benchmark is running", "no other ackmark or JMH process holds a lock")
        : Symptom.warning(
            "another benchmark is running",
            String.join("; ", s.otherRuns()),
            "wait for the other benchmark to finish, or both results will be distorted");
  }
}
