package org.ackmark.bench.crash.step;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Chooses the steps of one run at which a test acts. It takes each new pair of consecutive steps,
 * and ever fewer of that pair's repetitions. So a rare compaction is tested as well as the commit
 * that runs a thousand times. Not thread-safe.
 */
public final class StepSample {
  private static final Pattern NUMBERED = Pattern.compile("[A-Za-z]*[0-9][A-Za-z0-9]*");

  /** Random names would otherwise make every pair a new one. */
  private static final int NAMES_PER_REPETITION = 8;

  private final int repetitions;
  private final Map<String, Set<String>> namesByCalls = new HashMap<>();
  private final Map<String, Integer> counts = new HashMap<>();

  /** Creates a sample that takes each pair this often before it thins the pair out. */
  public StepSample(int repetitions) {
    this.repetitions = repetitions;
  }

  /**
   * Counts a pair of steps, and returns whether to act between them.
   *
   * @param previous null before the first step
   */
  public boolean takes(Step previous, Step next) {
    int count = counts.merge(previous == null ? "" : pair(previous, next), 1, Integer::sum);
    long due = repetitions;
    while (due < count) {
      due = 3 * due - 1; // alternates between odd and even, as programs with two files do
    }
    return count <= repetitions || count == due;
  }

  private String pair(Step previous, Step next) {
    String calls = previous.call() + " " + next.call() + " " + previous.inside();
    String names = NUMBERED.matcher(previous.path() + " " + next.path()).replaceAll("0");
    Set<String> known = namesByCalls.computeIfAbsent(calls, _ -> new HashSet<>());
    if (known.size() < NAMES_PER_REPETITION * repetitions) {
      known.add(names);
    }
    return known.contains(names) ? calls + names : calls;
  }
}
