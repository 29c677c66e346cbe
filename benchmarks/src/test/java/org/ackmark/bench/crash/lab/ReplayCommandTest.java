package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.FailingState;
import org.ackmark.results.store.json.Redactor;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

class ReplayCommandTest {
  private final ReplayCommand commands =
      new ReplayCommand(
          List.of(Path.of("my log"), Path.of("lib.jar").toAbsolutePath()),
          Optional.of(Path.of("tuned.yaml")),
          Optional.of(Path.of("/my disk")));

  private String completed(String log, String command) {
    return commands
        .completed(
            new FailingState(
                log,
                CrashClass.POWER,
                "ext4",
                "a loss",
                null,
                "at the end",
                null,
                null,
                command,
                null,
                null))
        .replay();
  }

  @Test
  void shouldNotLackOrRepeatTheLogPath() {
    String begun = ReplayCommand.of(Path.of("Bo's run/1.gz"));
    String whole =
        "ackmark crash --replay 'Bo'\\''s run/1.gz' --log-path 'my log' --log-path lib.jar";

    assertEquals(whole, completed("mine", begun));
    assertEquals(whole, completed("mine", whole));
    assertEquals(begun, completed("group", begun));
  }

  @Test
  void shouldNotRepeatATestWithOtherSettings() {
    assertEquals(
        "ackmark crash --class eio --like '/my disk' --size 1GiB --tuned tuned.yaml",
        completed("group", "ackmark crash --class eio --fs ext4 --size 1GiB --variant group"));
  }

  @Test
  void shouldStoreAPlaceholderOnlyForAnAbsolutePath() {
    assertEquals("ackmark crash --replay runs/a/1.gz", stored(Path.of("runs/a")));
    assertEquals("ackmark crash --replay runs/a/1.gz", stored(Path.of("runs/a").toAbsolutePath()));
    assertEquals("ackmark crash --replay <out>/1.gz", stored(Path.of("/srv/runs/a")));
  }

  private static String stored(Path out) {
    JsonNode failure =
        JsonNodeFactory.instance.objectNode().put("replay", ReplayCommand.of(out.resolve("1.gz")));
    return Redactor.standard().hiding(out, "out").redact(failure).get("replay").asString();
  }
}
