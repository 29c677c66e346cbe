package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ackmark.results.model.Metric;
import org.ackmark.results.show.report.Report;
import org.ackmark.results.store.RunDirectory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No table names the time of a snapshot, so it stands for any metric with a brief heading. */
class NewColumnTest {
  private static final String LOAD = "load --rate 1000/s --rate 2000/s --time 2s";
  private static final long NS = 9_870_000;

  @TempDir private Path run;

  @ParameterizedTest
  @CsvSource({
    "local, run quick, true, 1",
    "load, " + LOAD + ", true, 1",
    "load, " + LOAD + ", true, 2",
    "load, " + LOAD + ", false, 1"
  })
  void shouldNotLeaveAMetricOutOfAnOutput(String kind, String command, boolean measured, int blocks)
      throws Exception {
    for (File file : new File("src/test/resources/released/runs", kind).listFiles()) {
      Files.copy(file.toPath(), run.resolve(file.getName()));
    }
    if (measured) {
      String field = "\"%s\":%s,".formatted(Metric.SNAPSHOT_NS.label(), NS);
      insert(RunDirectory.OBSERVATIONS, "\"metrics\":{", field);
    }
    if (blocks > 1) { // an interleaved load has another table
      insert(RunDirectory.RUN, "\"profile\": {", "\"blocks\": " + blocks + ",");
    }

    String cell = Metric.SNAPSHOT_NS.words(NS);
    Map<String, Boolean> shown =
        Map.of(
            "terminal", CommandEnding.of(run, command.split(" ")).contains(cell),
            "html", Files.readString(run.resolve(Report.FILE)).contains(cell),
            "markdown", reported("markdown").contains(cell),
            "csv", reported("csv").contains("," + NS),
            "json", CommandEnding.of(run, (command + " --json").split(" ")).contains(" " + NS));

    assertEquals(
        List.of(), shown.keySet().stream().filter(it -> shown.get(it) != measured).toList());
  }

  private void insert(String name, String after, String text) throws Exception {
    Path file = run.resolve(name);
    Files.writeString(file, Files.readString(file).replace(after, after + text));
  }

  private String reported(String format) {
    return Invocation.of("report", run.toString(), "--format", format).out();
  }
}
