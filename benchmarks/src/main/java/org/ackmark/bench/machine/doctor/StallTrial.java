package org.ackmark.bench.machine.doctor;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.limit.MachineWatch;
import org.ackmark.bench.machine.probe.Floor;
import org.ackmark.results.judge.limit.MachineUse;
import org.ackmark.wal.thread.Joining;

/**
 * Tests whether the machine stalls under load. The test imitates a busy write-ahead log by using
 * the CPU and issuing syncs. An idle test would miss the stalls caused by a CPU quota, because a
 * virtual machine or container is throttled only while it is busy.
 */
final class StallTrial {
  /** A large machine may have other work, which the trial must leave room for. */
  private static final int MAX_THREADS = 8;

  private StallTrial() {}

  /** Keeps one thread syncing and the CPUs computing for this long. Leaves no file. */
  static MachineUse run(MeasuredDirectory directory, long durationNs) throws IOException {
    long startNs = System.nanoTime();
    Runnable compute =
        () -> {
          while (System.nanoTime() - startNs < durationNs) {
            // no spin-wait hint: a hypervisor would give this CPU away
          }
        };
    List<Thread> computing =
        Stream.generate(() -> Thread.ofPlatform().daemon().name("ackmark-load").start(compute))
            .limit(Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors()))
            .toList();
    try (MachineWatch watch = MachineWatch.start(directory, System::nanoTime)) {
      try (Floor floor = FlushTrial.open(directory)) {
        floor.slice(durationNs);
      }
      return watch.stop().use();
    } finally {
      Joining.uninterruptibly(computing);
    }
  }
}
