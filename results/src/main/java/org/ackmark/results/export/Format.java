package org.ackmark.results.export;

import java.util.List;
import java.util.function.Function;
import org.ackmark.results.Labelled;

/** The file formats to which benchmark results can be exported. */
public enum Format implements Labelled {
  /** JMH's JSON format, for its viewers and plugins. */
  JMH(false, JmhExporter::export),
  /** The Go benchmark format, for benchstat. */
  BENCHFMT(true, BenchfmtExporter::export),
  /** Bencher Metric Format. */
  BMF(false, BmfExporter::export),
  /** The two custom files of github-action-benchmark. */
  GHA(false, GhaExporter::export),
  /** CSV for Apache Otava. */
  OTAVA(true, OtavaExporter::export);

  private final boolean joinsRuns;

  @SuppressWarnings("ImmutableEnumChecker") // stateless functions
  private final Function<List<ExportedRun>, List<Document>> writer;

  Format(boolean joinsRuns, Function<List<ExportedRun>, List<Document>> writer) {
    this.joinsRuns = joinsRuns;
    this.writer = writer;
  }

  /**
   * Returns the runs as files of this format. Equal runs give equal text.
   *
   * @throws IllegalArgumentException if there is no run, or more than the format can hold
   */
  public List<Document> export(List<ExportedRun> runs) {
    if (runs.isEmpty() || (runs.size() > 1 && !joinsRuns)) {
      throw new IllegalArgumentException(
          "runs=" + runs.size() + ", must be 1" + (joinsRuns ? " or more" : ""));
    }
    return writer.apply(runs);
  }

  public boolean joinsRuns() {
    return joinsRuns;
  }
}
