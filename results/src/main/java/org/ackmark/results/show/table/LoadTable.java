package org.ackmark.results.show.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.ackmark.results.judge.crash.MeasuredLoad;
import org.ackmark.results.judge.limit.HostBottleneck;
import org.ackmark.results.judge.tradeoff.LoadRanking;
import org.ackmark.results.judge.verdict.CountedSyncs;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Slo.Statistic;
import org.ackmark.results.model.Status;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;

/** The response times of one log at each offered rate, with their remarks and bottlenecks. */
public record LoadTable(List<Observation> trials) {
  /** The metric of a measurement whose first window was discarded. */
  public static final String REPEATED = "repeatedWindows";

  public LoadTable {
    trials = trials.stream().sorted(Comparator.comparingLong(LoadTable::rate)).toList();
  }

  /** Returns the table with its notes, under a heading that calls the log by this name. */
  public Document document(String name) {
    return new Document()
        .space()
        .heading(name + " " + promise())
        .add(figures())
        .add(remarks())
        .add(bottlenecks());
  }

  static long rate(Observation trial) {
    return (long) trial.point().offeredPerSecond();
  }

  /** Returns the log's guarantee as a predicate, unless the counts of syncs refute it. */
  public String promise() {
    boolean broken = trials.stream().anyMatch(it -> CountedSyncs.violation(it).isPresent());
    Point point = trials.getFirst().point();
    if (!broken && CountedSyncs.applyTo(point)) {
      String promises = "promises to survive " + point.guarantee().label();
      boolean thirdParty =
          has(Metric.OWN_SYNCS) || trials.stream().anyMatch(it -> MeasuredLoad.of(it).thirdParty());
      boolean counted = has(Metric.DEVICE_SYNCS_PER_COMMIT) || has(Metric.LONE_SYNCED_SHARE);
      boolean passed =
          trials.stream()
              .filter(it -> it.cost().commits() != null)
              .allMatch(it -> CountedSyncs.of(it, trials).passed());
      if (thirdParty || !counted) {
        return promises
            + (counted && passed
                ? " (syncs counted, power loss not tested)"
                : " (the disk's syncs were not counted)");
      }
    }
    return (broken ? "is BROKEN: it does not survive " : "survives ") + point.guarantee().label();
  }

  private boolean has(Metric metric) {
    return trials.stream().anyMatch(it -> metric.of(it).isPresent());
  }

  /** Describes the records and their arrivals. */
  public Document workload() {
    Point point = trials.getFirst().point();
    boolean oneSize =
        trials.stream().allMatch(it -> it.point().recordBytes() == point.recordBytes());

    Document text =
        new Document()
            .paragraph(
                "%s of %s%s · %s arrivals · at most %s %s"
                    .formatted(
                        point.usesStore() ? "puts" : "records",
                        point.recordSizes().isPresent() ? "on average " : "",
                        oneSize ? Quantities.size(point.recordBytes()) : "several sizes",
                        point.arrival().orElse("unknown"),
                        Quantities.number(point.writers()),
                        point.threadKind() == ThreadKind.CALLBACKS
                            ? "in flight"
                            : point.threadKind().label() + " threads"));
    point.params().text("bursts").ifPresent(bursts -> text.paragraph("bursts: " + bursts));
    point
        .background()
        .ifPresent(io ->
            text.paragraph("background: " + io + " (" + BackgroundPlace.of(point).words() + ")"));
    return text;
  }

  /** Returns the workload, a row for each rate, and the hosts at the highest. */
  private Document figures() {
    Point point = trials.getFirst().point();
    Document text = workload();
    Columns<Observation> columns =
        Columns.of(trials)
            .marked(it -> it.status().sign())
            .number("offered/s", it -> Quantities.number(rate(it)))
            .number("achieved/s", it -> Quantities.rate(it.cost().commitsPerSecond()))
            .number("response", "p50", time(Statistic.P50))
            .number("p99", time(Statistic.P99))
            .number("p99.9", time(Statistic.P999))
            .number("max", time(Statistic.MAX))
            .number("service", "p99", it -> Quantities.time(it.latency().p99Ns()))
            .number("syncs/", "commit", it -> Quantities.ratio(it.cost().syncsPerCommit()))
            .leastNeeded(
                point.shards() > 1
                    ? new String[] {"service p99", "max", "p99.9"}
                    : new String[] {"syncs/commit", "service p99", "max", "p99.9"});
    text.table(
        MetricColumn.addBrief(
            columns, trials, it -> LoadRanking.Row.of(List.of(it)).getFirst().summary()));
    return text.add(hosts(""));
  }

  /**
   * Returns the table of hosts at the highest rate, whose title has {@code log} before the rate.
   */
  Document hosts(String log) {
    Document text = new Document();
    trials.stream()
        .filter(it -> it.hosts() != null)
        .max(Comparator.comparingLong(LoadTable::rate))
        .ifPresent(at -> {
          text.add(HostTable.document(log + perSecond(at), at.hosts()));
          HostBottleneck.slowestOf(List.of(at)).ifPresent(text::paragraph);
        });
    return text;
  }

  private static Function<Observation, String> time(Statistic statistic) {
    return trial -> Quantities.time(trial.metrics().get(statistic.metric().label()));
  }

  private static String perSecond(Observation trial) {
    return Quantities.number(rate(trial)) + "/s";
  }

  /** Returns the notes on replicas, repeated windows and shards. */
  public Document setup() {
    Document text = new Document();
    List<Point> replicated =
        trials.stream()
            .map(Observation::point)
            .filter(it -> Replication.of(it).isPresent())
            .toList();
    if (!replicated.isEmpty()) {
      text.beside(
          "  ", "syncs are counted on all replicas; slow commits are explained only on the leader");
    }
    List<String> placements =
        replicated.stream().map(it -> Replication.of(it).orElseThrow().placement()).toList();
    boolean queues = placements.contains(Replication.ONE_PROCESS);
    if (queues || placements.contains("loopback")) {
      text.beside(
          "  ",
          "the replicas share one JVM and disk%s; see --processes and --ssh"
              .formatted(queues ? ", without TCP" : ""));
    }
    long repeated = trials.stream().mapToLong(it -> count(it, REPEATED)).sum();
    if (repeated > 0) {
      text.beside(
          "  ",
          "repeated, because the system trimmed the page cache: "
              + Quantities.count(repeated, "window"));
    }
    ShardNotes.of(trials, false).forEach(note -> text.beside("  ", note));
    return text;
  }

  /** Returns the notes on the rows, each after the mark of the row that it explains. */
  private Document remarks() {
    Document text = new Document().space().add(setup());
    for (Observation trial : trials) {
      oddities(trial).forEach(oddity -> text.beside("  ", perSecond(trial) + ": " + oddity));
    }
    trials.stream()
        .filter(it -> it.status() != Status.OK)
        .forEach(it -> text.beside(it.status().sign() + " ", perSecond(it) + " " + it.why()));
    return text;
  }

  static List<String> oddities(Observation trial) {
    List<String> found = new ArrayList<>();
    if (count(trial, "plateau1PerSecond") > 0) {
      found.add(
          String.format(
              Locale.ROOT,
              "throughput dropped, so its mean is misleading: %,d/s for %d s, then %,d/s"
                  + " (burst credits or a write cache ran out)",
              count(trial, "plateau1PerSecond"),
              count(trial, "plateauChangeAtSeconds"),
              count(trial, "plateau2PerSecond")));
    }
    long blocked = count(trial, "blockedSends");
    long lateNs = count(trial, "lateSendP99Ns");
    long responseNs = count(trial, Metric.RESPONSE_P99_NS.label());
    if (blocked > 0) {
      found.add(
          "the sender waited %s because %s records were in flight; the delayed records"
                  .formatted(
                      Quantities.count(blocked, "time"),
                      Quantities.number(trial.point().writers() / trial.point().shards()))
              + " are timed from their scheduled send time");
    } else if (responseNs > 0 && 2 * lateNs >= responseNs) {
      found.add(
          ("1 % of the records were sent more than " + Quantities.time(lateNs) + " late,")
              + " which is included in their response time");
    }
    long givenUp = count(trial, "recordsGivenUp");
    if (givenUp > 0) {
      found.add(
          Quantities.number(givenUp)
              + " records were never sent; only their waiting time is counted, so response times"
              + " are underestimated");
    }
    long clamped = count(trial, "clampedValues");
    if (clamped > 0) {
      found.add(Quantities.number(clamped) + " latencies above one hour were recorded as one hour");
    }
    return found;
  }

  private static long count(Observation trial, String metric) {
    return Math.round(trial.metrics().getOrDefault(metric, 0.0));
  }

  /** Explains the highest rate with each cause, and names the other rates that have it. */
  public Document bottlenecks() {
    Document text = new Document();
    List<Observation> limited = trials.stream().filter(it -> it.limit() != null).toList();
    for (List<Observation> alike : Groups.by(limited, it -> it.limit().cause()).values()) {
      List<String> others =
          alike.reversed().stream()
              .map(it -> Quantities.number(rate(it)))
              .distinct()
              .skip(1)
              .toList();
      String also = others.isEmpty() ? "" : " (also at " + String.join(", ", others) + ")";
      Observation highest = alike.getLast();
      text.paragraph(
          "Bottleneck at " + perSecond(highest) + also + ": " + highest.limit().details());
    }
    return text;
  }
}
