package org.ackmark.results.show.report;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.judge.answer.LoadCurve;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.judge.systems.MeasuredSetting;
import org.ackmark.results.judge.systems.MeasuredSystems;
import org.ackmark.results.judge.tradeoff.LoadNames;
import org.ackmark.results.judge.tradeoff.LoadRanking;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.judge.tune.TuneResult;
import org.ackmark.results.judge.tune.TunedSetting;
import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.Status;
import org.ackmark.results.show.crash.LossTable;
import org.ackmark.results.show.crash.SystemsTable;
import org.ackmark.results.show.gate.ComparisonTable;
import org.ackmark.results.show.report.view.RunReader;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.show.table.TuneText;
import org.ackmark.results.show.watch.WatchText;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.jmh.JmhRun;
import org.ackmark.results.text.Block;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Room;
import org.ackmark.results.text.Tone;

/**
 * A stored result of any kind, to be printed again.
 *
 * @param document what its command said at the end
 * @param rows the rows of its main table, whose JSON has their exact values
 * @param machine the disk, file system and cores on which the rows were measured
 * @param damage the errors of the damaged files, which the document names and does without
 */
public record Printout(
    String name,
    Document document,
    List<?> rows,
    Optional<String> machine,
    List<ResultsException> damage) {
  private Printout(String name, Document document, List<?> rows) {
    this(name, document, rows, Optional.empty(), List.of());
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

  /**
   * One log at one rate, with the medians of its blocks.
   *
   * @param clientP99Ns the response time, which every table shows as its p99
   * @param service leaves out the wait in a queue
   */
  private record LoadRow(
      @JsonUnwrapped Point point,
      String name,
      long offeredPerSecond,
      Double clientP99Ns,
      Status status,
      String reason,
      int blocks,
      Long highestPerSecond,
      @JsonUnwrapped Cost cost,
      Map<String, Double> metrics,
      Latency service) {
    static List<LoadRow> of(RunView view) {
      LoadNames names = LoadNames.of(view.run().profile(), view.observations());
      Map<Point, Long> highest = new HashMap<>();
      for (LoadCurve curve : LoadCurve.of(names, view.observations())) {
        curve.highest().ifPresent(it -> highest.put(it.point().withoutRate(), it.rate()));
      }
      return LoadRanking.Row.of(view.observations()).stream()
          .map(it -> of(it, names, highest.get(it.point().withoutRate())))
          .toList();
    }

    private static LoadRow of(LoadRanking.Row row, LoadNames names, Long highestPerSecond) {
      Summary summary = row.summary();
      return new LoadRow(
          row.point(),
          names.of(row.point()),
          row.rate(),
          row.p99Ns(),
          summary.mark(),
          summary.mark() == Status.OK ? null : String.join("; ", summary.reasons()),
          summary.used(),
          highestPerSecond,
          summary.cost(),
          summary.metrics(),
          summary.latency());
    }
  }

  /** A setting of {@code tune}, whose p99 has the name that it has in the other tables too. */
  private record TunedRow(@JsonUnwrapped TunedSetting setting, Long clientP99Ns) {
    static List<TunedRow> of(TuneResult tuned) {
      return tuned.settings().stream().map(it -> new TunedRow(it, it.p99Ns())).toList();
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
    String name = nameOf(path);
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
        : of(view, RunSections.of(view), verbose);
  }

  private static String nameOf(Path path) {
    return String.valueOf(path.toAbsolutePath().normalize().getFileName());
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

  /** Returns the printout of a run of {@code run}, {@code load} or {@code tune}. */
  public static Printout of(RunView view, RunSections sections, boolean verbose) {
    String name = nameOf(view.path());
    if (view.isEmpty()) {
      return new Printout(name, new Document().paragraph("Nothing was measured."), List.of());
    }
    Document text = ending(view.run());
    if (view.tuned().isPresent()) {
      TuneResult tuned = view.tuned().get();
      text.apart(verbose ? TuneText.document(tuned) : TuneText.brief(tuned))
          .apart(sections.section(RunSections.Topic.BACKGROUND, verbose));
    } else if (sections.isOffered() && sections.isTuning()) {
      LoadNames names = LoadNames.of(view.run().profile(), view.observations());
      text.apart(TuneText.unfinished(names, view.tradeoffs()));
    } else {
      text.apart(sections.document(verbose));
    }
    view.comparisons()
        .forEach(comparison -> text.apart(ComparisonTable.document(comparison, verbose)));
    if (!sections.rivals().isEmpty()) {
      text.faint("For what third-party logs lose, see ackmark systems.");
    }
    new RunNotes(view).misleading().forEach(text::warning);
    if (!view.gaps().isEmpty()) {
      String gaps =
          verbose || view.gaps().size() == 1
              ? String.join(" ", view.gaps())
              : view.gaps().getFirst() + " --verbose names more.";
      text.faint("Not read: " + gaps);
    }
    return new Printout(name, text, rows(view, sections), sections.machine(), view.damage());
  }

  private static List<?> rows(RunView view, RunSections sections) {
    if (view.tuned().isPresent()) {
      return TunedRow.of(view.tuned().get());
    }
    if (sections.isOffered()) {
      return LoadRow.of(view);
    }
    // A log alone can be in several tables, each time with another ratio.
    return sections.tradeoffs().stream()
        .flatMap(it -> it.rows().stream())
        .map(Row::of)
        .distinct()
        .toList();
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
