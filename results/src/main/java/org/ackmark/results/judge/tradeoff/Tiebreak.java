package org.ackmark.results.judge.tradeoff;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.ackmark.results.judge.summary.Throughput;
import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.store.RunDirectory;

/**
 * The further windows of rows that competed for a recommendation. Windows with the same block
 * number were measured one after another. They count for the ratios between these rows, but not for
 * a row's own rate, because the other rows were not measured at that time. Immutable.
 */
public record Tiebreak(List<Observation> windows) {
  public static final String FILE = "tiebreak.json";

  static final Tiebreak NONE = new Tiebreak(List.of());

  public Tiebreak {
    windows = List.copyOf(Checks.present("windows", windows));
  }

  /**
   * Returns the windows that a run has stored.
   *
   * @throws ResultsException if their file is damaged
   */
  public static Tiebreak in(Path run) {
    return Files.exists(run.resolve(FILE))
        ? RunDirectory.open(run).object(FILE, Tiebreak.class)
        : NONE;
  }

  /** Stores these windows beside the run's others. Durable on return. */
  public void addTo(RunDirectory run) {
    run.write(
        FILE,
        new Tiebreak(Stream.concat(in(run.path()).windows.stream(), windows.stream()).toList()));
  }

  /** Returns the valid rates of a point, by block. */
  SortedMap<Integer, Double> rates(Point point) {
    return Throughput.byBlock(
        windows.stream()
            .filter(it -> it.point().equals(point) && !it.cold() && Sustained.doubt(it).isEmpty())
            .toList());
  }
}
