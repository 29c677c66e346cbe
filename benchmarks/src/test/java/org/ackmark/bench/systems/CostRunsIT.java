package org.ackmark.bench.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.run.DiskFolder;
import org.ackmark.results.judge.systems.MeasuredSystems;
import org.ackmark.results.judge.systems.SettingCost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CostRunsIT {
  /** Reports so many commits for each pause, and notes its turn. */
  private static final String DRIVER =
      """
      [ "$2" != check ] || echo end 0
      [ "$2" = run ] || exit 0
      echo "$1" >>"$(dirname "$0")/turns"
      [ "$1" != broken ] && [ "$ACKMARK_TIMED" = 1 ] || exit 7
      while sleep 0.05; do echo took $(yes 1000 | head -n "$1"); done
      """;

  @TempDir private Path files;

  @Test
  void shouldInterleaveTheSettingsAndCompareThemWithTheDefault() throws IOException {
    Path driver = Files.writeString(files.resolve("driver"), DRIVER);
    StringBuilder list = new StringBuilder("settings:\n");
    for (String each : List.of("1000", "1", "broken")) {
      list.append(
          "- {system: L, set: {n: '%s'}, default: %s, exec: sh %s %s, version: echo 1.0, loses: 1s, source: none}\n"
              .formatted(each, each.equals("1"), driver, each));
    }
    Path settings = Files.writeString(files.resolve("settings.yaml"), list);
    Path out = files.resolve("out");
    try (DiskFolder folder = new DiskFolder()) {
      folder.assumeDurableSyncs();
      Invocation call =
          Invocation.of(
              "systems",
              "--cost",
              "--allow-busy",
              "--settings=" + settings,
              "--out=" + out,
              "--dir=" + folder.path());
      assertEquals(0, call.code(), call::toString);
      assertTrue(call.out().contains("1× (default)") && call.out().contains("1 s"), call::out);
      assertTrue(call.toString().contains("L n = broken is skipped"), call::toString);
    }
    assertEquals(
        List.of("1000", "1", "broken", "1", "1000", "1000", "1"),
        Files.readAllLines(files.resolve("turns")).subList(0, 7));
    SettingCost.Comparison many =
        MeasuredSystems.in(List.of(out)).costs().stream()
            .filter(it -> it.setting().equals("n = 1000"))
            .findFirst()
            .orElseThrow()
            .comparison();
    assertEquals("n = 1", many.base());
    assertEquals(CostRuns.BLOCKS, many.ratio().blocks());
    assertTrue(many.ratio().estimate() > 10, many::toString);
  }
}
