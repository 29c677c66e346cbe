package org.ackmark.bench.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how {@code ackmark-ci} keeps a baseline in a Git branch. Each job has a new home and a new
 * clone. Git is real, and Ackmark is a stand-in; the rig {@code nightly_jobs.py} uses the real one.
 */
class BaselineBranchTest {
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
        case $1 in
          run) mkdir -p out/run; echo "$JOB" >out/run/run.json ;;
          gate)
            eval "${DURING_GATE-}"
            echo "## Ackmark: SAME" >out/summary.md
            echo '<h1 id="results">No open regression</h1>' >out/history.html
            exit "${GATE:-0}" ;;
          baseline)
            copy=$5/run-$(ls "$5" 2>/dev/null | wc -l)
            mkdir -p "$copy"
            echo "$(cat "$3/run.json")${6-}" >"$copy/run.json" ;;
        esac
        """);
    runner.program("sudo", "exit 1");
    runner.program("sleep", "");
    runner.program(
        "job",
        """
        export JOB=$1 HOME=$ACKMARK_HOME/home-$1 GITHUB_STEP_SUMMARY=$ACKMARK_HOME/summary-$1
        git clone -q --depth 1 "file://$ACKMARK_HOME/origin" "$HOME/clone" && cd "$HOME/clone" || exit 99
        %s $2
        code=$?
        [ -z "$(git status --porcelain -uno)" ] && exit $code
        """
            .formatted(SCRIPT));
    settings.putAll(
        Map.of(
            "ACKMARK_HOME", folder.toString(),
            "TMPDIR", folder.toString(),
            "BUILD", "true",
            "DATA", "data",
            "OUT", "out",
            "BASELINE_BRANCH", "kept"));
    assertTrue(
        runner.succeeds(
            """
            git init -q --bare -b main origin; git init -q -b main source; cd source; echo 1 >file
            git add file; git -c user.name=a -c user.email=a@localhost commit -qm Base
            git push -q ../origin main
            """));
  }

  @Test
  void shouldFailInsteadOfStartingAgainIfTheBaselineIsMissing() throws Exception {
    assertEquals(2, job("early", "nightly"));
    assertTrue(Files.readString(folder.resolve("summary-early")).contains("ackmark-ci init"));
    assertEquals(0, job("init", "init"));
    assertEquals(0, job("first", "nightly"));
    assertEquals(0, job("again", "init"));
    assertEquals(List.of("first"), stored());

    settings.put("LOG", "renamed");
    assertEquals(2, job("renamed", "nightly"));
    settings.remove("LOG");
    assertTrue(
        runner.succeeds(
            """
            git clone -q -b kept origin tidy; cd tidy; git rm -qr my-log/baselines/run-0
            git -c user.name=a -c user.email=a@localhost commit -qm Tidy; git push -q
            """));
    assertEquals(2, job("emptied", "nightly"));
  }

  @Test
  void shouldLoseNoRunIfAnotherJobPushesFirst() throws Exception {
    assertEquals(0, job("init", "init"));
    settings.put("DURING_GATE", "[ -e $ACKMARK_HOME/home-rival ] || job rival nightly");
    assertEquals(0, job("slow", "nightly"));
    assertEquals(List.of("rival", "slow"), stored());
    assertEquals("## Ackmark: SAME\n", Files.readString(folder.resolve("summary-slow")));
  }

  @Test
  void shouldAcceptTheFailedRunOnAnotherRunner() throws Exception {
    assertEquals(0, job("init", "init"));
    settings.put("GATE", "1");
    assertEquals(1, job("slow", "nightly"));
    assertEquals(2, job("unseen", "'accept 0000000'"));
    assertEquals(0, job("accept", "\"accept $(git -C source rev-parse --short HEAD)\""));
    assertEquals(2, job("twice", "accept"));
    assertEquals(List.of("slow", "slow--accept"), stored());
  }

  @Test
  void shouldNotStoreARepeatedJobOfAnOldCommitAsTheLatestRun() throws Exception {
    assertEquals(0, job("init", "init"));
    settings.put("GATE", "1");
    assertEquals(1, job("slow", "nightly"));
    settings.put("GIT_COMMITTER_DATE", "2020-01-01T00:00:00Z");
    assertTrue(
        runner.succeeds(
            """
            cd source; git -c user.name=a -c user.email=a@localhost commit -q --amend -m Old
            git push -qf ../origin main
            """));
    settings.put("GATE", "0");
    assertEquals(0, job("old", "nightly"));
    assertTrue(Files.readString(folder.resolve("summary-old")).contains("not stored"));
    assertEquals(0, job("accept", "accept"));
    assertEquals(List.of("slow", "slow--accept"), stored());
  }

  @Test
  void shouldNotLookGreenIfTheGateDiesAfterItsSummary() throws Exception {
    assertEquals(0, job("init", "init"));
    settings.put("GATE", "137");
    assertEquals(137, job("killed", "nightly"));
    assertTrue(Files.readString(folder.resolve("summary-killed")).startsWith("## Ackmark: FAILED"));
  }

  @Test
  void shouldNotLookGreenIfTheRunCannotBePushed() throws Exception {
    assertEquals(0, job("init", "init"));
    runner.program("origin/hooks/pre-receive", "exit 1");
    assertEquals(5, job("denied", "nightly"));
    assertTrue(Files.readString(folder.resolve("summary-denied")).startsWith("## Ackmark: FAILED"));
    assertFalse(
        Files.readString(folder.resolve("home-denied/clone/out/history.html"))
            .contains(">No open"));
  }

  @Test
  void shouldBringAlongTheBaselineOfAnEarlierVersionButNoRunOfABranch() throws Exception {
    Path old = Files.createDirectories(folder.resolve("old/run-0"));
    Files.writeString(old.resolve("run.json"), "old\n");
    settings.put("BASELINES", old.getParent().toString());
    assertEquals(0, job("init", "init"));
    settings.put("GITHUB_REF_NAME", "faster");
    assertEquals(0, job("branch", "nightly"));
    assertEquals(List.of("old"), stored());
    settings.put("BASELINE_BRANCH", "main");
    assertEquals(2, job("mistake", "init"));
  }

  private List<String> stored() throws IOException {
    Process grep = runner.start("git -C origin grep -h '' kept -- '*/baselines/*'");
    return new String(grep.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
        .lines()
        .toList();
  }

  private int job(String name, String command) throws IOException, InterruptedException {
    return runner.start("job " + name + " " + command + " >log 2>&1").waitFor();
  }
}
