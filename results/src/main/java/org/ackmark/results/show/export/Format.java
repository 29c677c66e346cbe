package org.ackmark.results.show.export;

import java.util.List;
import org.ackmark.results.model.Labelled;
import org.ackmark.results.show.report.Printout;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Markdown;
import org.ackmark.results.text.TableStyle;

/** The formats to which results can be exported: those of other tools, and those for people. */
public enum Format implements Labelled {
  /** JMH's JSON format, for its viewers and plugins. */
  JMH,
  /** The Go benchmark format, for benchstat. */
  BENCHFMT,
  /** Bencher Metric Format. */
  BMF,
  /** The two custom files of github-action-benchmark. */
  GHA,
  /** CSV for Apache Otava. */
  OTAVA,
  TEXT,
  MARKDOWN,
  CSV;

  /** Returns whether it shows a whole result of any kind, instead of selected measurements. */
  public boolean prints() {
    return this == TEXT || this == MARKDOWN || this == CSV;
  }

  public boolean joinsRuns() {
    return this == BENCHFMT || this == OTAVA || prints();
  }

  /**
   * Returns the runs as files of another tool. Equal runs give equal text.
   *
   * @throws IllegalArgumentException if there is no run, or more than the format can hold
   */
  public List<ExportFile> export(List<ExportedRun> runs) {
    if (runs.isEmpty() || (runs.size() > 1 && !joinsRuns())) {
      throw new IllegalArgumentException(
          "runs=" + runs.size() + ", must be 1" + (joinsRuns() ? " or more" : ""));
    }
    return switch (this) {
      case JMH -> JmhExporter.export(runs);
      case BENCHFMT -> BenchfmtExporter.export(runs);
      case BMF -> BmfExporter.export(runs);
      case GHA -> GhaExporter.export(runs);
      case OTAVA -> OtavaExporter.export(runs);
      case TEXT, MARKDOWN, CSV -> throw new IllegalStateException("format=" + this);
    };
  }

  /** Returns the results in a format that {@link #prints}; several are shown under their names. */
  public ExportFile print(List<Printout> results, TableStyle style) {
    Document text = new Document();
    for (Printout result : results) {
      if (results.size() > 1) {
        text.space().heading(result.name());
      }
      text.add(result.document());
    }
    return switch (this) {
      case TEXT -> new ExportFile("results.txt", text.render(style));
      case MARKDOWN -> new ExportFile("results.md", Markdown.render(text));
      case CSV -> new ExportFile("results.csv", CsvExporter.export(results));
      default -> throw new IllegalStateException("format=" + this);
    };
  }
}
