package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.command.EndedRun;
import org.ackmark.results.judge.answer.SizeLatencies;
import org.ackmark.results.judge.tune.TuneResult;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.show.report.Report;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.JsonText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A command ends with what its run holds, also where that is little. */
class StoredEndingTest {
  @TempDir private Path run;

  private void copy(String kind) throws IOException {
    for (File file : new File("src/test/resources/released", kind).listFiles()) {
      Files.copy(file.toPath(), run.resolve(file.getName()));
    }
  }

  private static JsonNode parsed(String json) {
    return new JsonMapper().readTree(json);
  }

  @Test
  void shouldNotHidePrivateValuesInTheSuggestedCommand() throws Exception {
    copy("versions/1.3.0");
    List<String> typed = List.of("run", "quick", "--dir", "/mnt/secret");

    String next = EndedRun.read(run, typed).sections().answers().nextCommand();
    assertTrue(next.contains("--dir /mnt/secret"), next);
    String again = Invocation.of("report", run.toString(), "--format", "text").out();
    assertTrue(again.contains("ackmark tune") && !again.contains("secret"), again);
  }

  @Test
  void shouldNotFailAtTheEndOfARunWithoutObservations() throws Exception {
    copy("runs/local");
    Files.delete(run.resolve(RunDirectory.OBSERVATIONS));

    JsonNode json = parsed(CommandEnding.of(run, "run", "quick", "--json"));

    assertTrue(json.path("observations").isArray() && json.path("observations").isEmpty());
    assertFalse(Files.exists(run.resolve(Report.FILE)));
  }

  @Test
  void shouldNotRefuseThePageOfATuningWithoutLoads() throws Exception {
    copy("runs/tune");
    Files.writeString(run.resolve(RunDirectory.OBSERVATIONS), "");
    Path page = run.resolve(Report.FILE);

    CommandEnding.of(run, "tune");
    assertTrue(Files.readString(page).contains("Use group"));

    Files.delete(run.resolve(TuneResult.FILE));
    assertThrows(ResultsException.class, () -> Report.write(List.of(run), page));
  }

  @Test
  void shouldNotLoseTheRecordSizesOfATuning() throws Exception {
    copy("runs/tune");
    assertFalse(parsed(CommandEnding.of(run, "tune", "--json")).has("sizes"));
    var sizes = new SizeLatencies("group", List.of(new SizeLatencies.Row(64, 4321, 1.0, 2.0, 3L)));
    TuneResult result = TuneResult.read(RunDirectory.open(run)).orElseThrow();
    Files.writeString(run.resolve(TuneResult.FILE), JsonText.pretty(result.withSizes(sizes)));

    JsonNode json = parsed(CommandEnding.of(run, "tune", "--json"));

    assertEquals(4321, json.at("/sizes/0/commits").asLong());
    assertTrue(Invocation.of("report", run.toString(), "--format", "text").out().contains("4,321"));
    assertTrue(Files.readString(run.resolve(Report.FILE)).contains("4,321"));
  }
}
