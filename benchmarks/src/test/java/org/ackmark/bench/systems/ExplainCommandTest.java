package org.ackmark.bench.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.cli.RecordedRun;
import org.ackmark.bench.machine.EnvironmentReader;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.results.store.RunDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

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
    assertEquals("POWER_LOSS", usual.path("guarantee").asString());
    assertEquals("p99<10ms", tree.at("/systems/0/requires/slo").asString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          postgresql | synchronous_commit = off; wal_writer_delay = 9876ms | wal_writer_delay=9876ms
          postgresql | synchronous_commit = off; fsync = off | This combination is not described
          postgresql | fsync = off; work_mem = 4MB | work_mem=4MB
          postgresql | wal_sync_method=fsync; wal_sync_method=open_sync | This combination is not
          nats | sync_interval: 10s | sync_interval=10s
          redis | appendfsync always | appendfsync=always does not change
          redis | appendonly no; port 1; dir a; bind b; hz 1 | leaves out 4 settings
          redis | appendonly yes; appendfsync alway; port 1; dir a; bind b; hz 1 | appendfsync=alway
          kafka | min.insync.replicas=2 | Each answer below needs a further setting
          redis | appendfsync | No value is given
          """)
  void shouldGiveTheJsonTheWarningsAndTheOrderOfTheText(String system, String lines, String warning)
      throws IOException {
    String text = Invocation.of("explain", system, lines).out();
    JsonNode tree = json(system, lines);
    String warnings =
        String.join(" ", tree.path("warnings").valueStream().map(JsonNode::asString).toList());
    assertTrue(warnings.contains(warning), warnings);
    assertTrue(warnings.startsWith(flat(text.split("\n\n", 2)[0])), text);
    int at = 0;
    for (JsonNode setting : tree.at("/systems/0/settings")) {
      List<String> values =
          setting
              .path("set")
              .propertyStream()
              .map(it -> it.getKey() + " = " + it.getValue().asString())
              .toList();
      at = flat(text).indexOf(String.join(", ", values), at);
      assertTrue(at >= 0, text);
      at = flat(text).indexOf(setting.path("onlyIf").asString(""), at);
      assertTrue(at >= 0, text);
    }
  }

  @Test
  void shouldNotLetTheJsonPassOverAConditionOrAnInterval() throws IOException {
    assertEquals(
        "you also set appendonly = yes (the default is no)",
        json("redis", "appendfsync always").at("/systems/0/settings/1/onlyIf").asString());
    JsonNode interval = json("nats", "sync_interval: 1h");
    assertEquals("sync_interval=1h", interval.at("/notInLosses/0").asString());
    assertEquals("sync_interval=1h", interval.at("/notDescribed/0").asString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          redis | appendfsync always | 1 | No: with all else at its default
          redis | appendonly yes; appendfsync always | 0 | Use appendonly = yes
          redis | appendfsync | 0 | Use appendonly = yes, appendfsync = always
          rabbitmq | x-queue-type=quorum | 1 | No: with all else at its default
          mariadb | sync_binlog=1 | 0 | Use innodb_flush_log_at_trx_commit = 1, log_bin = OFF
          mariadb | log_bin | 1 | No: with all else at its default
          etcd | --unsafe-no-fsync | 1 | Of 1 setting considered, none
          """)
  void shouldNotPassLinesThatLoseNothingOnlyWithAnotherSetting(
      String system, String lines, int code, String start) {
    Invocation answer = Invocation.of("explain", system, lines, "--for", "lose nothing");
    assertEquals(code, answer.code(), answer::toString);
    assertTrue(answer.out().startsWith(start), answer::toString);
  }

  private static JsonNode json(String system, String lines) throws IOException {
    return new JsonMapper().readTree(Invocation.of("explain", system, lines, "--json").out());
  }

  private static String flat(String text) {
    return text.replaceAll("\\s+", " ");
  }

  @Test
  void shouldKeepTheOriginOfItsFactsForVerbose() {
    assertTrue(!Invocation.of("explain", "mysql").out().contains("conda-forge"));
    assertTrue(Invocation.of("explain", "mysql", "--verbose").out().contains("conda-forge"));
  }

  @Test
  void shouldLimitAGuaranteeToItsTopology() {
    String first = Invocation.of("explain", "mongodb").out().split("\n\n", 2)[0].replace('\n', ' ');
    assertTrue(first.contains("a power loss in a replica set. On a standalone server"), first);
  }

  @Test
  void shouldTakeASystemsOwnFlagButNoMistypedOption() {
    Invocation flag = Invocation.of("explain", "etcd", "--unsafe-no-fsync=true");
    assertTrue(flag.out().startsWith("--unsafe-no-fsync = true"), flag::toString);
    assertEquals(2, Invocation.of("explain", "etcd", "--jsn").code());
  }

  @Test
  void shouldReadSettingsThatArriveAsSeveralArguments() {
    assertEquals(
        Invocation.of("explain", "redis", "appendonly yes\nappendfsync always").out(),
        Invocation.of("explain", "redis", "appendonly yes", "appendfsync=always").out());
    assertEquals(
        Invocation.of("explain", "redis", "appendonly yes").out(),
        Invocation.of("explain", "redis", "appendonly", "yes").out());
    for (String words :
        List.of("appendonly yes appendfsync=no", "appendonly = yes appendfsync no")) {
      String text = Invocation.of(("explain redis " + words).split(" ")).out();
      assertTrue(text.startsWith("appendonly = yes, appendfsync = no"), text);
    }
  }

  @Test
  void shouldSayWhatItDoesNotDescribe() {
    String text = Invocation.of("explain", "postgres", "fsync = off\nwork_mem = 4MB").out();
    assertTrue(text.startsWith("Not described by Ackmark") && text.contains("work_mem=4MB"), text);
    assertTrue(text.contains("another machine") && !text.contains("commits/s"), text);
  }

  @Test
  void shouldTakeTheNewestRunOfThisMachineAndNoOther() {
    LocalRuns local = new LocalRuns(runs, runs);
    record("2026-01-03T000000Z-elsewhere");
    measuredHere(record("2026-01-01T000000Z-older"));
    measuredHere(record("2026-01-02T000000Z-newer"));
    assertEquals(
        List.of("2026-01-02T000000Z-newer", "2026-01-01T000000Z-older"),
        local.stored().map(it -> it.run().id()).toList());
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
