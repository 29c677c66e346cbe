package org.ackmark.bench.crash.lab;

import java.util.Set;
import org.ackmark.results.crash.CrashClass;

/**
 * What a crash test looks for.
 *
 * @param worst the worst crash on a real file system: that of the kernel, or a power loss
 * @param failsFast whether the test of a log ends at its first loss that is no known flaw
 */
public record CrashScope(CrashClass worst, boolean failsFast, Set<String> knownFlaws) {
  /** Asks only whether a log keeps its guarantee. */
  public static final CrashScope VERDICT = new CrashScope(CrashClass.POWER, true, Set.of());
}
