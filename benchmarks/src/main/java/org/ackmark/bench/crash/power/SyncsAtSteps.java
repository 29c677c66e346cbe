package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.crash.step.Step;
import org.ackmark.bench.crash.step.Stepper;
import org.ackmark.bench.machine.device.FileSystemType;

/** Pauses one run between its steps, and syncs the file system there. Single use. */
final class SyncsAtSteps implements AutoCloseable {
  private final SyncProcess syncs;
  private final List<Long> syncedNs;
  final Stepper stepper;

  /** Adds the time of each sync to {@code syncedNs}, which must be thread-safe. */
  SyncsAtSteps(Path directory, FileSystemType type, Writeback writeback, List<Long> syncedNs)
      throws IOException {
    this.syncedNs = syncedNs;
    this.stepper = new Stepper(directory, (previous, next) -> between(writeback, previous, next));
    this.syncs = new SyncProcess(directory, type);
  }

  private boolean between(Writeback writeback, Step previous, Step next) throws IOException {
    if (previous != null && writeback.isDue(previous, next)) {
      writeback.sync(syncs, previous);
      syncedNs.add(System.nanoTime());
    }
    return true;
  }

  @Override
  public void close() throws IOException {
    try (syncs) {
      stepper.close();
    }
  }
}
