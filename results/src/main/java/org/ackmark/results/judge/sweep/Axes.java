package org.ackmark.results.judge.sweep;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.ackmark.results.judge.summary.Work;
import org.ackmark.results.judge.sweep.Axis.Kind;
import org.ackmark.results.judge.sweep.Axis.Value;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.Fault;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Terms;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.model.Zoning;

/**
 * The catalogue of axes. A new parameter of a workload becomes an axis without an entry here. Pure.
 */
final class Axes {
  static final Value HEALTHY = Value.named(-1, "none", "without a fault");
  private static final Value UNREPLICATED = Value.named(-1, "none", "without replicas");

  static final Axis FAULT =
      axis(
              "fault",
              Kind.REPLICAS,
              "fault",
              point -> Fault.of(point).map(Axes::fault).orElse(HEALTHY))
          .onlyOfReplicas();

  static final Axis WRITERS =
      axis(
          "writers",
          Kind.LOAD,
          "writers",
          point ->
              Value.quantity(
                  point.writers(),
                  Quantities.number(point.writers()),
                  "with " + Quantities.count(point.writers(), "writer")));

  static final Axis SHARDS =
      axis(
          Point.SHARDS,
          Kind.SETTING,
          "shards",
          point ->
              Value.quantity(
                  point.shards(),
                  Quantities.number(point.shards()),
                  "on " + Quantities.count(point.shards(), "shard")));
  static final Axis THREADS = axis("threads", Kind.SETTING, "threadKind", Axes::threads);

  static final Axis QUORUM =
      axis(
          "quorum",
          Kind.QUORUM,
          "quorum",
          point -> Replication.of(point).map(Axes::quorum).orElse(UNREPLICATED));

  static final Axis BENCHMARK =
      axis(
          "benchmark",
          Kind.SETTING,
          "",
          point -> Value.named(0, point.benchmark(), "in " + point.benchmark()));

  private static final Axis SIZE =
      axis(
          "record size",
          Kind.LOAD,
          "recordBytes",
          point -> Value.of("recordBytes", "records of", point.recordBytes()));

  private static final Axis LEVEL = axis("level", Kind.MODE, "level", Axes::level).onlyOfReplicas();

  private Axes() {}

  /** Returns the axes of these rows. If a user has varied several, the first is the main one. */
  static List<Axis> of(List<Tradeoff> rows, LogSettings settings) {
    List<Axis> axes = new ArrayList<>(List.of(FAULT, zones(rows)));
    axes.add(ofReplicas("delay", Kind.REPLICAS, Replication.DELAY, 0));
    axes.add(ofReplicas("loss", Kind.REPLICAS, Replication.MESSAGE_LOSS, 0));
    axes.add(ofReplicas("bandwidth", Kind.REPLICAS, Replication.BANDWIDTH, "unlimited"));
    axes.add(SHARDS);
    axes.addAll(settings.axes());
    axes.addAll(List.of(WRITERS, QUORUM, SIZE));
    rows.stream()
        .flatMap(row ->
            Work.of(row.summary())
                .anywhere()
                .without(Fault.PARAMETER, Point.SHARDS)
                .params()
                .values()
                .keySet()
                .stream())
        .distinct()
        .sorted()
        .map(Axes::ofWorkload)
        .forEach(axes::add);
    axes.add(
        ofReplicas("placement", Kind.REPLICAS, Replication.PLACEMENT, Replication.ONE_PROCESS));
    axes.add(ofReplicas("protocol", Kind.MODE, "protocol", "log"));
    axes.add(LEVEL);
    axes.add(ofReplicas("sync", Kind.MODE, Replication.SYNC, "forced"));
    axes.add(ofReplicas("reads", Kind.MODE, Replication.READS, "linearizable"));
    axes.add(axis("hedging", Kind.MODE, "hedging", Axes::hedging).onlyOfReplicas());
    axes.addAll(List.of(THREADS, BENCHMARK));
    return axes;
  }

  private static Axis axis(String name, Kind kind, String key, Function<Point, Value> value) {
    return new Axis(name, kind, List.of("workloads." + key), value.andThen(Optional::of));
  }

  private static Axis ofReplicas(String name, Kind kind, String key, Object usual) {
    return axis(
            name, kind, name, point -> Value.of(key, name, point.params().value(key).orElse(usual)))
        .onlyOfReplicas();
  }

  private static Axis ofWorkload(String key) {
    String name = key.equals("backgroundBytesPerSecond") ? "backgroundWriter" : key;
    return axis(
        name,
        Kind.SETTING,
        name,
        point -> Value.of(key, name, point.params().value(key).orElse(0)));
  }

  private static Value fault(Fault fault) {
    String words =
        fault.kind().equals("back") ? "while one replica restarts" : "with " + fault.words();
    return Value.named(fault.order(), fault.kind(), words);
  }

  private static Value threads(Point point) {
    ThreadKind kind = point.threadKind();
    String words =
        switch (kind) {
          case PLATFORM, VIRTUAL -> "on " + kind.label() + " threads";
          case CALLBACKS -> "using callbacks";
          case EVENT_LOOP -> "in an event loop";
        };
    return Value.named(List.of(ThreadKind.values()).indexOf(kind), kind.label(), words);
  }

  private static Value quorum(Replication on) {
    String label = Terms.quorum(on.writeQuorum(), on.replicas());
    String reads = on.unusualReads().isEmpty() ? "" : " (" + on.unusualReads() + ")";
    return Value.named(
        100.0 * on.replicas() + on.writeQuorum(),
        label + reads,
        "on " + label + " replicas" + reads);
  }

  private static Value level(Point point) {
    String level = Replication.of(point).orElseThrow().level();
    String label = level.toLowerCase(Locale.ROOT);
    return Value.named(-Replication.LEVELS.indexOf(level), label, "at level " + label);
  }

  private static Value hedging(Point point) {
    return Replication.hedgingOf(point)
        .map(when -> Value.named(1, "hedged-" + when, "with hedging after " + when))
        .orElse(Value.named(0, "unhedged", "without hedging"));
  }

  private static Axis zones(List<Tradeoff> rows) {
    List<Zoning> all =
        rows.stream().flatMap(row -> Zoning.of(row.point()).stream()).distinct().toList();
    return new Axis(
        "leader zone",
        Kind.REPLICAS,
        List.of("workloads.zones", "workloads.leader", "workloads.failures"),
        point -> all.isEmpty() ? Optional.empty() : Optional.of(zone(point, all)));
  }

  /** Outages come last, and otherwise the shortest round trip first. */
  private static Value zone(Point point, List<Zoning> all) {
    Zoning zones = Zoning.of(point).orElse(null);
    if (zones == null) {
      return Replication.of(point).isPresent()
          ? Value.named(0, "no zones", "without zones")
          : Value.named(-1, "no replicas", UNREPLICATED.words());
    }
    String leader = zones.leader() + zones.networkAmong(all);
    double ns = Objects.requireNonNullElse(zones.roundTripNs(), 0L).doubleValue();
    if (zones.down() != null) {
      return Value.named(
          1e12 + ns,
          leader + " without " + zones.down(),
          "with zone %s down and the leader in %s".formatted(zones.down(), leader));
    }
    boolean single = zones.fullestReplicas() == Replication.of(point).orElseThrow().replicas();
    return Value.named(
        ns,
        leader,
        single
            ? "with all replicas in " + leader
            : "across zones with the leader in " + zones.places() + zones.networkAmong(all));
  }
}
