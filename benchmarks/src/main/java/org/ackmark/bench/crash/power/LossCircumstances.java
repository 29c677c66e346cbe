package org.ackmark.bench.crash.power;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.crash.lab.Commit;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;

/**
 * Says what the commits that a crash has lost have in common. Unlike a diagnosis, that is cheap
 * enough for every state. Pure.
 */
final class LossCircumstances {
  private static final int LARGE_BYTES = 16 << 10;

  private LossCircumstances() {}

  /** Returns the words for all that holds, the most telling first. */
  static List<String> of(RecordedRun run, CrashState state, RecoveryFinding found) {
    long crashNs = run.trace().atNs(state.cut());
    List<Commit> commits = run.acks().commits();
    List<Commit> lost =
        commits.stream()
            .filter(it -> it.ackedNs() - crashNs <= 0 && !found.holds(it.lsn()))
            .filter(it -> found.nextLsn() == null || it.lsn() < found.nextLsn())
            .toList();
    long oldest = lost.stream().mapToLong(Commit::lsn).min().orElse(found.lsn() + 1);
    int inFlight = commits.stream().mapToInt(Commit::inFlight).max().orElse(1);
    RecordScript script = run.acks().script();

    Map<String, Boolean> all = new LinkedHashMap<>();
    all.put("removal", script.keptRecords() > 0);
    all.put(
        "large-record", lost.stream().allMatch(it -> script.recordBytes(it.lsn()) > LARGE_BYTES));
    all.put("callback", lost.stream().allMatch(Commit::callback));
    // Overlapping appends are numbered out of order, and some are never awaited.
    all.put(
        "roll",
        run.rollCount() > 0
            && run.rolls().stream().anyMatch(first -> Math.abs(first - oldest) <= 2L * inFlight));
    all.put("reopened", script.resumptions().size() > 1);
    all.put("newest", lost.size() <= 2 * inFlight);
    return all.keySet().stream().filter(all::get).toList();
  }
}
