package org.ackmark.bench.crash.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.wal.Guarantee;

/**
 * Writes a third-party log with its real segment size, closes it, and reads it again. Crash states
 * have small segments, and never reach the end of a large read buffer. So the smallest commits
 * cross an offset at which every buffer of a power of two up to 4 MiB ends, each time shifted by a
 * few bytes. A log that removes records must also keep the very first one that it is asked to. Not
 * thread-safe.
 */
public final class CleanRestarts {
  private static final int EDGE_BYTES =
      (4 << 20) - RecordScript.EDGE_RECORDS * NumberedRecord.MIN_BYTES;
  private static final int MAX_RECORD_BYTES = 80 << 10;
  private static final int SHIFTS = 8;
  private static final int SHIFT_BYTES = 9;

  /** The first log goes on with records of all sizes, beyond a segment of 64 MiB. */
  private static final long LONG_BYTES = 68 << 20;

  private static final int GROUP_RECORDS = 64;

  /** A log that delays each commit gets fewer shifts. */
  private static final long ENOUGH_NS = 15_000_000_000L;

  private record Failure(StateVerdict verdict, FailureGroups.Group group) {}

  private final CrashNotes notes;
  private final Map<TestedLog, List<Failure>> tested = new HashMap<>();

  CleanRestarts(CrashNotes notes) {
    this.notes = notes;
  }

  /**
   * Adds a failure to each of these rows, because any crash ends with a restart. Blocks the first
   * time for each log.
   *
   * @param folder is created and deleted
   * @param failed where a failing log is saved
   */
  public void test(
      TestedLog log, Path folder, Path failed, String fileSystem, Map<CrashClass, CrashTally> rows)
      throws IOException {
    if (log.isOurs() || log.guarantee() == Guarantee.NOTHING || !notes.isFirstRound()) {
      return;
    }
    if (!tested.containsKey(log)) {
      try {
        tested.put(
            log,
            search(log, folder, new Failures(failed), Collections.min(rows.keySet()), fileSystem));
      } finally {
        DirectoryTrees.delete(folder);
      }
    }
    for (CrashTally row : rows.values()) {
      for (Failure failure : tested.get(log)) {
        row.addUncounted(failure.verdict);
        row.blame(failure.group);
      }
    }
  }

  private List<Failure> search(
      TestedLog log, Path folder, Failures saved, CrashClass crash, String fileSystem)
      throws IOException {
    Map<FailureGroups.Group, Failure> failures = new HashMap<>();
    long endNs = System.nanoTime() + ENOUGH_NS;
    for (int shift = log.removesRecords() ? -1 : 0;
        shift < SHIFTS && (shift <= 0 || System.nanoTime() - endNs < 0);
        shift++) {
      RecordScript any = RecordScript.ofNumbered(shift, NumberedRecord.MIN_BYTES, MAX_RECORD_BYTES);
      RecordScript script =
          shift < 0 ? any.removing() : any.withEdgeBytes(EDGE_BYTES + shift * SHIFT_BYTES);
      long wanted =
          shift == 0
              ? script.recordsIn(LONG_BYTES)
              : Math.max(script.edgeEnd(), 3L * script.keptRecords());
      AtomicLong acknowledged = new AtomicLong();
      RecoveryFinding written = write(log, folder, script, wanted, acknowledged);
      long records = acknowledged.get();
      if (!written.valid()) {
        // it may have a limit on its size, but must keep what it has acknowledged
        notes.warnOnce(
            log.label() + " was restarted with fewer records than planned, because it failed",
            written.detail());
      }
      RecoveryFinding read = watched(() -> log.bare(folder, script).inspect(script).within(folder));
      RecoveryFinding found =
          read.reaching(
              records, () -> "only %s of %s records are left".formatted(read.lsn(), records));
      if (found.valid()) {
        continue;
      }
      StateVerdict verdict = new StateVerdict(found, records);
      FailureGroups.Group group =
          notes.groups.add(log.label(), fileSystem, Symptom.of("restart", verdict, List::of));
      if (failures.putIfAbsent(group, new Failure(verdict, group)) == null) {
        var _ = write(log, folder, script, wanted, acknowledged); // a recovery changes the files
        SavedState state =
            new SavedState(log, script, records, "after a clean restart, " + found.detail());
        SavedState.Contents files = SavedState.Contents.of(folder);
        saved.of(group).add(state, files, crash, fileSystem, found, "after it was closed");
      }
    }
    saved.kept().forEach(notes::add);
    return List.copyOf(failures.values());
  }

  private static RecoveryFinding write(
      TestedLog log, Path folder, RecordScript script, long records, AtomicLong acknowledged)
      throws IOException {
    DirectoryTrees.delete(folder);
    BareRecovery empty = log.bare(Files.createDirectories(folder), script);
    return watched(() ->
        empty.inspect(
            script,
            (wal, _) -> {
              List<Long> tokens = new ArrayList<>();
              for (int number = 1, awaited = 0; number <= records; number++) {
                tokens.add(wal.append(script.record(number)));
                boolean waits =
                    number <= script.edgeEnd() || number % GROUP_RECORDS == 0 || number == records;
                while (waits && awaited < number) {
                  BareRecovery.commit(wal, tokens.get(awaited++));
                  acknowledged.set(awaited);
                }
              }
              if (script.keptRecords() > 0) {
                wal.truncateBefore(tokens.get(tokens.size() - script.keptRecords()));
              }
            }));
  }

  private static RecoveryFinding watched(Callable<RecoveryFinding> work) throws IOException {
    return WatchedRecovery.of(work, HangTimer.LIMIT_NS);
  }
}
