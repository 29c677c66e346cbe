package org.ackmark.bench.crash.lab;

import java.util.Set;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.wal.Variant;

/**
 * What a crash test looks for.
 *
 * @param worst the worst crash on a real file system: that of the kernel, or a power loss
 * @param failsFast whether the test of a log ends at its first loss that is no known flaw
 */
public record CrashScope(CrashClass worst, boolean failsFast, Set<String> knownFlaws) {
  /** Asks only whether a log keeps its guarantee. */
  public static final CrashScope VERDICT = new CrashScope(CrashClass.POWER, true, Set.of());

  /**
   * Returns the row with all known flaws that such a crash can meet. A rare one that did not show
   * is not mended by that.
   */
  CrashRow withKnownFlaws(CrashRow row) {
    boolean applies =
        !knownFlaws.isEmpty() && !row.fails() && Variant.labelled(row.log().variant()).isEmpty();
    return applies
        ? row.withKnownFlaws(
            knownFlaws.stream()
                .filter(name -> row.crashClass() != CrashClass.KILL || !name.startsWith("power:"))
                .sorted()
                .toList())
        : row;
  }
}
