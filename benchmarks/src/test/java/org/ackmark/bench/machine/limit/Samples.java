package org.ackmark.bench.machine.limit;

import java.util.Map;
import java.util.stream.Collectors;
import org.ackmark.results.judge.limit.MachineUse;
import org.ackmark.results.judge.limit.Pauses;
import org.ackmark.results.judge.limit.SlowCommits;
import org.ackmark.results.judge.limit.Wait;

/** Builds the results of a watch for the tests of other packages. */
public final class Samples {
  private Samples() {}

  /** Returns slow commits, counted by the names of the constants of {@link Wait}. */
  public static SlowCommits slow(long fromNs, Map<String, Long> byWait) {
    return new SlowCommits(
        fromNs,
        byWait.entrySet().stream()
            .collect(Collectors.toMap(each -> Wait.valueOf(each.getKey()), Map.Entry::getValue)));
  }

  /** Returns a machine of two processors that stood still {@code count} times. */
  public static MachineUse stalled(
      long elapsedNs, long count, long totalNs, long longestNs, Double usedCpus) {
    Map<Wait, Pauses> pauses = Map.of(Wait.PAUSED_MACHINE, new Pauses(count, totalNs, longestNs));
    return new MachineUse(elapsedNs, pauses, 0, null, usedCpus, 2, null, null);
  }
}
