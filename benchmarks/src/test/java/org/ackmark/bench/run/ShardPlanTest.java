package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.Sharding;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LogProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShardPlanTest {
  @TempDir private Path folder;

  private RunPlan plan(String profile, String... changes) {
    return RunPlan.of(
        SessionOptions.in(folder),
        profile,
        List.of(),
        Change.parse(List.of(changes)),
        List.of(),
        ArmChoice.ONE,
        OptionalLong.empty());
  }

  private Invocation dryRun(String words) {
    return Invocation.of(
        Stream.concat(
                Stream.of(words.split(" ")), Stream.of("--dry-run", "--dir", folder.toString()))
            .toArray(String[]::new));
  }

  @Test
  void shouldChangeNeitherIdsNorTheHashWithOneShard() {
    assertEquals(
        plan("quick").profile().resolvedTree(),
        plan("quick", "workloads.shards=1").profile().resolvedTree());
    assertEquals(
        List.of("group_commit_callbacks-64_1KiB", "group_commit_callbacks-64_1KiB_shards-4"),
        plan("quick", "variants=group", "workloads.shards=1,4").profile().points().stream()
            .map(Point::id)
            .toList());
  }

  @Test
  void shouldShrinkOnlySegmentsThatTheUserHasNotSized() {
    assertTrue(plan("sweep", "workloads.shards=1,4,16,64").neededBytes() < 5L << 30);
    assertTrue(
        plan("tradeoffs", "workloads.shards=64", "workloads.quorum=none").neededBytes() < 1L << 30);
    assertTrue(
        plan("sweep", "workloads.shards=64", "log.segmentBytes=16MiB").neededBytes() > 5L << 30);
  }

  @Test
  void shouldCrashEachLogOnlyOnce() {
    assertEquals(
        plan("quick").bareLogsToCut(), plan("quick", "workloads.shards=4,16").bareLogsToCut());
  }

  @ParameterizedTest
  @ValueSource(strings = {"run", "run tradeoffs", "load", "tune --rate 1k/s"})
  void shouldRefuseReplicasAndShardsWithoutWriters(String command) {
    assertEquals(0, dryRun(command + " --shards 1,4 --variant group").code());
    assertTrue(dryRun(command + " --shards 4 --quorum 3").err().contains("with replicas"));
    assertTrue(dryRun(command + " --shards 1,4 --writers 3").err().contains("--writers 4"));
  }

  /** A provider that says whether it may be sharded. */
  public record Provider(String name, Guarantee guarantee, boolean allowsSeveralInstances)
      implements LogProvider {
    @Override
    public ForeignLog open(Path directory) throws IOException {
      return new PlainFileLog(directory);
    }
  }

  @Test
  void shouldNotOpenAnOwnLogTwiceUnlessItsProviderAllowsIt() {
    Sharding two = new Sharding(2, 1024, Set.of());
    assertEquals(2, two.of(LogSpec.of(new Provider("own", Guarantee.POWER_LOSS, true))).shards());
    assertThrows(
        UsageException.class,
        () -> two.of(LogSpec.of(new Provider("own", Guarantee.POWER_LOSS, false))));
    assertThrows(UsageException.class, () -> two.of(LogSpec.of(new PlainFileProvider())));
  }
}
