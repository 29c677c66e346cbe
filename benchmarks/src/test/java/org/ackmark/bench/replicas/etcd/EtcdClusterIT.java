package org.ackmark.bench.replicas.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.replicas.Replicas;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.store.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EtcdClusterIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final int PUTS = 20;

  @TempDir Path folder;

  @Test
  void putsAreStoredAndSyncedAndNoServerIsLeft() throws Exception {
    Optional<EtcdProgram> etcd = EtcdProgram.installed();
    assumeTrue(etcd.isPresent(), EtcdProgram.MISSING);
    try (EtcdCluster cluster = EtcdCluster.start(etcd.get(), folders(), TIMEOUT, TIMEOUT)) {
      EtcdStore store = cluster.store();
      Bytes key = Bytes.utf8("key");
      assertEquals(Optional.empty(), store.get(key));
      WalCounters before = cluster.counters();
      for (int i = 0; i < PUTS; i++) {
        Bytes value = Bytes.utf8("v".repeat(i * i * 100)); // from empty to several frames
        store.put(key, value);
        assertEquals(Optional.of(value), store.get(key));
      }
      long syncs = cluster.counters().since(before).syncs();
      assertTrue(syncs >= 2 * PUTS, "each put is synced on a majority: syncs=" + syncs);

      Bytes tooLarge = Bytes.of(new byte[1_600_000]);
      IOException refused = assertThrows(IOException.class, () -> store.put(key, tooLarge));
      assertTrue(refused.getMessage().contains("request is too large"), refused.getMessage());
      assertEquals(PUTS, cluster.acknowledged());

      ProcessHandle server = servers().getFirst();
      server.destroyForcibly();
      server.onExit().join();
      assertThrows(UncheckedIOException.class, cluster::counters);
      assertEquals(2, servers().size());
    }
    assertEquals(List.of(), servers());
  }

  @Test
  void aServerThatEndsIsQuotedAndTheOthersAreKilled() throws IOException {
    Path script = folder.resolve("etcd");
    Files.writeString(
        script,
        """
        #!/bin/sh
        [ "$1" = --name=cyrene ] && echo no space left && exit 3
        while sleep 1; do :; done
        """);
    assertTrue(script.toFile().setExecutable(true));
    IOException e =
        assertThrows(
            IOException.class,
            () -> EtcdCluster.start(new EtcdProgram(script), folders(), TIMEOUT, TIMEOUT));
    assertEquals("etcd cyrene exited with code 3: no space left", e.getMessage());
    assertEquals(List.of(), servers());
  }

  private List<Path> folders() {
    return Replicas.folders(folder, 3);
  }

  private List<ProcessHandle> servers() {
    return ProcessHandle.current()
        .children()
        .filter(child -> child.info().commandLine().orElse("").contains(folder.toString()))
        .toList();
  }
}
