package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.objective.ReplicaTerms;
import org.ackmark.bench.objective.ReplicaTerms.Failures;
import org.ackmark.bench.objective.ZoneTerms;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.replicas.spec.Zones;
import org.ackmark.results.Limit;
import org.ackmark.results.Limit.Cause;
import org.ackmark.results.Metric;
import org.ackmark.wal.Level;
import org.junit.jupiter.api.Test;

class ReplicaBottleneckTest {
  private static final Map<Metric, Double> SLOW_PROBE =
      Map.of(Metric.P50_NS, 1.7e6, Metric.NETWORK_P50_NS, 1.2e6);
  private static final ReplicaTerms THREE = ReplicaTerms.parse("3", Failures.ALL, Placement.HOSTS);

  private static Optional<Cause> cause(ReplicaTerms terms, boolean remoteHosts) {
    Replication on = terms.replication(Level.RECEIVED);
    return ReplicaBottleneck.of(on, SLOW_PROBE, null, remoteHosts).map(Limit::cause);
  }

  private static ReplicaTerms in(String zones) {
    return THREE.in(new ZoneTerms(Zones.read(zones), Optional.empty()));
  }

  private static Hosts hostAt(String address) {
    return new Hosts(
        List.of(new Hosts.Host(1, address, 7400, null, null, null, null)), null, null, 1, null);
  }

  @Test
  void coldNodesOnLoopbackAreNotTheNetwork() {
    assertEquals(Optional.empty(), cause(THREE, false));
    assertEquals(Optional.of(Cause.NETWORK), cause(THREE, true));
    List.of("127.0.0.1", "localhost", "::1").forEach(it -> assertFalse(hostAt(it).anyRemote(), it));
    assertTrue(hostAt("127.example").anyRemote());
  }

  @Test
  void coldNodesBehindAShortEmulatedLinkAreNotTheNetwork() {
    assertEquals(Optional.empty(), cause(in("rack"), false));
    assertEquals(Optional.of(Cause.NETWORK), cause(in("three-zones"), false));
  }
}
