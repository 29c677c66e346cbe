package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Virtual threads on one carrier, as in a container with one processor. */
@Timeout(120)
class OneCarrierIT {
  private static final int WRITERS = 16;
  private static final int COMMITS_EACH = 20;
  private static final long WRITE_NS = 1_000_000;

  @ParameterizedTest
  @ValueSource(
      strings = {"-XX:ActiveProcessorCount=1", "-Djdk.virtualThreadScheduler.parallelism=1"})
  void shouldNotSyncForEachCommit(String flag) throws Exception {
    List<String> flags = List.of(flag, "--enable-native-access=ALL-UNNAMED");

    assertEquals(
        List.of("group shares syncs", "group-direct shares syncs"),
        ChildJvm.run(Writers.class, Path.of("unused"), flags).lines().toList());
  }

  static final class Writers {
    public static void main(String[] args) throws Exception {
      write(Variant.GROUP);
      write(Variant.GROUP_DIRECT);
    }

    private static void write(Variant variant) throws Exception {
      SimDisk disk = new SimDisk("one carrier");
      disk.hook(Writers::keepTheCarrier);
      try (Wal log = Wal.open(disk, WalOptions.of(variant).withSegmentBytes(1 << 20));
          ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
        List<Future<?>> writers = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
          writers.add(
              threads.submit(() -> {
                for (int commit = 0; commit < COMMITS_EACH; commit++) {
                  log.commit(log.append(ByteBuffer.allocate(8)));
                }
                return null;
              }));
        }
        for (Future<?> writer : writers) {
          writer.get();
        }
        long syncs = log.counters().syncs();
        boolean shared = syncs < WRITERS * COMMITS_EACH * 3 / 4;
        System.out.println(variant.label() + (shared ? " shares syncs" : " syncs=" + syncs));
      }
    }

    /**
     * Spins, because a virtual thread that sleeps leaves its carrier, unlike one in a system call.
     */
    private static void keepTheCarrier(Operation operation) {
      long endNs = System.nanoTime() + WRITE_NS;
      while (operation.kind() == Operation.Kind.WRITE && System.nanoTime() < endNs) {
        Thread.onSpinWait();
      }
    }
  }
}
