package org.ackmark.bench.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.results.judge.compare.Outcome;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that a job runs for a log, and the files that they may touch. */
class LogUnderTestTest {
  private static final String WRITE_RESULTS =
      "until [ $1 = --out ]; do shift; done; mkdir -p $2; touch ";

  private Team team;

  @BeforeEach
  void create(@TempDir Path folder) throws IOException {
    team = new Team(folder);
    team.push("1");
    team.judge(Outcome.SAME);
  }

  private void grantSudo() throws IOException {
    assumeTrue(
        Stream.of("/dev/fuse", "/dev/loop-control").map(Path::of).allMatch(Files::exists),
        "needs FUSE");
    team.user = 1000;
    team.program("sudo", "shift; echo \"$*\" >>%s/as-root; exec \"$@\"".formatted(team.folder));
  }

  @Test
  void shouldCrashTheBuildThatWasMeasuredForTheMarginThatItJudgesBy() throws IOException {
    team.settings.putAll(Map.of("MARGIN", "3 %", "DURING_CRASH", "pwd >\"$TEAM/crashed\""));
    team.judge(Outcome.REGRESSED);
    assertEquals(1, team.job("pull-request", "main"));
    List<String> calls = team.read("calls").lines().toList();
    assertEquals(2, calls.size());
    assertTrue(
        calls.getFirst().contains("--log-path " + team.read("crashed").strip() + "/build "),
        calls::toString);
    assertTrue(calls.getFirst().endsWith("--margin 3 %"));
    assertTrue(calls.getLast().startsWith("crash --log-path build "));
  }

  @ParameterizedTest
  @CsvSource({"2, 2", "137, 137", "5, 5", "3, 5"})
  void shouldNotPassWithoutTheResultsOfTheCrashTest(String crash, int code) throws IOException {
    team.settings.put("CRASH", crash);
    assertEquals(code, team.job("pull-request", "main"));
    assertTrue(team.summary().startsWith("## Ackmark: FAILED"));
  }

  @Test
  void shouldOnlyKillTheLogWithoutRoot() throws IOException {
    team.user = 1000;
    assertEquals(0, team.job("pull-request", "main"));
    assertTrue(team.read("calls").contains("--class kill"));
  }

  @Test
  void shouldTouchNoFileOfOthers() throws IOException {
    grantSudo();
    team.settings.put("STATE_DIR", team.folder + "/state");
    team.settings.put("DURING_CRASH", WRITE_RESULTS + "$2/found");
    List<String> others = List.of("data/db/x", "state/tmp/x", "mine/run/x");
    for (String file : others) {
      team.program(file, "");
    }
    assertEquals(0, team.job("pull-request", "main"));
    assertTrue(team.read("calls").contains("--class power"));
    assertTrue(Files.exists(team.clone.top().resolve("out/crash/found")));
    team.settings.put("OUT", team.folder + "/mine");
    assertEquals(2, team.job("pull-request", "main"));

    others.forEach(it -> assertTrue(Files.exists(team.folder.resolve(it)), it));
    assertEquals(
        List.of(team.folder.resolve("data/db")),
        DirectoryTrees.entries(team.folder.resolve("data")));
    assertEquals(
        List.of(true),
        team.read("as-root")
            .lines()
            .filter(it -> it.startsWith("chown"))
            .map(it -> it.endsWith("/data/.ackmark-ci-1000/root/crash"))
            .toList());
  }

  @Test
  void shouldWaitForTheCrashTestOfAKilledJobAndRemoveItsFiles() throws Exception {
    team.user = Runner.current(null).user();
    String outlive = "kill -KILL $PPID; sleep 1; touch \"$TMPDIR/late\" \"$TEAM/ended\"";
    team.settings.put("DURING_CRASH", outlive);
    assertEquals(137, team.start("pull-request", "main").waitFor());

    team.settings.put("DURING_CRASH", "test -e \"$TEAM/ended\" -a ! -e \"$TMPDIR/late\" || exit 2");
    assertEquals(0, team.job("pull-request", "main"));
    assertEquals(List.of(), DirectoryTrees.entries(team.folder.resolve("data")));
  }

  @Test
  void shouldWaitForAnotherJobOnTheSameDisk() throws Exception {
    Path data = Files.createDirectories(team.folder.resolve("data"));
    Process second;
    try (Closeable _ = Runner.current(null).lock(data)) {
      second = team.start("pull-request", "no-such-branch");
      assertEquals(
          "ackmark-ci: waiting for another job that uses " + data, second.inputReader().readLine());
      assertTrue(second.isAlive());
    }
    assertEquals(2, second.waitFor());
  }
}
