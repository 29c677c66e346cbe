package org.ackmark.results.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.ackmark.results.HostUse;
import org.ackmark.results.Limit;
import org.ackmark.results.Replication;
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

    Host(String name) {
      this.name = name;
    }

    HostUse use(Double reply, double bytes) {
      return new HostUse(
          name,
          null,
          syncNs,
          50.0,
          reply,
          reply,
          0.0,
          bytes,
          null,
          null,
          usedCpus,
          2.0,
          throttledPercent);
    }

    HostUse follower() {
      return use(replyNs, bytesPerSecond).withLink(capacity, roundTripNs);
    }
  }

  private HostBottleneck at(int w) {
    HostUse leader = athens.use(null, byzantium.bytesPerSecond + cyrene.bytesPerSecond);
    return new HostBottleneck(
        List.of(leader, byzantium.follower(), cyrene.follower()),
        new Replication("log", 3, 4 - w, w, "SYNCED", "hosts"));
  }

  private void assertNames(Limit.Cause cause, String host, int w, double p50Ns) {
    Limit limit = at(w).limit(p50Ns).orElseThrow();
    assertEquals(cause + " " + host, limit.cause() + " " + limit.host(), limit.details());
  }

  @Test
  void shouldNameNoHostIfAllAreAlike() {
    cyrene.syncNs = 2 * MS;
    cyrene.replyNs = 2.5 * MS;

    assertNames(Limit.Cause.SYNC_TIME, null, 3, 3 * MS);
    assertEquals(Optional.empty(), at(3).slowest());
    assertEquals(Optional.empty(), at(3).limit(100 * MS), "the hosts do not explain this");
  }

  @Test
  void shouldNameASlowDiskOnlyIfCommitsWaitForIt() {
    cyrene.syncNs = 50 * MS;
    cyrene.replyNs = 51 * MS;

    assertNames(Limit.Cause.SYNC_TIME, "cyrene", 3, 52 * MS);
    assertNames(Limit.Cause.SYNC_TIME, null, 2, 2 * MS);
    String said = at(2).slowest().orElseThrow();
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
    assertEquals(Limit.WIDER_LINK, at(3).limit(41 * MS).orElseThrow().advice());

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

    assertNames(Limit.Cause.LINK_BANDWIDTH, "athens", 3, 41 * MS);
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
    Replication all = new Replication("log", 3, 1, 3, "SYNCED", "hosts");

    assertEquals(Optional.empty(), new HostBottleneck(hosts, all).limit(2 * MS));
  }
}
