package org.ackmark.bench.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.bench.measure.SampleCosts;
import org.ackmark.results.model.Conditions;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.CpuLoss;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Status;
import org.ackmark.results.model.ThreadKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UsualConditionsTest {
  private static final int OBSERVATIONS = 20;
  private static final int VARIANTS = 5;
  private static final int RUNS = 200;
  private static final double QUIET_NS = 200_000;

  /** Medians of one write and its sync in µs, every 3 s, while builds ran on the same disk. */
  private static final int[] RECORDED_US = {
    5932, 11277, 139, 8595, 4307, 2721, 2838, 4444, 8782, 10284, 580, 10124, 7947, 5004, 6001, 3210,
    9910, 6547, 13211, 138, 334, 3040, 1604, 3955, 11135, 191, 4589, 163, 3593, 352, 9829, 3105,
    3998, 315, 6760, 9905, 10535, 33048, 18290, 24441, 5849, 2023, 11915, 11094, 242, 2889, 410,
    1205, 171, 177, 7784, 7885, 6232, 420, 4956, 527, 16666, 21294, 5319, 2948, 7206, 9636, 9915,
    4074
  };

  /** Models of how the time of a write and its sync varies on undisturbed disks. */
  enum Disk {
    QUIET {
      @Override
      IntToDoubleFunction factors(SplittableRandom random) {
        return _ -> Math.exp(0.1 * random.nextGaussian());
      }
    },
    LIVELY {
      @Override
      IntToDoubleFunction factors(SplittableRandom random) {
        return _ -> Math.exp(0.4 * random.nextGaussian());
      }
    },
    JUMPING_BETWEEN_TWO_SPEEDS {
      @Override
      IntToDoubleFunction factors(SplittableRandom random) {
        boolean[] slow = {random.nextBoolean()};
        return _ -> {
          slow[0] ^= random.nextInt(5) == 0;
          return (slow[0] ? 3 : 1) * Math.exp(0.1 * random.nextGaussian());
        };
      }
    },
    DRIFTING {
      @Override
      IntToDoubleFunction factors(SplittableRandom random) {
        return i -> Math.exp(i / 20.0 + 0.1 * random.nextGaussian());
      }
    },
    OUT_OF_BURST_CREDITS_HALFWAY {
      @Override
      IntToDoubleFunction factors(SplittableRandom random) {
        return i -> (i < OBSERVATIONS ? 1 : 10) * Math.exp(0.1 * random.nextGaussian());
      }
    };

    /** The results of the probes, two for each observation. */
    abstract IntToDoubleFunction factors(SplittableRandom random);
  }

  @ParameterizedTest
  @EnumSource
  void shouldMarkNoMoreThanATenthWhereTheDiskItselfMoves(Disk disk) {
    long marked = 0;
    for (int seed = 0; seed < RUNS; seed++) {
      IntToDoubleFunction factors = disk.factors(new SplittableRandom(seed));
      marked += marked(run(i -> QUIET_NS * factors.applyAsDouble(i))).size();
    }
    assertTrue(marked <= RUNS * OBSERVATIONS / 10, marked + " of " + RUNS * OBSERVATIONS);
  }

  @Test
  void shouldMarkNoMoreThanATenthOnADiskThatBuildsUseMeanwhile() {
    int from = RECORDED_US.length - 2 * OBSERVATIONS;
    for (int start = 0; start <= from; start++) {
      int first = start;
      List<Integer> marked = marked(run(i -> 1e3 * RECORDED_US[first + i]));
      assertTrue(marked.size() <= OBSERVATIONS / 10, marked::toString);
    }
  }

  @Test
  void shouldMarkTheObservationDuringWhichSomebodyElseWroteAndHardlyAnyOther() {
    int others = 0;
    for (int seed = 0; seed < RUNS; seed++) {
      IntToDoubleFunction quiet = Disk.QUIET.factors(new SplittableRandom(seed));
      int disturbed = seed % OBSERVATIONS;
      int probe = 2 * disturbed + seed / OBSERVATIONS % 2; // just before it, or just after
      List<Integer> marked =
          marked(run(i -> QUIET_NS * quiet.applyAsDouble(i) * (i == probe ? 5 : 1)));
      assertTrue(marked.contains(disturbed), "seed " + seed);
      others += marked.size() - 1;
    }
    assertTrue(others <= RUNS / 50, others + " others");
  }

  /** Both probes find a quiet disk; only the disk's flush count shows the disturbance. */
  @Test
  void shouldMarkADisturbanceBetweenTheTwoProbes() {
    for (int seed = 0; seed < RUNS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int disturbed = seed % OBSERVATIONS;
      List<Observation> run =
          flushing(i -> 1 + 0.05 * random.nextDouble() + (i == disturbed ? 1 : 0));
      assertEquals(List.of(disturbed), marked(run), "seed " + seed);
    }
    assertEquals(
        "other processes used the disk: 100 syncs per 100 log syncs; up to 20 is typical in this"
            + " run",
        UsualConditions.marked(flushing(i -> i == 3 ? 3 : 2)).get(3).reason());
  }

  @Test
  void shouldNotBlameOthersForAVariantsOwnFlushes() {
    assertEquals(List.of(), marked(flushing(i -> i % VARIANTS == 1 ? 3 : 1)));
    assertEquals(List.of(), marked(flushing(i -> i % 2 == 0 ? 0.3 : 1)), "shared by several syncs");
  }

  /** Each variant four times, with so many flushes for one sync. */
  private static List<Observation> flushing(IntToDoubleFunction flushesPerSync) {
    Conditions quiet = new Conditions(Math.round(QUIET_NS), Math.round(QUIET_NS), 0.0);
    return IntStream.range(0, OBSERVATIONS)
        .mapToObj(i ->
            observation(
                "variant-" + i % VARIANTS,
                quiet,
                SampleCosts.with(
                    SampleCosts.of(1, 1_000, 1, 1, 1_024),
                    flushesPerSync.applyAsDouble(i),
                    null,
                    null)))
        .toList();
  }

  @Test
  void shouldSayWhatWasUnusual() {
    List<Observation> run = run(i -> i == 6 ? 2_000_000 : 200_000 + i);
    assertEquals(
        "the disk did 500 syncs/s before the measurement and 5,000 after; 3,846 to 6,499 is typical"
            + " in this run",
        UsualConditions.marked(run).get(3).reason());
  }

  @Test
  void shouldMarkOnlyALongStallDuringFreePageReporting() {
    List<Observation> run = new ArrayList<>(run(_ -> QUIET_NS));
    String metric = UsualConditions.PAGE_REPORT_STALL;
    run.set(2, run.get(2).withMetrics(new TreeMap<>(Map.of(metric, 5e6))));
    run.set(3, run.get(3).withMetrics(new TreeMap<>(Map.of(metric, 130e6))));
    assertEquals(List.of(3), marked(run));
  }

  @Test
  void shouldNotJudgeAnUnsyncedLogByTheDisk() {
    List<Observation> run = new ArrayList<>(run(_ -> QUIET_NS));
    run.add(observation(new Conditions(null, null, 0.0)));
    assertEquals(List.of(), marked(run));
  }

  @Test
  void shouldMarkLostProcessorTimeEvenWithoutSyncs() {
    List<Observation> run =
        IntStream.range(0, OBSERVATIONS)
            .mapToObj(i -> observation(new Conditions(null, null, i == 4 ? 30.0 : i % 3)))
            .toList();
    assertEquals(List.of(4), marked(run));
    assertTrue(
        UsualConditions.marked(run).get(4).reason().startsWith("the hypervisor withheld 30 %"));
  }

  @Test
  void shouldKeepStealThatARowMayHaveProvoked() {
    List<Observation> run = new ArrayList<>(run(_ -> QUIET_NS));
    Conditions stolen = new Conditions(null, null, 30.0);
    run.add(window("direct").conditions(stolen).time(Instant.EPOCH, 250_000_000).ok());
    run.add(window("sync").ok());
    run.add(window("sync").conditions(stolen).ok());
    assertEquals(List.of(OBSERVATIONS + 2), marked(run), "once, and for long");
    run.add(window("sync").conditions(stolen).ok());
    assertEquals(List.of(), marked(run));
  }

  @Test
  void shouldNotBlameTheHypervisorForAQuota() {
    Observation throttled =
        window("sync")
            .conditions(new Conditions(null, null, 30.0))
            .metric(Metric.THROTTLED_CORES, 0.3)
            .ok();
    assertTrue(UsualConditions.of(run(_ -> QUIET_NS)).reason(throttled).startsWith("a CPU quota"));
  }

  @Test
  void shouldMarkCompetitionThatLastsTheWholeRunUnlessArmsShareIt() {
    ObservationBuilder starved = window("memory").metric(Metric.CPU_COMPETITION_PERCENT, 75);
    assertEquals(OBSERVATIONS, marked(Collections.nCopies(OBSERVATIONS, starved.ok())).size());
    assertEquals(Limit.Cause.PROCESSOR, CpuLoss.limit(starved.ok()).orElseThrow().cause());
    assertEquals(List.of(), marked(List.of(starved.arm("candidate").ok())));
    assertEquals(
        List.of(),
        marked(List.of(window("memory").metric(Metric.CPU_COMPETITION_PERCENT, 5).ok())));
  }

  @Test
  void shouldNotJudgeALocalLogByTheSharedFlushesOfItsReplicatedRow() {
    List<Observation> run = new ArrayList<>(flushing(_ -> 1));
    Parameters three =
        Parameters.of(new Replication("log", 3, 2, 2, "SYNCED", "processes").parameters());
    Cost cost = SampleCosts.of(1, 1_000, 1, 1, 1_024);
    run.add(window("sync").cost(SampleCosts.with(cost, 2.0, null, null)).ok());
    run.add(window("sync", three).cost(SampleCosts.with(cost, 1.0, null, null)).ok());
    assertEquals(List.of(), marked(run));
    run.add(window("sync").cost(SampleCosts.with(cost, 1.0, null, null)).ok());
    assertEquals(List.of(OBSERVATIONS), marked(run));
  }

  @Test
  void shouldNotCallAProcessorDisturbedThatIsAlwaysShared() {
    List<Observation> run =
        IntStream.range(0, OBSERVATIONS)
            .mapToObj(i -> observation(new Conditions(null, null, 20.0 + 3 * (i % 5))))
            .toList();
    assertEquals(List.of(), marked(run));
  }

  @Test
  void shouldNotPretendToKnowWhatIsUsualFromAFewProbes() {
    assertEquals(List.of(), marked(run(i -> i == 0 ? 9e6 : QUIET_NS).subList(0, 3)));
    assertEquals(List.of(0), marked(run(i -> i == 0 ? 9e6 : QUIET_NS).subList(0, 4)));
  }

  @Test
  void shouldKeepOtherStatusesAndReasons() {
    Observation stopped = run(_ -> QUIET_NS).getFirst().disturbed("the run was stopped");
    List<Observation> run = Stream.concat(run(_ -> 50).stream(), Stream.of(stopped)).toList();
    assertEquals("the run was stopped", UsualConditions.marked(run).getLast().reason());
  }

  private static List<Integer> marked(List<Observation> run) {
    List<Observation> marked = UsualConditions.marked(run);
    return IntStream.range(0, marked.size())
        .filter(i -> marked.get(i).status() == Status.DISTURBED)
        .boxed()
        .toList();
  }

  private static List<Observation> run(IntToDoubleFunction probesNs) {
    return IntStream.range(0, OBSERVATIONS)
        .mapToObj(i ->
            observation(
                new Conditions(
                    Math.round(probesNs.applyAsDouble(2 * i)),
                    Math.round(probesNs.applyAsDouble(2 * i + 1)),
                    0.0)))
        .toList();
  }

  private static Observation observation(Conditions conditions) {
    return observation("group", conditions, SampleCosts.of(1, 1_000, 1, 1, 1_024));
  }

  private static Observation observation(String variant, Conditions conditions, Cost cost) {
    return window(variant).cost(cost).conditions(conditions).ok();
  }

  private static ObservationBuilder window(String variant) {
    return window(variant, Parameters.none());
  }

  private static ObservationBuilder window(String variant, Parameters params) {
    Point point =
        new Point("commit", variant, Guarantee.POWER_LOSS, 1, ThreadKind.PLATFORM, 1024, params);
    return Observation.of(point, 0, 0)
        .time(Instant.EPOCH, 1_000_000_000)
        .cost(SampleCosts.of(1, 1_000, 1, 1, 1_024));
  }
}
