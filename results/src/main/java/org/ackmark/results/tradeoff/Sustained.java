package org.ackmark.results.tradeoff;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.Checks;
import org.ackmark.results.CpuLoss;
import org.ackmark.results.Observation;
import org.ackmark.results.Replication;
import org.ackmark.results.ResultsException;
import org.ackmark.results.Status;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.latency.HistogramFiles;
import org.ackmark.results.latency.LatencyInterval;

/**
 * A row that ran for some seconds on end, after the blocks. Immutable.
 *
 * @param intervals its rate over time, usually in each second; the last includes the final sync
 */
public record Sustained(Observation window, List<Interval> intervals) {
  public static final String FILE = "sustained.json";

  /** A shorter rest of the window has no rate to speak of. */
  private static final long MIN_INTERVAL_NS = 500_000_000;

  /** The rate from {@code startNs} after the window began until the next interval. */
  public record Interval(long startNs, double perSecond) {}

  private record All(List<Sustained> rows) {
    All {
      rows = List.copyOf(Checks.present("rows", rows));
    }
  }

  public Sustained {
    Checks.present("window", window);
    intervals = List.copyOf(Checks.present("intervals", intervals));
  }

  /** Returns why a long window does not count; empty if it does. */
  public static Optional<String> doubt(Observation window) {
    return window.status() == Status.OK || window.cold()
        ? CpuLoss.competition(window)
        : Optional.of(window.why());
  }

  /** Returns those that a run has stored. */
  public static List<Sustained> in(Path run) {
    try {
      return Files.exists(run.resolve(FILE))
          ? RunDirectory.open(run).object(FILE, All.class).rows
          : List.of();
    } catch (ResultsException e) {
      return List.of(); // the advice then says that it lacks this file
    }
  }

  /** Reads the rate over time of a window whose histograms are in the run. */
  public static Sustained of(Observation window, RunDirectory run) {
    List<LatencyInterval> all =
        window.histogram() == null
            ? List.of()
            : HistogramFiles.readLog(run.path().resolve(window.histogram() + ".hlog"));
    List<Interval> intervals = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      Instant start = all.get(i).startedAt();
      // An interval without a write is not stored, and counts for the one before.
      Instant end = i + 1 < all.size() ? all.get(i + 1).startedAt() : all.get(i).endedAt();
      long ns = Duration.between(start, end).toNanos();
      if (ns >= MIN_INTERVAL_NS) {
        long startNs = Duration.between(all.getFirst().startedAt(), start).toNanos();
        intervals.add(new Interval(startNs, all.get(i).histogram().count() * 1e9 / ns));
      }
    }
    return new Sustained(window, intervals);
  }

  /**
   * Returns whether it fell in its very last interval, so that only a longer window tells a fall
   * from a dip.
   */
  public boolean endsFalling() {
    return intervals.size() > 1
        && intervals.getLast().perSecond()
            < Fall.MIN_BRIEF_SHARE * intervals.get(intervals.size() - 2).perSecond();
  }

  /** Stores this beside the run's others. Durable on return. */
  public void addTo(RunDirectory run) {
    run.write(FILE, new All(Stream.concat(in(run.path()).stream(), Stream.of(this)).toList()));
  }

  /**
   * Returns the rows that have yet to run on end: the advised ones, and after a fall those that
   * write faster than any row has been shown to keep up.
   */
  public static Stream<Tradeoff> wanted(List<Tradeoff> rows, List<String> advised) {
    List<Tradeoff> measured = rows.stream().filter(row -> row.perSecond() != null).toList();
    double keptUp =
        measured.stream()
            .filter(Tradeoff::ranOnEnd)
            .mapToDouble(Sustained::copiesPerSecond)
            .max()
            .orElse(0);
    boolean fell = rows.stream().anyMatch(row -> row.fall() != null);
    return Stream.concat(
            measured.stream().filter(row -> advised.contains(row.name())),
            measured.stream().filter(row -> fell && Fall.MIN_SHARE * copiesPerSecond(row) > keptUp))
        .filter(row -> row.sustained() == null);
  }

  /** Replicas on one machine share its disk. */
  private static double copiesPerSecond(Tradeoff row) {
    return row.perSecond()
        * Replication.of(row.point())
            .filter(on -> !on.placement().equals("hosts"))
            .map(Replication::replicas)
            .orElse(1);
  }
}
