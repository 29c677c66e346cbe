package org.ackmark.bench.replicas.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.profile.ProfileReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdTest {
  private static final String METRICS =
      """
      # TYPE etcd_server_is_leader gauge
      etcd_server_is_leader_of_something 0
      etcd_server_is_leader 1
      etcd_server_proposals_committed_total 1.234567e+06
      etcd_disk_wal_fsync_duration_seconds_count 100
      etcd_disk_backend_commit_duration_seconds_count 7
      """;

  @Test
  void syncsOfTheDatabaseAreNotForgotten() throws IOException {
    assertEquals(new EtcdMetrics(true, 1_234_567, 114), EtcdMetrics.parse(METRICS));
  }

  @Test
  void aRenamedMetricIsNotCountedAsZero() {
    String renamed = METRICS.replace("wal_fsync", "wal_sync");
    IOException e = assertThrows(IOException.class, () -> EtcdMetrics.parse(renamed));
    assertTrue(e.getMessage().contains("wal_fsync"), e.getMessage());
  }

  @Test
  void onlyAnExecutableFileCountsAsInstalled(@TempDir Path folder) throws IOException {
    Path file = Files.createFile(folder.resolve("etcd"));
    String path = "/no/such/folder::" + folder;
    assertEquals(Optional.empty(), EtcdProgram.in(path));
    assertTrue(file.toFile().setExecutable(true));
    assertEquals(Optional.of(new EtcdProgram(file)), EtcdProgram.in(path));
  }

  @ParameterizedTest
  @CsvSource({
    "quorum=3/1/3, 'always syncs on a majority: for n=3, use level ''synced'' and quorum 3/2/2'",
    "level=written, 'always syncs on a majority: for n=3, use level ''synced'' and quorum 3/2/2'",
    "placement=one-process, --processes 3",
    "delay=1ms, which protocol 'etcd' does not support",
    "fault=down, which protocol 'etcd' does not support"
  })
  void whatEtcdWouldIgnoreIsRefused(String change, String words) {
    List<String> changes = List.of("workloads.protocol=etcd", "workloads." + change);
    UsageException e =
        assertThrows(UsageException.class, () -> ProfileReader.read("quorum-peers", changes));
    assertTrue(e.getMessage().contains(words), e.getMessage());
  }

  @Test
  void amongOtherQuorumsAndLevelsEtcdTakesItsOwn() {
    Profile profile =
        ProfileReader.read(
            "quorum-peers",
            List.of("workloads.quorum=3/2/2,3/1/3", "workloads.level=written,synced"));
    assertEquals(
        List.of("etcd etcd-3-2-2-synced-processes"),
        profile.onlyVariants(List.of("etcd")).points().stream().map(p -> p.log().label()).toList());
  }

  @Test
  void onlyRatisGetsItsLongWarmUp() {
    Profile profile =
        ProfileReader.read(
            "quorum-peers", List.of("observation.warmUp=1ms", "observation.ratisWarmUp=2ms"));
    List<Point> points = profile.points();
    assertEquals(
        List.of("group", "ratis", "etcd"), points.stream().map(p -> p.log().name()).toList());
    assertEquals(
        List.of(1_000_000L, 2_000_000L, 1_000_000L),
        points.stream().map(profile.limits()::warmUpOf).map(WarmUp::ns).toList());
  }
}
