package org.ackmark.results.judge.answer;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ackmark.results.judge.crash.MeasuredLoad;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.Links;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.Slo.Statistic;
import org.ackmark.results.model.TypedCommand;
import org.ackmark.results.model.Zoning;
import org.ackmark.results.text.Shell;

/**
 * Suggests a command of {@code tune} for what a table measured, with an objective that its rows can
 * meet.
 */
final class TuneHint {
  /** Arrivals on a schedule queue up, so they need room below the peak rate and above its p99. */
  private static final int HEADROOM = 4;

  /** The options that are carried over as typed, each with a placeholder for its value. */
  private static final List<String> OF_DISK = List.of("--dir DIR");

  private static final List<String> OF_REPLICAS =
      List.of("--ssh HOSTS", "--hosts FILE", "--processes N", "--namespaces N");

  private TuneHint() {}

  /**
   * Returns the command; empty unless the row has a p99 and survives a power loss.
   *
   * @param reliable the table's rows; those of the same log give the quorums
   */
  static Optional<String> command(Run run, Tradeoff row, List<Tradeoff> reliable) {
    List<Tradeoff> rows =
        reliable.stream()
            .filter(it ->
                it.point().variant().equals(row.point().variant())
                    && it.p99Ns() != null
                    && it.loses().powerLoss().nothing())
            .toList();
    if (!rows.contains(row)) {
      return Optional.empty();
    }
    TypedCommand typed = new TypedCommand(run.command());
    List<String> parts =
        new ArrayList<>(List.of("ackmark tune", objective(rows), "--lose nothing"));
    parts.addAll(work(row.point()));
    if (row.point().shards() > 1) {
      parts.add("--shards " + row.point().shards());
    }
    if (MeasuredLoad.of(row.observations().getFirst()).thirdParty()) {
      parts.remove("--store"); // tune can't put Ackmark's store on it
      parts.addAll(carried(typed, List.of("--log-path PATH")));
      parts.add("--log " + Shell.word(row.point().variant()));
    }
    if (rows.stream().anyMatch(it -> Replication.of(it.point()).isPresent())) {
      parts.addAll(replicas(typed, rows));
    }
    parts.addAll(carried(typed, OF_DISK));
    return Optional.of(String.join(" ", parts));
  }

  private static String objective(List<Tradeoff> rows) {
    long limitNs = rows.stream().mapToLong(TuneHint::limitNs).max().orElseThrow();
    double perSecond = rows.stream().mapToDouble(Tradeoff::perSecond).min().orElseThrow();
    long p99Ms = roundNumbers().filter(it -> it * 1e6 >= limitNs).findFirst().orElseThrow();
    long rate = roundNumbers().takeWhile(it -> HEADROOM * it <= perSecond).max().orElse(1);
    return "--slo 'p99<%sms' --rate %s/s%s"
        .formatted(
            p99Ms, rate < 1000 ? Long.toString(rate) : rate / 1000 + "k", time(rate, rows.size()));
  }

  /**
   * At a low rate, the commits for a p99 in each of ten load tests don't fit into the default time.
   */
  private static String time(long perSecond, int quorums) {
    long minutes = 5L * (quorums + 2) * Statistic.P99.minCount() * 3 / 2 / perSecond / 60;
    return minutes < 2 ? "" : " --time " + (5 + minutes) + "m";
  }

  /**
   * A stall delays only the commits in flight in the table, but in a load test all that arrive
   * meanwhile.
   */
  private static long limitNs(Tradeoff row) {
    return Math.max(
        HEADROOM * row.p99Ns(), Objects.requireNonNullElse(row.summary().latency().maxNs(), 0L));
  }

  private static LongStream roundNumbers() {
    return LongStream.iterate(1, it -> 10 * it)
        .limit(15)
        .flatMap(it -> LongStream.of(it, 2 * it, 5 * it));
  }

  private static List<String> work(Point point) {
    int bytes = point.recordBytes();
    String size =
        point
            .recordSizes()
            .map(mix -> "--record-sizes " + Shell.word(mix))
            .orElse("--record-bytes " + (bytes % 1024 == 0 ? bytes / 1024 + "KiB" : bytes + "B"));
    return point.usesStore() ? List.of("--store", size) : List.of(size);
  }

  /** In zones, {@code tune} takes one quorum and one network. */
  private static List<String> replicas(TypedCommand typed, List<Tradeoff> rows) {
    Point last = rows.getLast().point();
    boolean zoned = Zoning.of(last).isPresent();
    Stream<Point> points = zoned ? Stream.of(last) : rows.stream().map(Tradeoff::point);
    List<String> parts =
        new ArrayList<>(
            List.of(
                "--quorum "
                    + points.map(TuneHint::quorum).distinct().collect(Collectors.joining(","))));
    parts.addAll(carried(typed, OF_REPLICAS));
    List<String> zones = typed.values("--zones");
    if (!zones.isEmpty()) {
      String network = zones.getLast().substring(zones.getLast().lastIndexOf(',') + 1);
      parts.addAll(
          carried(new TypedCommand(List.of("--zones", network)), List.of("--zones ZONES")));
    }
    Links links = Links.of(last);
    if (links.delayNs() > 0) {
      parts.add("--delay " + Math.ceilDiv(links.delayNs(), 1000) + "us");
    }
    if (links.bytesPerSecond() > 0) {
      parts.add("--bandwidth " + links.bytesPerSecond() + "B/s");
    }
    return parts;
  }

  private static String quorum(Point point) {
    return Replication.of(point)
        .map(on ->
            on.writeQuorum() == on.replicas() / 2 + 1
                ? Integer.toString(on.replicas())
                : on.replicas() + "/" + on.readQuorum() + "/" + on.writeQuorum())
        .orElse("1");
  }

  /**
   * A stored run has a word in angle brackets instead of an absolute path or a host. It becomes a
   * variable, so that a pasted command fails instead of tuning another disk.
   */
  private static List<String> carried(TypedCommand typed, List<String> usages) {
    List<String> parts = new ArrayList<>();
    for (String usage : usages) {
      String option = usage.substring(0, usage.indexOf(' '));
      typed
          .values(option)
          .forEach(value ->
              parts.add(
                  value.contains("<")
                      ? usage.replace(" ", " \"$") + "\""
                      : option + " " + Shell.word(value)));
    }
    return parts;
  }
}
