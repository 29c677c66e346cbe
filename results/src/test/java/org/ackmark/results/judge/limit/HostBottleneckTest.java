package org.ackmark.results.judge.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Observation;
import org.junit.jupiter.api.Test;

class HostBottleneckTest {
  private static final double MS = 1e6;
  private static final double GIGABIT = 125e6;

  private final Host athens = new Host("athens");
  private final Host byzantium = new Host("byzantium");
  private final Host cyrene = new Host("cyrene");

  /** A sound host on a fast link, until a test changes it. */
  private static final class Host {
    final String name;
    double syncNs = MS;
    double replyNs = 1.5 * MS;
    double roundTripNs = 0.1 * MS;
    double bytesPerSecond = 2e6;
    double capacity = GIGABIT;
    double usedCpus = 0.5;
    double throttledPercent;
    double diskPercent = 50;

    Host(String name) {
      this.name = name;
    }

    HostUse use(Double reply, double bytes) {
      return new HostUse(
          name,
          null,
          syncNs,
          diskPercent,
          reply,
          reply,
          0.0,
          bytes,
          null,
          null,
          usedCpus,
          2.0,
          throttledPercent,
          null);
    }

    HostUse follower() {
      return use(replyNs, bytesPerSecond).withLink(capacity, roundTripNs);
    }
  }

  private Double leaderCapacity;

  private Observation at(int w, double commitNs) {
    HostUse leader =
        athens
            .use(null, byzantium.bytesPerSecond + cyrene.bytesPerSecond)
            .withLinkCapacityBytesPerSecond(leaderCapacity);
    return on(List.of(leader, byzantium.follower(), cyrene.follower()), w, commitNs);
  }

  private static Observation on(List<HostUse> hosts, int w, double commitNs) {
    Window window = new Window();
    window.replicas = 3;
    window.w = w;
    window.hosts = hosts;
    window.rate = 1e9 * window.writers / commitNs;
    window.syncNs = hosts.getFirst().syncNs();
    window.smallSyncNs = window.syncNs;
    window.diskBytesPerSecond = 5e9;
    return window.builder().ok();
  }

  private Optional<String> slowest(int w) {
    return HostBottleneck.slowestOf(List.of(at(w, 2 * MS)));
  }

  private void assertNames(Limit.Cause cause, String host, int w, double commitNs) {
    Limit limit = HostBottleneck.of(at(w, commitNs)).orElseThrow();
    assertEquals(cause + " " + host, limit.cause() + " " + limit.host(), limit.details());
  }

  @Test
  void shouldNameNoHostIfAllAreAlike() {
    cyrene.syncNs = 2 * MS;
    cyrene.replyNs = 2.5 * MS;

    assertNames(Limit.Cause.SYNC_TIME, null, 3, 3 * MS);
    assertEquals(Optional.empty(), slowest(3));
    for (Host host : List.of(athens, byzantium, cyrene)) {
      host.diskPercent = 2;
      host.usedCpus = 0.02;
    }
    assertEquals(
        Optional.empty(), HostBottleneck.of(at(3, 100 * MS)), "the hosts do not explain this");
  }

  @Test
  void shouldNameASlowDiskOnlyIfCommitsWaitForIt() {
    cyrene.syncNs = 50 * MS;
    cyrene.replyNs = 51 * MS;
    cyrene.diskPercent = 98;

    assertNames(Limit.Cause.SYNC_TIME, "cyrene", 3, 52 * MS);
    assertNames(Limit.Cause.SYNC_TIME, null, 2, 2 * MS);
    String said = slowest(2).orElseThrow();
    assertTrue(said.contains(" took 50.0 ms on cyrene"), said);
    assertTrue(said.startsWith("The slowest follower is cyrene"), said);
    assertTrue(
        said.contains("until another follower fails; then a commit takes at least 51"), said);
  }

  @Test
  void shouldNameTheLeadersDisk() {
    athens.syncNs = 20 * MS;

    assertNames(Limit.Cause.SYNC_TIME, "athens", 3, 21 * MS);
  }

  @Test
  void shouldNotTakeAFullLinkForALongOne() {
    byzantium.replyNs = 40 * MS;
    byzantium.capacity = 2.2e6;
    assertNames(Limit.Cause.LINK_BANDWIDTH, "byzantium", 3, 41 * MS);
    assertFalse(ResourceRule.of(at(3, 41 * MS)).advice().contains("in flight"));

    byzantium.capacity = GIGABIT;
    byzantium.roundTripNs = 38 * MS;
    assertNames(Limit.Cause.NETWORK, "byzantium", 3, 41 * MS);
  }

  @Test
  void shouldNotBelieveAProbeThatTheRepliesContradict() {
    cyrene.roundTripNs = 10 * MS;
    cyrene.replyNs = 1.2 * MS;
    byzantium.replyNs = 1.1 * MS;

    assertNames(Limit.Cause.SYNC_TIME, null, 3, 1.3 * MS);
  }

  @Test
  void shouldFindThatBothFollowersShareTheLeadersLink() {
    for (Host follower : List.of(byzantium, cyrene)) {
      follower.replyNs = 40 * MS;
      follower.capacity = 4.4e6;
    }
    leaderCapacity = 4.4e6;
    assertNames(Limit.Cause.LINK_BANDWIDTH, "athens", 3, 41 * MS);
    leaderCapacity = 8.8e6;
    assertNotEquals(Limit.Cause.LINK_BANDWIDTH, ResourceRule.of(at(3, 41 * MS)).cause());
  }

  @Test
  void shouldNameAFullCardAlthoughTheRoundTripIsLongToo() {
    for (Host follower : List.of(byzantium, cyrene)) {
      follower.replyNs = 8 * MS;
      follower.roundTripNs = 6 * MS;
    }
    assertNames(Limit.Cause.NETWORK, null, 2, 8 * MS);
    leaderCapacity = 4.4e6;
    assertNames(Limit.Cause.LINK_BANDWIDTH, "athens", 2, 8 * MS);
  }

  @Test
  void shouldBlameAQuotaForTheSyncsThatItStretches() {
    cyrene.syncNs = 10 * MS;
    cyrene.replyNs = 20 * MS;
    cyrene.throttledPercent = 70;

    assertNames(Limit.Cause.CPU_QUOTA, "cyrene", 3, 21 * MS);
  }

  @Test
  void shouldNameNothingIfTooFewHostsWereMeasured() {
    List<HostUse> hosts =
        List.of(
            athens.use(null, 0), byzantium.follower(), HostUse.lost("cyrene", "stopped answering"));
    assertEquals(Optional.empty(), HostBottleneck.of(on(hosts, 3, 2 * MS)));
  }
}
