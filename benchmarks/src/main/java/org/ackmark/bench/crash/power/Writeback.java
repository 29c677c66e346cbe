package org.ackmark.bench.crash.power;

import java.io.IOException;
import org.ackmark.bench.crash.step.Step;
import org.ackmark.bench.crash.step.StepSample;

/**
 * What the kernel makes durable, unasked, between the steps of one run. Not thread-safe; single
 * use.
 */
interface Writeback {
  /** Is shown each pair of consecutive steps, and returns whether to sync between them. */
  boolean isDue(Step previous, Step next);

  /** Syncs after a step that is due. */
  void sync(SyncProcess syncs, Step previous) throws IOException;

  /** Commits the journal. It also counts the unsynced files, for {@link NewestFile}. */
  final class Journal implements Writeback {
    private final StepSample sample;
    private final UnsyncedFiles unsynced = new UnsyncedFiles();
    private final long maxRequired;
    private long required;
    private int maxOlder;

    /** Commits after every change up to this limit, and then only after those of the sample. */
    Journal(StepSample sample, long maxRequired) {
      this.sample = sample;
      this.maxRequired = maxRequired;
    }

    @Override
    public boolean isDue(Step previous, Step next) {
      maxOlder = Math.max(maxOlder, unsynced.olderThan(previous));
      // The journal has the size of buffered writes only once they are written back.
      boolean amidWrites =
          previous.effect() == Step.Effect.WRITE
              && next.effect() == Step.Effect.WRITE
              && previous.inode() == next.inode();
      boolean change = previous.inside() && !amidWrites;
      required += change ? 1 : 0;
      return sample.takes(previous, next) || (change && required <= maxRequired);
    }

    @Override
    public void sync(SyncProcess syncs, Step previous) throws IOException {
      syncs.commitJournal();
    }

    /** Returns the number of commits that it takes to leave out no change. */
    long required() {
      return required;
    }

    /** Returns the most files that were unsynced while another was written. */
    int maxOlder() {
      return maxOlder;
    }
  }

  /** Writes all files back, so that a crash leaves just what the program has done so far. */
  record AllFiles(StepSample sample) implements Writeback {
    @Override
    public boolean isDue(Step previous, Step next) {
      return previous.effect() != Step.Effect.SYNC && sample.takes(previous, next);
    }

    @Override
    public void sync(SyncProcess syncs, Step previous) throws IOException {
      syncs.writeBackAll();
    }
  }

  /**
   * Writes a file back ahead of older ones.
   *
   * @param older how many files stay unsynced
   */
  record NewestFile(StepSample sample, int older, UnsyncedFiles unsynced) implements Writeback {
    @Override
    public boolean isDue(Step previous, Step next) {
      return unsynced.olderThan(previous) >= older && sample.takes(previous, next);
    }

    @Override
    public void sync(SyncProcess syncs, Step previous) throws IOException {
      syncs.writeBack(previous.inode());
      unsynced.remove(previous.inode());
    }
  }
}
