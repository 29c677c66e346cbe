package org.ackmark.bench.doctor;

import java.io.IOException;
import org.ackmark.bench.env.MeasuredDirectory;
import org.ackmark.bench.limit.MachineUse;
import org.ackmark.bench.limit.MachineWatch;
import org.ackmark.bench.probe.FlushTrial;
import org.ackmark.wal.io.Joining;

/**
 * Loads the machine as a busy log does, and watches whether it stands still. A host that limits a
 * machine's processor time stops it only then, so an idle machine shows nothing.
 */
final class StallTrial {
  private StallTrial() {}

  /** Keeps one thread syncing and one computing for this long. Leaves no file. */
  static MachineUse run(MeasuredDirectory directory, long durationNs) throws IOException {
    long startNs = System.nanoTime();
    Thread computing =
        Thread.ofPlatform()
            .daemon()
            .name("ackmark-load")
            .start(() -> {
              while (System.nanoTime() - startNs < durationNs) {
                // no spin-wait hint: a hypervisor would give this processor away
              }
            });
    try (MachineWatch watch = MachineWatch.start(directory, System::nanoTime)) {
      FlushTrial.keepSyncing(directory.path(), durationNs);
      return watch.stop().use();
    } finally {
      Joining.uninterruptibly(computing);
    }
  }
}
