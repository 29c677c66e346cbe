package org.ackmark.bench.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how {@code ackmark-ci} measures two commits of a JMH suite. Each job has a new shallow
 * clone. Git is real, and Ackmark and JMH are stand-ins; the rig {@code action.py} uses the real
 * ones.
 */
class AcceptedCommitTest {
  private static final Path SCRIPT = Path.of("../ackmark-ci").toAbsolutePath();

  @TempDir private Path folder;
  private final Map<String, String> settings = new HashMap<>();
  private TestRunner runner;

  @BeforeEach
  void repository() throws Exception {
    runner = new TestRunner(folder, settings);
    runner.program(
        "ackmark",
        """
        [ $1 = gate ] || exit 0
        echo "## Ackmark: ${SAID:-SAME}" >out/summary.md
        [ "${SAID-}" != IMPROVED ] || echo "- faster, and no benchmark is slower" >>out/summary.md
        echo night >out/run/night.json
        exit "${GATE:-0}"
        """);
    runner.program("sleep", "");
    runner.program(
        "job",
        """
        export HOME=$(mktemp -d -p "$ACKMARK_HOME") GITHUB_STEP_SUMMARY=$ACKMARK_HOME/summary
        rm -f summary measured
        git clone -q --depth 1 "file://$ACKMARK_HOME/origin" "$HOME/clone" && cd "$HOME/clone/suite" || exit 99
        %s "$@"
        code=$?
        [ "$(git worktree list | wc -l)" = 1 ] && exit $code
        """
            .formatted(SCRIPT));
    settings.putAll(
        Map.of(
            "ACKMARK_HOME", folder.toString(),
            "BUILD", "cp version built",
            "JMH", "cat built | tee \"$JMH_JSON\" >>\"$ACKMARK_HOME/measured\"",
            "DATA", "data",
            "OUT", "out"));
    assertTrue(runner.succeeds("git init -q --bare -b main origin; git clone -q origin source"));
    commit("1");
  }

  @Test
  void shouldFailInsteadOfStartingAgainIfABranchIsMissing() throws Exception {
    assertEquals(2, job("nightly"));
    for (String branch : List.of("ackmark-baselines", "ackmark-accepted/jmh")) {
      assertEquals(0, job("init"));
      assertEquals(0, job("nightly"));
      assertTrue(runner.succeeds("git -C origin branch -D " + branch));
      assertEquals(2, job("nightly"));
    }
  }

  @Test
  void shouldKeepTheBaseUntilTheCommandOfTheSummaryIsTyped() throws Exception {
    assertEquals(0, job("init"));
    commit("2");
    assertEquals(0, job("init"));
    assertEquals(0, job("nightly"));
    assertFalse(summary().contains("git push"));
    settings.putAll(Map.of("GATE", "1", "SAID", "REGRESSED"));
    assertEquals(1, job("nightly"));
    assertEquals("122112", measured());

    List<String> commands = summary().lines().filter(it -> it.startsWith("    ")).toList();
    assertEquals(1, commands.size());
    commit("3");
    assertTrue(
        runner.succeeds(
            "git clone -q --depth 1 \"file://$PWD/origin\" mine; cd mine;" + commands.getFirst()));
    job("nightly");
    assertEquals("233223", measured());
  }

  @Test
  void shouldOfferAWayOutIfTheAcceptedCommitNoLongerBuilds() throws Exception {
    assertEquals(0, job("init"));
    commit("2");
    settings.put("BUILD", "grep 2 version >built");
    assertEquals(2, job("nightly"));
    assertTrue(summary().contains("git push origin +"), summary());
  }

  @Test
  void shouldNotLetALaterCommitLoseAGain() throws Exception {
    assertEquals(0, job("init"));
    commit("2");
    settings.putAll(Map.of("SAID", "IMPROVED", "ACKMARK_BRANCH", "faster"));
    assertEquals(0, job("nightly"));
    settings.remove("ACKMARK_BRANCH");
    assertEquals(0, job("nightly"));
    assertEquals("122112", measured());
    assertEquals(0, job("nightly"));
    assertEquals("222222", measured());
  }

  @Test
  void shouldMeasureAPullRequestUntilItIsDecidedOrTheTimeIsOver() throws Exception {
    commit("2");
    settings.putAll(Map.of("GATE", "3", "SAID", "INCONCLUSIVE"));
    assertEquals(3, job("pull-request HEAD^1"));
    assertEquals("1221".repeat(10), measured());
    settings.put("MINUTES", "0");
    assertEquals(3, job("pull-request HEAD^1"));
    assertEquals("122112", measured());
  }

  @Test
  void shouldSayThatASecondStartKeepsTheAcceptedCommit() throws Exception {
    String hint = "./job init 2>&1 | grep -q 'ackmark-ci accept'";
    assertFalse(runner.succeeds(hint));
    commit("2");
    assertTrue(runner.succeeds(hint));
  }

  @Test
  void shouldNotPassBenchmarksThatWroteNothing() throws Exception {
    settings.put("JMH", "true");
    assertEquals(2, job("pull-request HEAD"));
    assertTrue(summary().contains("$JMH_JSON"), summary());
  }

  private void commit(String version) throws IOException, InterruptedException {
    Path suite = Files.createDirectories(folder.resolve("source/suite"));
    Files.writeString(suite.resolve("version"), version);
    assertTrue(
        runner.succeeds(
            """
            cd source; git add .; git -c user.name=a -c user.email=a@localhost commit -qm Change
            git push -q origin HEAD:main
            """));
  }

  private String measured() throws IOException {
    return Files.readString(folder.resolve("measured"));
  }

  private String summary() throws IOException {
    return Files.readString(folder.resolve("summary"));
  }

  private int job(String command) throws IOException, InterruptedException {
    return runner.start("job " + command + " >log 2>&1").waitFor();
  }
}
