package org.ackmark.results.show.report;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashSamples;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.PooledTails;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.Samples;
import org.ackmark.results.model.Status;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.show.report.view.Distribution;
import org.ackmark.results.show.report.view.LatencySeries;
import org.ackmark.results.show.report.view.PointResult;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.store.latency.Timing;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A run in memory that lacks whatever a real one can lack. For one thread. */
public final class RunWithHoles {
  private static final long[] DELAYS_NS = {0, 200_000, 1_000_000};
  private static final Map<String, Guarantee> LOGS = new LinkedHashMap<>();

  static {
    LOGS.put("sync", Guarantee.POWER_LOSS);
    LOGS.put("group", Guarantee.POWER_LOSS);
    LOGS.put("async", Guarantee.PROCESS_CRASH);
    LOGS.put("buffered", Guarantee.PROCESS_CRASH);
    LOGS.put("memory", Guarantee.NOTHING);
  }

  private final Random random;
  private final List<PointResult> points = new ArrayList<>();

  /** The number of blocks and the failure rate vary from run to run. */
  private final int blocks;

  private final double trouble;

  public RunWithHoles(Random random) {
    this.random = random;
    this.blocks = 1 + random.nextInt(3);
    this.trouble = random.nextInt(3) * 0.15;
  }

  public RunView view() {
    for (int writers : new int[] {1, 64}) {
      LOGS.forEach((log, guarantee) -> {
        if (!chance(trouble)) {
          add(Samples.point(log, guarantee, writers), 0);
        }
      });
    }
    if (chance(0.4)) {
      for (long delayNs : DELAYS_NS) {
        add(Samples.point("wait-" + delayNs, Guarantee.POWER_LOSS, 64), delayNs);
      }
    }
    for (int rate : chance(0.5) ? new int[] {1_000, 2_000, 4_000, 8_000} : new int[0]) {
      Parameters params = Parameters.of(Map.of("ratePerSecond", (double) rate));
      add(
          new Point("load", "group", Guarantee.POWER_LOSS, 9, ThreadKind.CALLBACKS, 256, params),
          0);
    }
    if (points.isEmpty()) {
      add(Samples.group(), 0);
    }
    List<Observation> all = points.stream().flatMap(point -> point.all().stream()).toList();
    Losses losses = chance(0.5) ? losses() : Losses.unknown();
    LossEvidence evidence = new LossEvidence(losses, ReplicaLosses.NONE, List.of());
    return new RunView(
        Path.of("run"),
        run(),
        Optional.empty(),
        List.of(),
        List.of(),
        all,
        points,
        List.of(),
        List.of(),
        losses,
        ReplicaLosses.NONE,
        Optional.empty(),
        List.of(),
        List.of(),
        Tradeoffs.of(all, evidence, PooledTails.NONE));
  }

  /** Its profile maps all labels with a delay to one variant. */
  private static Run run() {
    ObjectNode profile = JsonNodeFactory.instance.objectNode();
    var variants = profile.putArray("variants");
    for (long delayNs : DELAYS_NS) {
      variants.addObject().put("label", "wait-" + delayNs).put("variant", "waits");
    }
    return Run.started(
        "holes", 1, "0.1.0", "holes", profile, 42, List.of("run"), null, Samples.START);
  }

  private static Losses losses() {
    return new Losses(
        List.of(
            CrashSamples.result(
                row(CrashSamples.log("sync", Guarantee.POWER_LOSS), 0),
                row(CrashSamples.log("group", Guarantee.POWER_LOSS), 0),
                row(CrashSamples.async(), 18),
                row(CrashSamples.log("buffered", Guarantee.PROCESS_CRASH), 90))));
  }

  private static CrashRow row(CrashedLog log, int lostMs) {
    return CrashRow.of(
        log,
        CrashClass.POWER,
        "ext4",
        lostMs == 0 ? CrashSamples.nothingLost(24) : CrashSamples.lost(100, lostMs));
  }

  private boolean chance(double share) {
    return random.nextDouble() < share;
  }

  private void add(Point point, long delayNs) {
    double rate = Math.pow(10, 1 + 4 * random.nextDouble());
    Double syncs = chance(trouble) ? null : Double.valueOf(random.nextInt(5) / 4.0);
    boolean fewCommits = chance(trouble);
    List<Observation> all =
        IntStream.range(0, blocks)
            .mapToObj(block -> observation(point, block, delayNs, rate, syncs, fewCommits))
            .toList();
    Map<Timing, Distribution> times =
        point.benchmark().equals("load") || chance(trouble)
            ? Map.of()
            : Map.of(Timing.SERVICE, distribution());
    List<LatencySeries> courses =
        all.getFirst().status() == Status.SKIPPED ? List.of() : List.of(course(all.getFirst()));
    points.add(new PointResult(Summary.of(all).getFirst(), all, times, courses));
  }

  private Observation observation(
      Point point, int block, long delayNs, double rate, Double syncs, boolean fewCommits) {
    var builder =
        Samples.observation(point, block).knobs(Parameters.of(Map.of("groupDelayNs", delayNs)));
    Status status = chance(trouble) ? List.of(Status.values()).get(random.nextInt(5)) : Status.OK;
    if (status == Status.SKIPPED) {
      return builder.skipped("not here");
    }
    double perSecond = rate * (0.9 + 0.2 * random.nextDouble());
    long p50Ns = 1 + (long) (1e9 / perSecond);
    builder
        .cost(new Cost(100L, perSecond, 1.0, syncs, 300.0, null, null, null, null, null))
        .latency(
            new Latency(p50Ns, fewCommits ? null : p50Ns * 2, null, p50Ns * 9, "too few commits"))
        .metric("responseP50Ns", (double) p50Ns);
    if (!fewCommits) {
      builder.metric("responseP99Ns", p50Ns * 2.0);
    }
    return switch (status) {
      case OK -> builder.ok();
      case DISTURBED -> builder.disturbed("the disk moved");
      case MISSED -> builder.missed("too slow");
      default -> builder.failed("EIO");
    };
  }

  /** Returns a distribution that ends at a random quantile. */
  private Distribution distribution() {
    List<Distribution.Step> steps = new ArrayList<>();
    double ns = 1_000 + random.nextInt(1_000_000);
    double furthest = Math.pow(10, 1 + random.nextInt(3));
    for (double oneIn : new double[] {Distribution.MEDIAN, 10, 100, 1000}) {
      if (oneIn <= furthest) {
        steps.add(new Distribution.Step(oneIn, ns));
        ns *= 1 + 20 * random.nextDouble();
      }
    }
    return new Distribution(10_000, Math.round(ns), steps);
  }

  private LatencySeries course(Observation observation) {
    double stall = chance(0.1) ? 50 : 1;
    List<LatencySeries.Interval> intervals = new ArrayList<>();
    for (int second = 0; second < 6; second++) {
      long longest = chance(trouble) ? 0 : 1_000 + random.nextInt(2_000);
      long maxNs = second == 3 ? Math.round(longest * stall) : longest;
      long count = longest == 0 ? 0 : 100;
      intervals.add(
          new LatencySeries.Interval(
              second, 1, count, maxNs, null, count == 0 ? Map.of() : Map.of(3, 1L)));
    }
    return new LatencySeries(observation, Timing.SERVICE, 0, intervals);
  }
}
