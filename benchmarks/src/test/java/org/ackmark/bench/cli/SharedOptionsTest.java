package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.results.model.BackgroundPlace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** The options that must mean the same in each command, and the notes that no pair can show. */
class SharedOptionsTest {
  @TempDir private Path folder;

  private Invocation dry(String words) {
    return Invocation.of((words + " --dry-run --json --dir " + folder).split(" "));
  }

  @ParameterizedTest
  @ValueSource(strings = {"run", "quorum run", "load", "tune --rate 1k/s --time 1h"})
  void shouldNotReadAWorkloadDifferentlyInOneCommand(String command) {
    Invocation dry =
        dry(
            command
                + " --variant sync-full --quorum 5 --writers 7 --record-sizes 100B:1,300B:1"
                + " --store");

    String plan = dry.out().replaceAll("[\\s\"]", "");
    for (String part :
        List.of(
            "sync-full",
            "writeQuorum:3|5.3.3",
            "(writers|outstanding):7,",
            "recordBytes:200,",
            "recordSizes",
            "store-put")) {
      assertTrue(Pattern.compile(part).matcher(plan).find(), part + " in " + dry);
    }
    assertFalse(plan.contains("group"), plan);
    assertFalse(dry.err().contains("no effect"), dry.err());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "run --quorum 2/3 | ackmark: --quorum 2/3: ",
        "load --variant grop | ackmark: --variant grop: ",
        "quorum run --bandwidth 8MiB/s | ackmark: --bandwidth 8MiB/s: ",
        "tune --rate 1k/s --variant async | --variant leaves nothing to try; async: may lose",
        "tune --rate 1k/s --variant async,sync | async is not tried: may lose",
        "run --writers 2 -p workloads.writers=3 | --writers 2 has no effect: -p"
            + " workloads.writers=3",
        "run --variant group -p variants=sync | -p variants=sync has no effect",
        "load --store --quorum 3 --protocol abd | load measures only the protocol log",
        "run --seed 1 -p seed=2 | -p seed=2 has no effect",
        "crash --replay nowhere --states 3 | --states 3 has no effect",
        "crash --class kill --like . | --like . has no effect"
      })
  @Tag("deep")
  void shouldNotLeaveOutWhatWasTyped(String words, String sentence) {
    Invocation dry = dry(words);

    assertTrue(dry.err().contains(sentence), dry.err());
  }

  @Test
  void shouldNotRefuseAVariantThatNoWorkloadNames() {
    Invocation dry = dry("run background --variant mmap");

    assertTrue(dry.out().contains("\"mmap\""), dry.err());
  }

  @Test
  void shouldNotLoseAParameterOnItsWayIntoTheJvm() throws IOException {
    JsonMapper json = new JsonMapper();
    Scenario numbered = new Scenario(null, null, null, BackgroundPlace.ALONE, Map.of("new", 1L));

    for (Scenario each : List.of(Scenario.PLAIN, numbered)) {
      assertEquals(each, json.readValue(json.writeValueAsString(each), Scenario.class));
    }
  }
}
