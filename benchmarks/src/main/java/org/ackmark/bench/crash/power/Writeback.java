package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.ackmark.bench.crash.step.Step;
import org.ackmark.bench.crash.step.StepSample;

/**
 * What the kernel makes durable, unasked, between the steps of one run. Not thread-safe; single
 * use.
 */
interface Writeback {
  /** Is shown each pair of consecutive steps, and returns whether to sync between them. */
  boolean isDue(Step previous, Step next);

  /** Syncs after a step that is due. By default, it commits the journal. */
  default void sync(SyncProcess syncs, Step previous) throws IOException {
    syncs.commitJournal();
  }

  /** Commits the journal. It also finds the files for {@link OneFile}. */
  final class Journal implements Writeback {
    private final StepSample sample;
    private final UnsyncedFiles unsynced = new UnsyncedFiles();
    private final long maxRequired;
    private long required;
    private final Set<Integer> overtaking = new LinkedHashSet<>();

    /** Commits after every change up to this limit, and then only after those of the sample. */
    Journal(StepSample sample, long maxRequired) {
      this.sample = sample;
      this.maxRequired = maxRequired;
    }

    @Override
    public boolean isDue(Step previous, Step next) {
      unsynced.overtaking(previous).ifPresent(overtaking::add);
      // The journal has the size of buffered writes only once they are written back.

      boolean change = previous.inside() && !next.continues(previous);
      required += change ? 1 : 0;
      return sample.takes(previous, next) || (change && required <= maxRequired);
    }

    /** Returns the number of commits that it takes to leave out no change. */
    long required() {
      return required;
    }

    /** Returns the numbers of the files that were written while another was unsynced. */
    List<Integer> overtaking() {
      return List.copyOf(overtaking);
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
   * Writes one file back, ahead of all others.
   *
   * @param file its number in {@link UnsyncedFiles}
   */
  record OneFile(StepSample sample, int file, UnsyncedFiles unsynced) implements Writeback {
    @Override
    public boolean isDue(Step previous, Step next) {
      return unsynced.overtaking(previous).equals(OptionalInt.of(file))
          && sample.takes(previous, next);
    }

    @Override
    public void sync(SyncProcess syncs, Step previous) throws IOException {
      syncs.writeBack(previous.inode());
    }
  }
}
