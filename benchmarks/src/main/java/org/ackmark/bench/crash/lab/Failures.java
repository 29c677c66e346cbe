package org.ackmark.bench.crash.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.crash.lab.SavedState.Contents;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.FailingState;

/**
 * Saves the files of the first few crashes in which a log violated its durability guarantee, for
 * later inspection. Thread-safe.
 */
public final class Failures {
  /** A few states suffice, and a broken log fails in thousands of them. */
  private static final int MAX_STATES = 3;

  private final Path folder; // null to store none
  private final List<FailingState> kept = new ArrayList<>(); // guarded by this
  private IOException unwritable; // guarded by this

  /** Stores states in new directories in {@code folder}, which need not exist. */
  public Failures(Path folder) {
    this.folder = folder;
  }

  /** Returns an instance that stores nothing, for logs that are expected to fail. */
  public static Failures forgotten() {
    return new Failures(null);
  }

  /**
   * Stores a state, unless there are enough.
   *
   * @param position when the crash happened, in words
   */
  public synchronized void add(
      SavedState state,
      Contents contents,
      CrashClass crashClass,
      String fileSystem,
      RecoveryFinding found,
      String position) {
    if (folder == null || kept.size() >= MAX_STATES || unwritable != null) {
      return;
    }
    String label = state.subject().label();
    String name = "%s-%s-%s".formatted(crashClass.label(), label, kept.size() + 1);
    Path place = folder.resolve(name);
    try {
      state.save(place, contents.files());
    } catch (IOException e) {
      unwritable = e;
      return;
    }
    kept.add(
        new FailingState(
            label,
            crashClass,
            fileSystem,
            state.found(),
            found.lsn() + 1,
            position,
            null,
            null,
            ReplayCommand.of(place),
            null));
  }

  /** Returns the stored states. Throws if one of them could not be written. */
  public synchronized List<FailingState> kept() throws IOException {
    if (unwritable != null) {
      throw unwritable;
    }
    return List.copyOf(kept);
  }
}
