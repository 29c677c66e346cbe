package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.objective.ReplicaTerms;
import org.ackmark.bench.objective.ReplicaTerms.Failures;
import org.ackmark.bench.objective.ZoneTerms;
import org.ackmark.bench.profile.TunedFile;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Zones;
import org.ackmark.results.judge.tune.TuneResult;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.text.TableStyle;
import org.ackmark.wal.Level;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class UsageTextTest {
  private static final Path TUNED = Path.of("src/test/resources/released/runs/tune");

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          --quorum 3 --failures one  | --quorum 3 --failures one | ackmark
          --ssh <hosts>              | --ssh=db2:/a,db3:/a       | ackmark --ssh 'db2:/a,db3:/a'
          --ssh <hosts> --delay 1ms  | --resume run --ssh db2    | ackmark --ssh db2 --delay 1ms
          --hosts <home>/h.yaml      | --hosts /home/a/h.yaml    | ackmark --hosts /home/a/h.yaml
          --quorum 3,5 --processes 5 | --resume run              | ackmark --processes 3
          --namespaces 3 --bandwidth 1MiB/s | --resume run | sudo ackmark --namespaces 3 --bandwidth 1MiB/s
          """)
  void shouldNotSuggestALoadOnOtherReplicasThanWereTuned(
      String stored, String typed, String expected) {
    String command =
        suggested(stored, typed, ReplicaTerms.parse("3", Failures.ONE, Placement.PROCESSES));
    assertEquals(
        expected, command.replaceAll(" load --rate \\S+ --record-bytes \\S+| --tuned .*", ""));
  }

  @ParameterizedTest
  @EnumSource(names = {"ALL", "ZONE"})
  void shouldNotSuggestALoadWithALeaderThatWasNotRecommended(Failures failures) throws IOException {
    ReplicaTerms terms =
        ReplicaTerms.parse("3", failures, Placement.PROCESSES)
            .in(new ZoneTerms(Zones.read("three-regions"), Optional.empty()));
    String command = suggested("--zones three-regions", "--resume run", terms);

    String dryRun = " --dry-run --json --dir " + folder.resolve("data");
    Invocation load = Invocation.of((command.replaceFirst("^ackmark ", "") + dryRun).split(" "));

    assertTrue(load.out().startsWith("{"), load.err());
    JsonNode measured = new JsonMapper().readTree(load.out()).get("replications");
    assertEquals(failures == Failures.ZONE ? 2 : 1, measured.size(), measured::toString);
    assertEquals(
        terms.replication(Level.SYNCED).label(), measured.get(measured.size() - 1).stringValue());
  }

  /** Returns the printed command as one line. */
  private String suggested(String stored, String typed, ReplicaTerms terms) {
    RunDirectory run = RunDirectory.open(TUNED);
    TuneResult single = TuneResult.read(run).orElseThrow();
    TuneResult result =
        single.withSettings(
            List.of(single.best().withReplication(terms.replication(Level.SYNCED).label())));
    TunedFile.write(folder, result);
    String text =
        UsageText.of(
                run.run().withCommand(List.of(stored.split(" "))),
                result,
                TunedFile.in(folder).orElseThrow(),
                List.of(typed.split(" ")),
                Optional.of(terms))
            .render(TableStyle.plain().withWidth(80));
    return text.substring(text.indexOf("to:\n") + 4).replaceAll("\\s*\\\\\n\\s*", " ").strip();
  }
}
