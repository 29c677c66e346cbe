package org.ackmark.results.judge.tradeoff;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.ackmark.results.judge.answer.Answers;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.results.judge.crash.ReplicaLoss.Fate;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Samples;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.show.report.RunSections;
import org.ackmark.results.show.table.ResultTable;
import org.ackmark.results.text.TableStyle;

/** A run of the store on four logs, alone and on three and five replicas, with its crash tests. */
public final class StoreRun {
  private static final Map<String, Long> RATES =
      Map.of("sync", 6_000L, "group", 120_000L, "async", 200_000L, "mmap", 260_000L);

  public final List<Observation> observations = new ArrayList<>();
  public final List<ReplicaLoss> losses = new ArrayList<>();

  public static StoreRun ofTwelveRows(long seed) {
    StoreRun run = new StoreRun();
    Random random = new Random(seed);
    for (int n : List.of(1, 3, 5)) {
      for (String variant : List.of("sync", "group", "async", "mmap")) {
        long rate = RATES.get(variant) / n;
        run.add(variant, n, n / 2 + 1, random.longs(8, rate * 9 / 10, rate * 11 / 10).toArray());
      }
    }
    Collections.shuffle(run.observations, random);
    return run;
  }

  /** Adds a row that passed its tests; alone if {@code n} is 1. */
  public StoreRun add(String variant, int n, int w, long... rates) {
    for (int block = 0; block < rates.length; block++) {
      observations.add(window(point(variant, n, w, 64), block, rates[block]).ok());
      observations.add(
          window(point(variant, n, w, 1), block, 5_000)
              .latency(Samples.latency(n * 150_000L))
              .ok());
    }
    for (ReplicaLoss.Failure failure : ReplicaLoss.Failure.values()) {
      losses.add(loss(variant, n, w, failure, null));
    }
    return this;
  }

  /** Gives each measurement a limit and a client p99, which is far higher for mmap. */
  public StoreRun limitedBy(Function<Observation, Limit> limit) {
    observations.replaceAll(it -> {
      var metrics = new TreeMap<>(it.metrics());
      metrics.put(Metric.CORES.label(), 2.0);
      metrics.put(Metric.CLIENT_P99_NS.label(), it.point().variant().equals("mmap") ? 693e6 : 4e6);
      return it.withMetrics(metrics).withLimit(limit.apply(it));
    });
    return this;
  }

  public static ReplicaLoss loss(
      String variant, int n, int w, ReplicaLoss.Failure failure, String violation) {
    boolean loses = failure == ReplicaLoss.Failure.POWER && !synced(variant);
    int machines = Replication.mayFail(n, w, synced(variant));
    Fate fate =
        switch (failure) {
          case PROCESS -> Fate.KILLED;
          case POWER -> Fate.BACK;
          case MACHINE -> machines > 0 ? Fate.AWAY_OR_BACK : Fate.AWAY;
        };
    return new ReplicaLoss(
        new ReplicaLoss.Log(variant, n, w, level(variant)),
        n == 1,
        IntStream.range(0, fate.mayStayAway() ? Math.max(1, machines) : n).boxed().toList(),
        fate,
        4,
        40,
        loses ? 9 : 0,
        null,
        null,
        null,
        loses && variant.equals("async"),
        violation,
        null);
  }

  public static ObservationBuilder window(Point point, int block, long rate) {
    return Samples.observation(point, block)
        .cost(Samples.cost(rate, Replication.of(point).map(Replication::replicas).orElse(1)))
        .latency(Samples.latency(1_500_000))
        .knobs(Samples.knobs(point.variant()));
  }

  public static Point point(String variant, int n, int w, int writers) {
    return new Point(
        "store-put",
        variant,
        synced(variant) ? Guarantee.POWER_LOSS : Guarantee.PROCESS_CRASH,
        writers,
        writers == 1 ? ThreadKind.PLATFORM : ThreadKind.CALLBACKS,
        1024,
        n == 1
            ? Parameters.none()
            : Parameters.of(
                new Replication("log", n, n - w + 1, w, level(variant), "loopback").parameters()));
  }

  private static boolean synced(String variant) {
    return List.of("sync", "group").contains(variant);
  }

  private static String level(String variant) {
    return synced(variant) ? "SYNCED" : "WRITTEN";
  }

  private LossEvidence evidence() {
    return new LossEvidence(
        Losses.unknown(), new ReplicaLosses(List.of(), losses), List.of(Samples.durableSyncs()));
  }

  public static List<Tradeoffs> tables(List<Observation> observations) {
    return Tradeoffs.of(observations, LossEvidence.NONE, PooledTails.NONE);
  }

  public List<Tradeoffs> tradeoffs() {
    return Tradeoffs.of(observations, evidence(), PooledTails.NONE);
  }

  public Answers answers() {
    return RunSections.of(
            Samples.run().ended(RunStatus.COMPLETE, null, Samples.START),
            observations,
            evidence(),
            PooledTails.NONE)
        .answers();
  }

  /** Returns table and advice in 80 columns. */
  public String text() {
    TableStyle style = TableStyle.plain().withWidth(80);
    ResultTable table = new ResultTable(tradeoffs(), true);
    return table.document().apart(answers().document(false)).apart(table.key()).render(style);
  }
}
