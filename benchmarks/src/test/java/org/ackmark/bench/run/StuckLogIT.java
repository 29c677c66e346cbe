package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Status;
import org.ackmark.results.store.RunDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StuckLogIT {
  private static final String TIMEOUT = "ackmark.stuckAfterMs";

  @BeforeEach
  void shortenTimeout() {
    System.setProperty(TIMEOUT, "4000");
  }

  @AfterEach
  void restoreTimeout() {
    System.clearProperty(TIMEOUT);
  }

  @ParameterizedTest
  @CsvSource({
    "open, platform",
    "commit, 'platform, virtual, callbacks, event-loop'",
    "close, virtual"
  })
  void shouldFailOnlyTheStuckPointsOfARun(String step, String threads) throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      String profile =
          folder.profile(
              "memory", "- {benchmark: commit, threadKind: [%s], writers: 2}".formatted(threads));
      assertStuck(step, folder, "run", profile);
    }
  }

  @Test
  void shouldFailOnlyTheStuckLogOfAnOpenLoad() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      assertStuck(
          "commit",
          folder,
          "load",
          "--variant",
          "memory",
          "--rate",
          "1k/s",
          "--time",
          "200ms",
          "--warm-up",
          "0s");
    }
  }

  private static void assertStuck(String step, DiskFolder folder, String... command)
      throws Exception {
    Path out = folder.path().resolve("out");
    List<String> words = new ArrayList<>(List.of(command));
    words.addAll(
        List.of(
            "--log",
            "stuck-in-" + step,
            "--allow-busy",
            "--out",
            out.toString(),
            "--dir",
            folder.path().resolve("data").toString()));
    Invocation ended = Invocation.of(words.toArray(String[]::new));

    assertEquals(5, ended.code(), ended::toString);
    List<Observation> all = RunDirectory.open(out).observations().all();
    List<Observation> failed = all.stream().filter(o -> o.status() == Status.FAILED).toList();
    // The other log of a load goes on for four blocks, but the stuck one is not tried again.
    assertEquals(all.size(), (command[0].equals("load") ? 5 : 2) * failed.size(), ended::toString);
    for (Observation each : failed) {
      String reason = each.reason();
      assertEquals("stuck-in-" + step, each.point().variant());
      assertTrue(reason.startsWith("the log was stuck in " + step), reason);
      Path dump = out.resolve(reason.substring(reason.lastIndexOf(' ') + 1));
      assertTrue(Files.readString(dump).contains("StuckProvider.blockIn"), reason);
    }
  }
}
