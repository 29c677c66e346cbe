package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.ackmark.bench.crash.lab.NumberedRecord;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.process.DirectoryTrees;

/**
 * Chooses the crash from which the next run of a bare log continues. It prefers one that leaves a
 * torn record, because the recovery then has something to repair, and can be crashed while it does.
 */
final class Continuation {
  private static final int CANDIDATES = 24;
  private static final int SEARCHED_BYTES = 4 << 20; // of each file

  private Continuation() {}

  /**
   * Returns a crash in the second half of a run, or at the first roll of a large one. {@code lane}
   * must be free.
   */
  static CrashState of(RecordedRun run, RecoveryLane lane, SplittableRandom random)
      throws IOException {
    List<FlushEpoch> all = new ArrayList<>(FlushEpoch.of(run.trace()));
    all.add(FlushEpoch.last(run.trace()));
    boolean large = run.isLarge();
    List<FlushEpoch> epochs =
        large && run.rollCount() > 0
            ? Rolls.around(all, run, run.rolls().getFirst())
            : all.subList(all.size() / 2, all.size());
    for (int tried = 1; ; tried++) {
      CrashState state =
          epochs.get(random.nextInt(epochs.size())).states(random.nextLong()).getFirst();
      // The simulation crashes the recovery of Ackmark's logs.
      if (large
          || run.subject().isOurs()
          || tried == CANDIDATES
          || new LaneCrash(run, state, lane)
              .mount(files -> holdsTornRecord(files, run.acks().script()))
              .orElse(false)) {
        return state;
      }
    }
  }

  /** Looks for a record whose end does not follow its header. */
  private static boolean holdsTornRecord(Path directory, RecordScript script) throws IOException {
    for (Path file : DirectoryTrees.files(directory)) {
      ByteBuffer bytes = Rolls.start(file, SEARCHED_BYTES);
      for (int at = 0; at < bytes.limit(); at++) {
        Optional<NumberedRecord> header = NumberedRecord.at(bytes, at);
        if (header.isPresent()) {
          ByteBuffer record = script.record(header.get().number());
          int last = record.limit() - Long.BYTES;
          at += last;
          if (at + Long.BYTES > bytes.limit() || bytes.getLong(at) != record.getLong(last)) {
            return true;
          }
        }
      }
    }
    return false;
  }
}
