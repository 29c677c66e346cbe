package org.ackmark.bench.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListsTest {
  @TempDir Path folder;

  private static List<LogSpec> logs(String profile, String... changes) {
    return ProfileReader.read(profile, List.of(changes)).points().stream()
        .map(Point::log)
        .distinct()
        .toList();
  }

  private static WalOptions async(String profile, String... changes) {
    return logs(profile, changes).stream()
        .filter(it -> it.name().startsWith("async"))
        .toList()
        .getLast()
        .options()
        .orElseThrow();
  }

  @Test
  void shouldSortValuesByQuantityAndRepeatOnlyTheLogsThatReadThem() {
    assertEquals(
        List.of("sync", "group-100us", "group-500us", "group-1ms", "group-auto"),
        logs("quick", "variants=sync,group", "group.maxDelay=auto,1ms,100us,500us").stream()
            .map(LogSpec::name)
            .toList());
  }

  @Test
  void shouldRunAllValuesInAWorkloadThatNamesTheirLog() {
    assertEquals(
        2 * ProfileReader.read("full").onlyVariants(List.of("group")).points().size(),
        ProfileReader.read("full", List.of("group.siblings=1,9"))
            .onlyVariants(List.of("group"))
            .points()
            .size());
  }

  @Test
  void shouldLetTheLagFollowTheIntervalUnlessItIsSet() {
    assertEquals(20_000_000_000L, async("quick", "async.interval=10s").lagNs());
    assertTrue(async("quick", "async.interval=10ms,10s").lagBytes() > 10L << 30);
    WalOptions set =
        async("quick", "async.interval=1s,10s", "async.maxLag=15s", "async.maxLagBytes=1MiB");
    assertEquals(List.of(15_000_000_000L, 1L << 20), List.of(set.lagNs(), set.lagBytes()));
    assertThrows(
        UsageException.class, () -> async("quick", "async.interval=1s,10s", "async.maxLag=5s"));
  }

  @Test
  void shouldNotLoosenTheLimitsOfAFileThatWasValid() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("own.yaml"), "extends: quick\nasync: {interval: 50ms, maxLag: 100ms}\n");
    assertEquals(4L << 20, async(file.toString()).lagBytes());
    assertEquals(4L << 20, async("quick", "async.interval=5ms").lagBytes());
  }

  @Test
  void shouldBringProcessesForAFaultUnlessTheUserPlacedTheReplicas() {
    assertEquals(
        List.of(Placement.PROCESSES),
        logs("tradeoffs", "workloads.fault=none,down").stream()
            .flatMap(it -> it.replication().stream())
            .map(it -> it.placement())
            .distinct()
            .toList());
    assertThrows(
        UsageException.class,
        () -> logs("tradeoffs", "workloads.fault=down", "workloads.placement=loopback"));
  }

  @Test
  void shouldTakeListsOfLinksZonesAndLeaders() {
    assertEquals(
        5,
        logs(
                "quick",
                "variants=group",
                "workloads.quorum=none,3",
                "workloads.delay=0s,1ms",
                "workloads.loss=0,5")
            .size());
    assertEquals(
        List.of("rack", "a", "c"),
        logs(
                "quorum-zones",
                "workloads.zones=rack,three-zones",
                "workloads.leader=a,c",
                "workloads.failures=none")
            .stream()
            .map(it -> it.replication().orElseThrow().zoning().orElseThrow().leader())
            .toList());
    assertThrows(UsageException.class, () -> logs("quorum-zones", "workloads.leader=a,x"));
  }
}
