package org.ackmark.results.judge.tradeoff;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.model.Checks;
import org.ackmark.results.model.CpuLoss;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.Status;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.latency.HistogramFiles;
import org.ackmark.results.store.latency.LatencyInterval;

/**
 * The sustained run of a row: some seconds of load without a break, after the blocks. Immutable.
 *
 * @param intervals its rate over time, usually in each second
 * @param controls the short windows that followed if it was slow; see {@link DropCheck}
 * @param repeats the further sustained runs, each after a control
 */
public record Sustained(
    Observation window, List<Interval> intervals, List<Control> controls, List<Repeat> repeats) {
  public static final String FILE = "sustained.json";

  /** A shorter rest of the window has no rate to speak of. */
  private static final long MIN_INTERVAL_NS = 500_000_000;

  /** The rate from {@code startNs} after the window began until the next interval. */
  public record Interval(long startNs, double perSecond) {}

  /**
   * A short window of the row after a rest.
   *
   * @param lightestRowShare the rate that the slowest other row made just then, as a share of its
   *     rate in the blocks; 1 if there is no other row
   */
  public record Control(double perSecond, double lightestRowShare) {}

  /** A further sustained run of the row. */
  public record Repeat(Observation window, List<Interval> intervals) {}

  private record All(List<Sustained> rows) {
    All {
      rows = List.copyOf(Checks.present("rows", rows));
    }
  }

  public Sustained {
    Checks.present("window", window);
    intervals = List.copyOf(Checks.present("intervals", intervals));
    controls = controls == null ? List.of() : List.copyOf(controls);
    repeats = repeats == null ? List.of() : List.copyOf(repeats);
  }

  public Sustained followedBy(Control control) {
    return new Sustained(
        window, intervals, Stream.concat(controls.stream(), Stream.of(control)).toList(), repeats);
  }

  public Sustained followedBy(Sustained repeat) {
    return new Sustained(
        window,
        intervals,
        controls,
        Stream.concat(repeats.stream(), Stream.of(new Repeat(repeat.window, repeat.intervals)))
            .toList());
  }

  /** Returns this run and its valid repeats. */
  Stream<Sustained> withRepeats() {
    return Stream.concat(
        Stream.of(this),
        repeats.stream()
            .filter(it -> doubt(it.window).isEmpty())
            .map(it -> new Sustained(it.window, it.intervals, List.of(), List.of())));
  }

  /** Returns why a window after the blocks does not count; empty if it does. */
  public static Optional<String> doubt(Observation window) {
    return window.status() == Status.OK || window.cold()
        ? CpuLoss.competition(window)
        : Optional.of(window.why());
  }

  /**
   * Returns those that a run has stored.
   *
   * @throws ResultsException if their file is damaged
   */
  public static List<Sustained> in(Path run) {
    return Files.exists(run.resolve(FILE))
        ? RunDirectory.open(run).object(FILE, All.class).rows
        : List.of();
  }

  /**
   * Reads the rate over time of a window whose histograms are in the run.
   *
   * @param loadNs how long the writers ran; the final sync after that belongs to no interval
   */
  public static Sustained of(Observation window, long loadNs, RunDirectory run) {
    List<LatencyInterval> all =
        window.histogram() == null
            ? List.of()
            : HistogramFiles.readLog(RunDirectory.histogramLog(run.path(), window.histogram()));
    List<Interval> intervals = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      Instant start = all.get(i).startedAt();
      // An interval without a write is not stored, and counts for the one before.
      Instant end = i + 1 < all.size() ? all.get(i + 1).startedAt() : all.get(i).endedAt();
      long startNs = Duration.between(all.getFirst().startedAt(), start).toNanos();
      long ns = Math.min(Duration.between(start, end).toNanos(), loadNs - startNs);
      if (ns >= MIN_INTERVAL_NS) {
        intervals.add(new Interval(startNs, all.get(i).histogram().count() * 1e9 / ns));
      }
    }
    return new Sustained(window, intervals, List.of(), List.of());
  }

  /** Stores this beside the run's others. Durable on return. */
  public void addTo(RunDirectory run) {
    run.write(FILE, new All(Stream.concat(in(run.path()).stream(), Stream.of(this)).toList()));
  }

  /**
   * Returns the rows that still need a sustained run: the recommended ones, those that dropped
   * between blocks, all that near the disk's limit if one has exceeded it, and the unchecked ones.
   */
  public static Stream<Tradeoff> wanted(List<Tradeoff> rows, List<String> advised) {
    boolean diskLimits = rows.stream().anyMatch(Tradeoff::outrunsDisk);
    return Stream.of(
            rows.stream().filter(row -> advised.contains(row.name())),
            rows.stream().filter(row -> row.fall() != null || (diskLimits && row.nearsDiskLimit())),
            rows.stream().filter(Tradeoff::unchecked))
        .flatMap(some -> some)
        .filter(row -> row.perSecond() != null && row.sustained() == null);
  }

  /**
   * Returns whether the sustained runs of other rows put the rate of a row's blocks in doubt. After
   * a drop, that holds for each row that writes more than any other was shown to keep up.
   */
  static boolean putInDoubt(Tradeoff row, List<Tradeoff> all) {
    if (row.perSecond() == null
        || hasLasted(row)
        || Tradeoff.writeRates(row.observations()).isEmpty()) {
      return false;
    }
    List<Tradeoff> lasting = all.stream().filter(Sustained::hasLasted).toList();
    return (lasting.stream().anyMatch(it -> it.fall() != null)
            && lasting.stream().noneMatch(it -> writesAsMuch(it, row)))
        || (row.nearsDiskLimit()
            && row.point().writers() > 1
            && lasting.stream()
                .anyMatch(
                    it -> it.hasSustainedRate() && (row.outrunsDisk() || isSameLog(it, row))));
  }

  private static boolean hasLasted(Tradeoff row) {
    return row.hasSustainedRate()
        || (row.dropCheck() != null && row.dropCheck().outcome() == DropCheck.Outcome.LASTS);
  }

  private static boolean isSameLog(Tradeoff row, Tradeoff other) {
    return row.point().variant().equals(other.point().variant())
        && row.quorum().equals(other.quorum());
  }

  /** A disk may limit either its operations or its bytes. */
  private static boolean writesAsMuch(Tradeoff row, Tradeoff other) {
    double sizes = Math.min(1, (double) row.point().recordBytes() / other.point().recordBytes());
    return sizes * copiesPerSecond(row) >= Fall.MIN_SHARE * copiesPerSecond(other);
  }

  /** Replicas on one machine share its disk. */
  private static double copiesPerSecond(Tradeoff row) {
    return row.perSecond() * Replication.sharingMachine(row.point());
  }
}
