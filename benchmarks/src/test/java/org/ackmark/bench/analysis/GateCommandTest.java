package org.ackmark.bench.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import org.ackmark.bench.cli.Invocation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GateCommandTest {
  @TempDir private Path folder;

  @Test
  void shouldJudgeOneFileOfJmhByAnother() throws IOException {
    Path old = jmh("old", 100);
    assertSays(0, "SAME", "gate", "--baseline", old, jmh("same", 101));
    assertSays(1, "REGRESSED", "gate", "--baseline", old, jmh("slow", 80));
    assertSays(3, "the same results", "gate", "--baseline", old, old);
    assertSays(2, "olld.json", "gate", "--baseline", folder.resolve("olld.json"), old);
    assertSays(2, "with gate --baseline", "gate", old);
  }

  @Test
  void shouldGuardFilesOfJmhFromTheSecondNightOn() throws IOException {
    Path store = folder.resolve("baselines");
    assertSays(3, "no baseline", "gate", "--baseline", store, jmh("first", 100));
    for (int night = 1; night <= 4; night++) {
      Path steady = jmh("2026-01-0" + night, 100 + night / 10.0);
      assertSays(0, "Saved", "baseline", "promote", steady, "--to", store);
      String said = assertSays(1, "REGRESSED", "gate", "--baseline", store, jmh("slow", 70));
      assertTrue(said.contains("nothing about durability"), said);
      assertTrue(said.contains("--accept"), said);
      assertEquals(night < 3, said.contains("lucky"), said);
      assertFalse(said.contains("ackmark-jmh-") || said.contains("not saved"), said);
    }
  }

  @Test
  void shouldAcceptOnlyTheNamedBenchmarkAlsoIfItWasRemoved() throws IOException {
    Path store = folder.resolve("baselines");
    for (int night = 1; night <= 3; night++) {
      assertSays(
          0,
          "Saved",
          "baseline",
          "promote",
          classes("2026-01-0" + night, 100 + night, "Codec", "Index"),
          "--to",
          store);
    }
    Path changed = classes("2026-01-04", 30, "Codec");
    String removed =
        assertSays(5, "FAILED", "gate", "--baseline", store, changed)
            .replaceAll("(?s).*(Index\\.\\w+).*", "$1");
    assertSays(
        2,
        "no benchmark",
        "baseline",
        "promote",
        changed,
        "--to",
        store,
        "--accept",
        "--benchmark=x");
    assertSays(
        0,
        "Not accepted: Codec",
        "baseline",
        "promote",
        changed,
        "--to",
        store,
        "--accept",
        "--benchmark",
        removed);
    assertSays(1, "REGRESSED", "gate", "--baseline", store, classes("2026-01-05", 31, "Codec"));
  }

  @Test
  void shouldNotCountACopyOfAFileAsAnotherRun() throws IOException {
    Path store = folder.resolve("baselines");
    assertSays(0, "Saved", "baseline", "promote", jmh("2026-01-01", 100), "--to", store);
    assertSays(0, "Already saved", "baseline", "promote", jmh("2026-01-02", 100), "--to", store);
    assertSays(0, "it has 1 of 3", "baseline", "list", store);
  }

  @Test
  void shouldNotReplaceThePlainFilesOfADirectoryByAnAcceptedRun() throws IOException {
    Path files = Files.createDirectory(folder.resolve("files"));
    for (int night = 1; night <= 4; night++) {
      jmh("files/2026-01-0" + night, 100 + night / 10.0);
    }
    Path slow = jmh("2026-01-05", 30);
    assertSays(1, "before you accept", "gate", "--baseline", files, slow);
    assertSays(2, "as your job does", "baseline", "promote", slow, "--to", files, "--accept");
    Files.copy(slow, files.resolve(slow.getFileName()));
    assertSays(0, "1 benchmark", "baseline", "promote", slow, "--to", files, "--accept");
    assertSays(0, "SAME", "gate", "--baseline", files, jmh("2026-01-06", 30.1));
    Files.writeString(files.resolve("2026-01-01.json"), "[{");
    assertSays(2, "2026-01-01.json", "gate", "--baseline", files, slow);
  }

  @Test
  void shouldNotPassEveryRunAgainstFilesOfUnknownOrder() throws IOException {
    Path files = Files.createDirectory(folder.resolve("files"));
    for (String commit : List.of("e41c9ab", "f7d02c3", "a3f5d88")) {
      Files.setLastModifiedTime(jmh("files/" + commit, commit.charAt(0)), FileTime.fromMillis(0));
    }
    assertSays(2, "order is unknown", "gate", "--baseline", files, jmh("new", 30));
  }

  @Test
  void shouldNotLetThePageChangeTheVerdict() throws IOException {
    Path page = folder.resolve("absent/page.html");
    assertSays(
        3,
        "no page",
        "gate",
        "--baseline",
        folder.resolve("store"),
        jmh("new", 1),
        "--history",
        page);
  }

  @Test
  void shouldNotLeaveThePageOfAnEarlierRun() throws IOException {
    Path page = Files.writeString(folder.resolve("page.html"), "No open regression");
    Path torn = Files.writeString(folder.resolve("torn.json"), "[{");
    assertSays(2, "torn", "gate", "--baseline", folder.resolve("store"), torn, "--history", page);
    assertTrue(Files.readString(page).contains(">The latest run has failed<"));
    assertSays(
        1,
        "only the verdict",
        "gate",
        "--baseline",
        jmh("old", 100),
        jmh("new", 10),
        "--history",
        page);
    assertTrue(Files.readString(page).contains(">The latest run has regressed<"));
  }

  @Test
  void shouldRefuseADirectoryWithoutACrashTest() throws IOException {
    Path old = jmh("old", 100);
    assertSays(2, "no crash.json", "gate", "--baseline", old, jmh("new", 99), "--crashes", folder);
    assertSays(2, "no crash.json", "run", "smoke", "--dry-run", "--crashes", folder);
  }

  @Test
  void shouldTakeAFileForEachClassAsOneRun() throws IOException {
    Path before = classes("before", 100, "Codec", "Index", "Cache");
    Path after = classes("after", 101, "Codec", "Index", "Cache");
    assertSays(0, "SAME", "compare", before, after);
    assertSays(0, "SAME", "gate", "--baseline", before, after);
    assertSays(0, "Saved", "baseline", "promote", after, "--to", folder.resolve("store"));
    assertSays(5, "Failed: Cache", "compare", before, classes("fewer", 99, "Codec", "Index"));
    assertSays(2, "--format text", "report", after);
    assertSays(0, "Index.get", "report", after, "--format", "text");
  }

  private Path classes(String side, double rate, String... names) throws IOException {
    Files.createDirectory(folder.resolve(side));
    for (String name : names) {
      Path file = jmh(side + "/" + name, rate);
      Files.writeString(file, Files.readString(file).replace("Maps", name));
    }
    return folder.resolve(side);
  }

  private static String assertSays(int code, String text, Object... words) {
    Invocation call =
        Invocation.of(Arrays.stream(words).map(Object::toString).toArray(String[]::new));
    String said = (call.out() + call.err()).replaceAll("\\s+", " ");
    assertEquals(code, call.code(), said);
    assertTrue(said.contains(text), said);
    return said;
  }

  private Path jmh(String name, double rate) throws IOException {
    List<List<Double>> forks = List.of(List.of(rate), List.of(rate + 0.5), List.of(rate - 0.5));
    return Files.writeString(
        folder.resolve(name + ".json"),
        """
        [{"benchmark": "example.Maps.get", "mode": "thrpt", "threads": 1,
          "primaryMetric": {"score": %s, "scoreUnit": "ops/s", "rawData": %s}}]
        """
            .formatted(rate, forks));
  }
}
