package org.ackmark.bench.replicas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.replicas.node.ReservedPort;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.run.DiskFolder;
import org.ackmark.results.model.Finding;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that no follower is trusted unseen. */
@Timeout(180)
class HostDiagnosesIT {
  private DiskFolder folder;

  @BeforeEach
  void make() throws IOException {
    folder = new DiskFolder();
  }

  @AfterEach
  void delete() throws IOException {
    folder.close();
  }

  @Test
  void shouldRefuseOnlyTheFollowerInMemory() throws Exception {
    Path shared = Path.of("/dev/shm");
    assumeTrue(
        Files.isWritable(shared) && MeasuredDirectory.of(shared).fileSystem().equals("tmpfs"),
        "FOLLOWER IN MEMORY SKIPPED: /dev/shm is no writable tmpfs");
    Path memory = Files.createTempDirectory(shared, "node-");
    try (TwoNodes nodes = TwoNodes.start(path("one"), memory, null)) {
      String workload = "- {benchmark: commit, writers: 1, quorum: [3/2/2], placement: hosts}";
      Invocation run =
          Invocation.of(
              "run",
              folder.profile("group", workload),
              "--allow-busy",
              "--hosts",
              file(nodes).toString(),
              "--dir",
              path("data").toString(),
              "--out",
              path("out").toString());
      assertEquals(4, run.code(), run.err());
      assertTrue(run.err().contains("REFUSED  D02 cyrene: the directory is in memory"), run.err());
      assertFalse(run.err().contains("D02 byzantium"), run.err());
      assertFalse(run.err().contains("Passed: fit"), run.err());
    } finally {
      DirectoryTrees.delete(memory);
    }
  }

  @Test
  void shouldRefuseAFollowerWithoutRoomAndRevealNoPath() throws Exception {
    try (TwoNodes nodes = TwoNodes.start(path("one"), path("two"), null)) {
      Hosts hosts = Hosts.read(file(nodes));
      List<Finding> full = HostDiagnoses.of(hosts, Long.MAX_VALUE / 2, true).findings();
      assertEquals(List.of("D03 byzantium", "D03 cyrene"), refusals(full));
      assertFalse(full.toString().contains(folder.path().getFileName().toString()), full::toString);
      HostDiagnoses roomy = HostDiagnoses.of(hosts, 1, true);
      assertEquals(List.of(), refusals(roomy.findings()));
      assertTrue(roomy.text().matches("(?s).*byzantium \\d.*cyrene \\d.*"), roomy.text());
      assertEquals(List.of(), RunDirectory.entries(path("two"), Files::isDirectory));
    }
  }

  @Test
  void shouldWarnOfAHostThatDoesNotAnswerAndRevealNoAddress() throws Exception {
    try (ReservedPort closed = new ReservedPort()) {
      Hosts hosts = Hosts.read(TwoNodes.hosts(path("hosts.yaml"), null, closed.number()));
      List<Finding> findings = HostDiagnoses.of(hosts, 1, true).findings();
      assertEquals(List.of(Finding.NOT_EXAMINED), findings.stream().map(Finding::id).toList());
      assertEquals("byzantium", findings.getFirst().node());
      assertFalse(findings.toString().contains("127.0.0.1"), findings::toString);
    }
  }

  @Test
  void shouldStoreALinkAndAMachineForEachHostWithoutZones() throws Exception {
    try (TwoNodes nodes = TwoNodes.start(path("one"), path("two"), null);
        ReplicaHosts hosts = ReplicaHosts.of(Optional.of(Hosts.read(file(nodes))), null)) {
      RunDirectory run = RunDirectory.createAt(path("out"), Redactor.standard());
      hosts.routes().write(run);
      List<MeasuredRoutes.ToHost> routes = MeasuredRoutes.read(run).routes();
      assertEquals(
          List.of("byzantium", "cyrene"),
          routes.stream().map(MeasuredRoutes.ToHost::node).toList());
      for (MeasuredRoutes.ToHost host : routes) {
        assertNull(host.zone());
        assertTrue(host.route().roundTripNs() > 0 && host.route().bytesPerSecond() > 0);
      }
      assertTrue(hosts.text().startsWith("to byzantium: round trip "), hosts.text());
      assertEquals(Set.of("byzantium", "cyrene"), hosts.environments().keySet());
    }
  }

  private static List<String> refusals(List<Finding> findings) {
    return findings.stream()
        .filter(finding -> finding.severity() == Finding.Severity.REFUSAL)
        .map(finding -> finding.id() + " " + finding.node())
        .toList();
  }

  /** Writes a file of hosts whose nodes have time to answer on a busy machine. */
  private Path file(TwoNodes nodes) throws IOException {
    Path file = nodes.hosts(path("hosts.yaml"), null);
    return Files.writeString(file, Files.readString(file).replace("patience: 1s", "patience: 60s"));
  }

  private Path path(String name) {
    return folder.path().resolve(name);
  }
}
