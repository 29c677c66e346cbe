package org.ackmark.results.show.report;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.systems.MeasuredSetting;
import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.show.crash.SystemsTable;
import org.ackmark.results.show.report.svg.Element;
import org.ackmark.results.show.report.view.RunReader;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.store.DurableFile;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.StoredRun;

/**
 * Writes the HTML report for a benchmark run. The output is byte-for-byte reproducible, given the
 * same result files and the same relative path to them.
 */
public final class Report {
  public static final String FILE = "report.html";

  /** The name of a report of two runs, in the directory of the first. */
  public static final String FILE_OF_TWO = "comparison.html";

  private static final int MAX_RUNS = 2;

  private Report() {}

  /**
   * Writes the report of one run, of two side by side, or of one watch. An existing file is
   * replaced.
   *
   * @return the errors of the damaged files, which the report names and does without
   * @throws IllegalArgumentException if there is no run or more than two
   * @throws ResultsException if a directory holds no run that can be read, a watch is one of two,
   *     or the file can't be written
   */
  public static List<ResultsException> write(List<Path> runs, Path file) {
    if (runs.isEmpty() || runs.size() > MAX_RUNS) {
      throw new IllegalArgumentException("runs=" + runs.size() + ", must be 1 or 2");
    }
    Optional<String> special = pageWithoutObservations(runs);
    List<RunView> views =
        special.isPresent() ? List.of() : runs.stream().map(RunReader::read).toList();
    DurableFile.replace(file, special.orElseGet(() -> new Page(views, file).render()));
    return views.stream().flatMap(view -> view.damage().stream()).toList();
  }

  private static Optional<String> pageWithoutObservations(List<Path> runs) {
    List<MeasuredSetting> settings = Printout.systems(runs.getFirst());
    if (runs.size() == 1 && !settings.isEmpty()) {
      return Optional.of(
          new PageFrame("Ackmark: systems", "systems")
              .render(
                  PageFrame.header("What storage systems cost and lose"),
                  HtmlText.of(SystemsTable.document(settings)),
                  Element.of("footer")));
    }
    Optional<Path> watch = runs.stream().filter(WatchResult::isIn).findFirst();
    if (watch.isEmpty()) {
      return crashesOnly(runs)
          .map(result ->
              new CrashPage(Printout.ending(RunDirectory.open(runs.getFirst()).run()), result)
                  .render());
    }
    if (runs.size() > 1) {
      throw new ResultsException(
          watch.get(),
          "contains ackmark watch results, which cannot be shown side by side; create a separate"
              + " report");
    }
    return Optional.of(new WatchPage(WatchResult.read(watch.get())).render());
  }

  /** Returns the result of a single crash run that timed no commits. */
  private static Optional<CrashResult> crashesOnly(List<Path> runs) {
    return runs.size() > 1 || !StoredRun.ofCrashesOnly(runs.getFirst())
        ? Optional.empty()
        : CrashResult.read(RunDirectory.open(runs.getFirst())).stream()
            .filter(result -> result.costs().isEmpty())
            .findFirst();
  }
}
