package org.ackmark.bench.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.cli.RecordedRun;
import org.ackmark.bench.machine.EnvironmentReader;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.results.files.RunDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExplainCommandTest {
  @TempDir private Path runs;

  @Test
  void shouldShowOnlyTheValueThatWasAskedFor() {
    String text = Invocation.of("explain", "postgres", "synchronous_commit=off").out();
    assertTrue(text.contains("any crash may lose 600 ms"), text);
    assertTrue(!text.contains("remote_apply"), text);
  }

  @Test
  void shouldGiveTheSameAnswerInJsonAndText() throws IOException {
    JsonNode tree = new JsonMapper().readTree(Invocation.of("explain", "etcd", "--json").out());
    JsonNode usual = tree.at("/systems/0/settings/0");
    assertTrue(usual.path("default").asBoolean(), usual.toString());
    assertEquals("POWER_LOSS", usual.path("guarantee").asText());
    assertEquals("p99<10ms", tree.at("/systems/0/requires/slo").asText());
  }

  @Test
  void shouldTakeTheNewestRunOfThisMachineAndNoOther() {
    LocalCosts costs = new LocalCosts(runs, runs);
    assertEquals(Set.of(), costs.of(Set.of("group")).keySet());
    record("2026-01-03T000000Z-elsewhere");
    assertEquals(Set.of(), costs.of(Set.of("group")).keySet());
    measuredHere(record("2026-01-01T000000Z-older"));
    measuredHere(record("2026-01-02T000000Z-newer"));
    MeasuredVariant group = costs.of(Set.of("group", "sync")).get("group");
    assertEquals("2026-01-02T000000Z-newer", group.run());
    assertEquals(64, group.loads().getFirst().writers());
  }

  private Path record(String name) {
    return Path.of(
        RecordedRun.at(runs.resolve(name)).with(RecordedRun.measured(null, 0).ok()).path());
  }

  private void measuredHere(Path run) {
    RunDirectory.open(run)
        .write(EnvironmentReader.read(KernelFiles.live(), List.of(runs), RecordedRun.START));
  }
}
