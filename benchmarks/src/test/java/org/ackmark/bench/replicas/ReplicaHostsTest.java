package org.ackmark.bench.replicas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.replicas.HostList.Described;
import org.ackmark.bench.replicas.node.ControlMessage;
import org.ackmark.bench.replicas.node.Names;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.environment.HostLink;
import org.ackmark.results.model.environment.NetworkInterface;
import org.ackmark.results.model.environment.NetworkLink;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaHostsTest {
  private static final String BUILD = "1 (commit abc, content 123)";

  private static Described node(int id, String identity, String version, long aheadMs) {
    return new Described(
        Names.node(id),
        new ControlMessage.Description(version, identity, "disk-" + identity, 0, "{}"),
        TimeUnit.MILLISECONDS.toNanos(aheadMs),
        "eth0");
  }

  @ParameterizedTest
  @CsvSource({"full, 10000, false", "full, , false", "half, 1000, true", "full, 100, true"})
  void shouldNotPassAPoorLinkAtEitherEnd(String duplex, Integer mbps, boolean poor) {
    NetworkLink state = new NetworkLink("up", duplex, null, null, null, null);
    NetworkInterface end = new NetworkInterface("eth0", true, null, null, mbps, 1500, state);
    assertEquals(poor, ReplicaHosts.isPoor(new HostLink(end, null, 1, 1, false)));
    assertEquals(poor, ReplicaHosts.isPoor(new HostLink(null, end, 1, 1, false)));
  }

  @Test
  void shouldAcceptDistinctNodes() {
    List<Described> nodes = List.of(node(1, "a", BUILD, 0), node(2, "b", BUILD, -400));
    ReplicaHosts.requireAlike(nodes, BUILD);
    assertEquals(List.of(), ReplicaHosts.findings(nodes, "disk-here"));
  }

  @Test
  void shouldRefuseTwoNodesWithOneIdentity() {
    List<Described> nodes = List.of(node(1, "a", BUILD, 0), node(2, "a", BUILD, 0));
    String sentence =
        assertThrows(UsageException.class, () -> ReplicaHosts.requireAlike(nodes, BUILD))
            .getMessage();
    assertTrue(sentence.contains("use the same data directory, or copies of it"), sentence);
  }

  @Test
  void shouldRefuseVersionsThatDiffer() {
    List<Described> nodes = List.of(node(1, "a", BUILD, 0), node(2, "b", "2", 0));
    String sentence =
        assertThrows(UsageException.class, () -> ReplicaHosts.requireAlike(nodes, BUILD))
            .getMessage();
    assertTrue(sentence.contains("runs ackmark 2, but this machine runs 1"), sentence);
  }

  @Test
  void shouldRefuseAnotherBuildOfTheSameVersion() {
    for (String other :
        List.of(
            "1", "1 (commit abd, content 123)", "1 (commit abc, content 124)", "1 (content 124)")) {
      List<Described> nodes = List.of(node(1, "a", other, 0));
      assertThrows(UsageException.class, () -> ReplicaHosts.requireAlike(nodes, BUILD), other);
    }
    ReplicaHosts.requireAlike(List.of(node(1, "a", "1 (content 123)", 0)), BUILD);
  }

  @Test
  void shouldWarnOfAClockThatIsFiveSecondsOff() {
    List<Described> nodes = List.of(node(1, "a", BUILD, 5_000), node(2, "b", BUILD, -5_000));
    List<Finding> findings = ReplicaHosts.findings(nodes, "disk-here");
    assertEquals(List.of("H01", "H01"), findings.stream().map(Finding::id).toList());
    assertTrue(findings.get(0).evidence().contains("5.0 s ahead of"), findings.toString());
    assertTrue(findings.get(1).evidence().contains("5.0 s behind"), findings.toString());
  }

  @Test
  void shouldWarnOfReplicasThatShareADisk() {
    List<Described> nodes = List.of(node(1, "a", BUILD, 0), node(2, "b", BUILD, 0));
    List<Finding> findings = ReplicaHosts.findings(nodes, "disk-b");
    assertEquals(List.of("H02"), findings.stream().map(Finding::id).toList());
  }
}
