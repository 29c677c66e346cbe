package org.ackmark.results.report;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ackmark.results.Cost;
import org.ackmark.results.Latency;
import org.ackmark.results.Observation;
import org.ackmark.results.Point;
import org.ackmark.results.Quantities;
import org.ackmark.results.ResultsException;
import org.ackmark.results.Run;
import org.ackmark.results.Status;
import org.ackmark.results.compare.ComparisonTable;
import org.ackmark.results.crash.CrashResult;
import org.ackmark.results.crash.LossTable;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.jmh.JmhRun;
import org.ackmark.results.report.view.RunReader;
import org.ackmark.results.report.view.RunView;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.systems.MeasuredSetting;
import org.ackmark.results.systems.MeasuredSystems;
import org.ackmark.results.systems.SystemsTable;
import org.ackmark.results.text.Block;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Phrases;
import org.ackmark.results.text.Room;
import org.ackmark.results.text.Tone;
import org.ackmark.results.tradeoff.Tradeoff;
import org.ackmark.results.tune.TuneText;
import org.ackmark.results.watch.WatchResult;
import org.ackmark.results.watch.WatchText;

/**
 * A stored result of any kind, to be printed again.
 *
 * @param document what its command said at the end
 * @param rows the rows of its main table, whose JSON has their exact values
 * @param damage the errors of the damaged files, which the document names and does without
 */
public record Printout(
    String name, Document document, List<?> rows, List<ResultsException> damage) {
  private Printout(String name, Document document, List<?> rows) {
    this(name, document, rows, List.of());
  }

  private record Row(
      @JsonUnwrapped Tradeoff row,
      int blocks,
      @JsonUnwrapped Cost cost,
      @JsonUnwrapped @JsonIgnoreProperties("p99Ns") Latency latency, // the row has it
      Map<String, Double> metrics) {
    static Row of(Tradeoff row) {
      Summary summary = row.summary();
      return new Row(row, summary.used(), summary.cost(), summary.latency(), summary.metrics());
    }
  }

  /** A load's own latencies are service times, which leave out the wait in a queue. */
  private record LoadRow(
      @JsonUnwrapped Point point,
      Status status,
      String reason,
      @JsonUnwrapped Cost cost,
      Map<String, Double> metrics,
      Latency service) {
    static LoadRow of(Observation it) {
      return new LoadRow(
          it.point(), it.status(), it.reason(), it.cost(), it.metrics(), it.latency());
    }
  }

  /** Returns the warnings of the document, for a format that holds only the rows. */
  public List<String> warnings() {
    return document.blocks(Room.UNLIMITED).stream()
        .flatMap(block ->
            switch (block) {
              case Block.Paragraph it when it.tone() == Tone.WARNING -> Stream.of(it.text());
              case Block.Item it when it.tone() == Tone.WARNING -> Stream.of(it.sentence());
              default -> Stream.<String>empty();
            })
        .toList();
  }

  /**
   * Reads the directory of any command's results, or a JSON file of JMH. Changes neither.
   *
   * @throws ResultsException if it holds no results that can be read
   */
  public static Printout read(Path path, boolean verbose) {
    String name = String.valueOf(path.toAbsolutePath().normalize().getFileName());
    if (WatchResult.isIn(path)) {
      WatchResult watch = WatchResult.read(path);
      return new Printout(name, WatchText.document(watch), watch.families());
    }
    List<MeasuredSetting> settings = systems(path);
    if (!settings.isEmpty()) {
      return new Printout(
          name, SystemsTable.document(settings), SystemsTable.wide(settings, "p99Ns").values());
    }
    if (StoredRun.ofCrashesOnly(path) || hasDriverCost(path)) {
      RunDirectory files = RunDirectory.open(path);
      List<CrashResult> results = CrashResult.read(files);
      Document text = ending(files.run());
      results.forEach(result -> text.apart(LossTable.document(result)));
      return new Printout(name, text, results.stream().flatMap(it -> it.rows().stream()).toList());
    }
    if (StoredRun.isJmh(path)) {
      return ofJmh(name, StoredRun.inPlace(path).observations());
    }
    RunView view = RunReader.read(path);
    return JmhRun.isProfile(view.run().profile())
        ? ofJmh(name, view.observations())
        : of(name, view, verbose);
  }

  private static Printout ofJmh(String name, List<Observation> forks) {
    Document text = new Document(2);
    for (Summary row : Summary.of(forks)) {
      text.heading(row.point().title() + ", " + Quantities.count(row.used(), "fork"));
      row.metrics()
          .forEach(
              (key, value) -> text.beside("  ", key + " " + Quantities.metricValue(key, value)));
    }
    return new Printout(name, text.faint("Note: " + JmhRun.CAVEAT + "."), forks);
  }

  /** Returns what {@code ackmark systems} has stored in a directory; empty if that holds a run. */
  static List<MeasuredSetting> systems(Path path) {
    if (Files.exists(path.resolve(RunDirectory.RUN))) {
      return List.of();
    }
    MeasuredSystems measured = MeasuredSystems.in(List.of(path));
    measured
        .unreadable()
        .forEach((file, problem) -> {
          throw new ResultsException(file, problem);
        });
    return measured.settings(List.of());
  }

  private static boolean hasDriverCost(Path path) {
    return Files.exists(path.resolve(CrashResult.FILE))
        && RunDirectory.open(path).run().profile().has(StoredRun.DRIVER_COST);
  }

  private static Printout of(String name, RunView view, boolean verbose) {
    RunSections sections = RunSections.of(view);
    Document text = ending(view.run());
    List<?> rows = view.observations().stream().map(LoadRow::of).toList();
    if (view.tuned().isPresent()) {
      text.apart(view.tuned().map(verbose ? TuneText::document : TuneText::brief).get())
          .apart(sections.section(RunSections.Topic.BACKGROUND, verbose));
      rows = view.tuned().get().settings();
    } else if (sections.isOffered() && view.run().profileName().equals("tune")) {
      text.paragraph("The search has no answer. Its measurements are in --format csv.");
    } else {
      text.apart(sections.document(verbose));
    }
    if (!sections
        .isOffered()) { // a log alone can be in several tables, each time with another ratio
      rows =
          sections.tradeoffs().stream()
              .flatMap(it -> it.rows().stream())
              .map(Row::of)
              .distinct()
              .toList();
    }
    view.comparisons()
        .forEach(comparison -> text.apart(ComparisonTable.document(comparison, verbose)));
    if (!sections.rivals().isEmpty()) {
      text.faint("For what third-party logs lose, see ackmark systems.");
    }
    new RunNotes(view).misleading().forEach(text::warning);
    if (!view.gaps().isEmpty()) {
      text.faint("Not read: " + Phrases.first(verbose ? view.gaps().size() : 1, " ", view.gaps()));
    }
    return new Printout(name, text, rows, view.damage());
  }

  static Document ending(Run run) {
    String reason = run.reason() == null ? "" : " (" + run.reason() + ")";
    return switch (run.status()) {
      case COMPLETE -> new Document();
      case FAILED -> new Document().warning("The run failed" + reason + ".");
      case INTERRUPTED ->
          new Document().warning("The run was interrupted" + reason + "; it is not complete.");
    };
  }
}
