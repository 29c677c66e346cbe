package org.ackmark.bench.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.crash.driver.DriverGuarantee;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlReader;
import org.ackmark.bench.objective.Loss;
import org.ackmark.results.judge.crash.LossBound;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Options and files have the same words for a loss. */
class LossVocabularyTest {
  @TempDir private Path folder;

  private static LossByCrash explained(String loses) {
    String text =
        "{set: {a: b}, default: True, policy: group, sync: fsync, nearest: group, source: s, loses: {%s}}"
            .formatted(loses);
    return read(text).loses();
  }

  private static DurabilitySetting read(String text) {
    return SettingReader.read(YamlReader.read("a.yaml", "file", text), "");
  }

  private List<ListedSetting> listed(String loses) throws IOException {
    String text = "settings: [{system: L, set: {a: b}, exec: x, version: v, source: s, loses: %s}]";
    return SettingList.read(Files.writeString(folder.resolve("a.yaml"), text.replace("%s", loses)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"nothing", "Nothing", "NONE", "none.", "0", "0s"})
  void shouldNotTakeNothingForNoLimit(String word) throws IOException {
    assertEquals(
        new LossByCrash("none", "none", "none"),
        explained("process: X, Kernel: X, power: X".replace("X", word)));
    assertEquals(listed("none"), listed(word));
  }

  @ParameterizedTest
  @ValueSource(strings = {"None", "600ms", "1 second", "1MiB"})
  void shouldLimitAFileAsAnOption(String amount) {
    assertEquals(Loss.parse(amount), LossByCrash.bound(LossByCrash.amount(amount)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nothign",
        "no",
        "500",
        "1.000B",
        "'1,5s'",
        "1 MB",
        "1m30s",
        "'1,5 seconds'",
        "1 000 ms",
        "zero",
        "Nothing at all"
      })
  void shouldNotTakeAMistakeForFreeWords(String amount) {
    UsageException e = assertThrows(UsageException.class, () -> listed(amount));
    assertTrue(e.getMessage().contains("'loses' "), e.getMessage());
  }

  @Test
  void shouldNotLetASettingWithoutSyncsSurviveAPowerLoss() {
    String text =
        "{set: {a: b}, policy: never, sync: none, nearest: buffered, source: s,"
            + " loses: {process: none, os: none, power: none}}";
    UsageException e = assertThrows(UsageException.class, () -> read(text));
    assertTrue(e.getMessage().contains("never syncs"), e.getMessage());
    assertEquals("all", read(text.replace("power: none", "power: all")).loses().power());
  }

  @Test
  void shouldKeepFreeWords() {
    assertEquals(
        new LossByCrash("2 groups", "writeback", "all"),
        explained("process: 2 groups, os: Writeback, power: ALL"));
    assertEquals(LossBound.ANYTHING, LossByCrash.bound("2 groups"));
  }

  @Test
  void shouldNotDropOneOfTwoNamesForACrash() {
    assertThrows(
        UsageException.class, () -> explained("process: none, os: 1s, kernel: 2s, power: all"));
  }

  @Test
  void shouldReadAPromiseInTheSameWords() {
    assertEquals("kernel,1s,order", DriverGuarantee.parse("OS, 1s, Order").text());
    assertEquals("nothing", DriverGuarantee.parse("none").text());
  }
}
