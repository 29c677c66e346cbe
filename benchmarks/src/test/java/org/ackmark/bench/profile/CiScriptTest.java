package org.ackmark.bench.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ackmark.bench.process.DirectoryTrees;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests what {@code ackmark-ci} does with each exit code, using a stand-in for Ackmark. The rig
 * {@code pull_requests.py} executes it with the real one.
 */
class CiScriptTest {
  private static final Path SCRIPT = Path.of("../ackmark-ci").toAbsolutePath();

  @TempDir private Path folder;
  private final Map<String, String> settings = new HashMap<>();
  private TestRunner runner;

  @BeforeEach
  void standIn() throws IOException, InterruptedException {
    runner = new TestRunner(folder, settings);
    runner.program(
        "ackmark",
        """
        echo "$*" >>calls
        mkdir -p out/run
        case $1 in
          crash) eval "${DURING_CRASH-}"; exit "${CRASH:-0}" ;;
          gate) echo "${SUMMARY-}" >out/summary.md; exit "${GATE:-0}" ;;
          baseline) [ -n "${PROMOTE#0}" ] || touch "$5/run.json"; exit "${PROMOTE:-0}" ;;
        esac
        """);
    runner.program("sudo", "exit 1");
    settings.putAll(
        Map.of(
            "ACKMARK_HOME", folder.toString(),
            "BUILD", "true",
            "DATA", "data",
            "OUT", "out",
            "BRANCH_NAME", "main"));
    assertEquals(0, job("init"));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, true, 2",
    "0, 3, true, 2",
    "0, 1, true, 0",
    "0, 5, true, 0",
    "0, 6, false, 0",
    "6, 6, false, 2"
  })
  void shouldStoreASlowNightButLetNobodyStoreOneThatLostData(
      String crash, int gate, boolean promoted, int accept) throws Exception {
    settings.putAll(Map.of("CRASH", crash, "GATE", "" + gate));
    assertEquals(gate, job("nightly"));
    assertEquals(promoted, promoted());
    assertEquals(accept, job("accept"));
  }

  @Test
  void shouldNotStayGreenWithoutTestingTheGuarantee() throws Exception {
    settings.putAll(Map.of("GATE", "3", "SUMMARY", "guarantee not judged: no counts"));
    assertEquals(5, job("nightly"));
    assertFalse(promoted());
    assertTrue(Files.readString(folder.resolve("out/summary.md")).startsWith("## Ackmark: FAILED"));
  }

  @Test
  void shouldNotPassEveryNightOnARunnerThatKeepsNothing() throws Exception {
    assertEquals(0, job("nightly"));
    settings.put("HOME", folder + "/next");
    assertEquals(2, job("nightly"));
    settings.put("BASELINES", Files.createDirectory(folder.resolve("empty-volume")).toString());
    assertEquals(2, job("nightly"));
  }

  @ParameterizedTest
  @CsvSource({
    "GIT_BRANCH=origin/main, true",
    "CIRCLE_BRANCH=main, true",
    "BUILD_SOURCEBRANCH=refs/heads/main, true",
    "BUILDKITE_BRANCH=main BUILDKITE_PULL_REQUEST=false, true",
    "ACKMARK_BRANCH=main, true",
    "TEAMCITY_VERSION=1, false",
    "GIT_BRANCH=origin/topic/main, false",
    "BITBUCKET_BRANCH=faster, false",
    "GITHUB_REF_NAME=main GITHUB_SHA=abcd, false",
    "BUILD_SOURCEBRANCH=refs/pull/1/merge, false",
    "BUILDKITE_BRANCH=main BUILDKITE_PULL_REQUEST=7, false",
    "CI_COMMIT_REF_NAME=main CI_MERGE_REQUEST_IID=7, false"
  })
  void shouldNotGuessThatItIsOnTheMainBranch(String variables, boolean stored) throws Exception {
    assertEquals(0, job("nightly"));
    Files.delete(folder.resolve("calls"));
    settings.remove("BRANCH_NAME");
    Stream.of(variables.split(" ", -1))
        .map(it -> it.split("=", 2))
        .forEach(it -> settings.put(it[0], it[1]));
    assertEquals(0, job("nightly"));
    assertEquals(stored, promoted());
  }

  @Test
  void shouldTouchNoFileOfOthers() throws Exception {
    runner.program("id", "echo 1000");
    runner.program("sudo", "shift; echo \"$*\" >>as-root; [ $1 = chown ] || exec \"$@\"");
    settings.put("STATE_DIR", "state");
    settings.put("DURING_CRASH", "until [ $1 = --out ]; do shift; done; mkdir -p $2");
    List<String> others = List.of("data/db/x", "data-root/crash/x", "state/tmp/x", "mine/run/x");
    for (String file : others) {
      runner.program(file, "");
    }
    assertEquals(0, job("pull-request", "main"));
    settings.put("OUT", "mine");
    assertEquals(2, job("pull-request", "main"));

    others.forEach(it -> assertTrue(Files.exists(folder.resolve(it)), it));
    assertEquals(
        List.of(folder.resolve("data/db")), DirectoryTrees.entries(folder.resolve("data")));
    assertFalse(runner.succeeds("grep chown as-root | grep -v ' data/.ackmark-ci-1000/[^ ]*$'"));
  }

  @Test
  void shouldNotStayGreenWithoutStoringRuns() throws Exception {
    settings.put("GATE", "3");
    List<Integer> codes = new ArrayList<>();
    for (String promote : List.of("2", "2", "0", "2", "2", "2")) {
      settings.put("PROMOTE", promote);
      codes.add(job("nightly"));
    }
    assertEquals(List.of(3, 3, 3, 3, 3, 5), codes);
  }

  @Test
  void shouldCrashTheBuildThatWasMeasured() throws Exception {
    settings.put("GATE", "1");
    assertEquals(1, job("pull-request", "main"));
    assertEquals(
        List.of("--java-home", "run", "crash", "gate"),
        calls().stream().map(call -> call.split(" ", -1)[0]).toList());
  }

  @Test
  void shouldMeasureForTheMarginThatItJudgesBy() throws Exception {
    assertEquals(0, job("pull-request", "main"));
    settings.put("MARGIN", "3 %");
    assertEquals(0, job("pull-request", "main"));
    assertEquals(0, job("nightly"));
    assertEquals(
        List.of("run", "gate", "gate"),
        calls().stream()
            .filter(call -> call.contains("--margin"))
            .map(call -> call.split(" ", -1)[0])
            .toList());
  }

  @ParameterizedTest
  @CsvSource({
    "https://ci:second@example.invalid/team/orders.git, my-log, 0",
    "git@example.invalid:team/orders, my-log, 0",
    "git@example.invalid:team/audit, my-log, 2",
    "git@example.invalid:team/orders, other-log, 2"
  })
  void shouldNotAcceptTheNightOfAnotherRepositoryOrLog(String origin, String log, int accept)
      throws Exception {
    assertTrue(
        runner.succeeds(
            "git init -q; git remote add origin https://ci:first@example.invalid/team/orders.git"));
    settings.put("GATE", "1");
    assertEquals(0, job("init"));
    assertEquals(1, job("nightly"));
    assertTrue(runner.succeeds("git remote set-url origin " + origin));
    settings.put("LOG", log);
    assertEquals(accept, job("accept"));
  }

  @ParameterizedTest
  @CsvSource({"GITHUB_REF_NAME, MAIN_BRANCH", "CI_COMMIT_REF_NAME, CI_DEFAULT_BRANCH"})
  void shouldJudgeButNotStoreTheNightOfABranch(String branch, String main) throws Exception {
    settings.putAll(Map.of(branch, "trunk", "GATE", "1"));
    assertEquals(2, job("nightly"), "it would never get a baseline");
    settings.put(main, "trunk");
    assertEquals(1, job("nightly"));
    Files.delete(folder.resolve("calls"));
    settings.put(branch, "faster");
    assertEquals(1, job("nightly"));
    settings.put("GATE", "0");
    assertEquals(0, job("nightly"));
    assertEquals(2, job("accept"));
    assertFalse(promoted());
    settings.put(branch, "trunk");
    assertEquals(0, job("accept"));
  }

  @Test
  void shouldSaveBaselinesFromASweepInTheFirstStart() throws Exception {
    settings.put("REPOSITORY", "team");
    Path former = Files.createDirectories(folder.resolve("swept/ackmark-baselines"));
    assertEquals(0, job("pull-request", "main"));
    Files.createFile(former.resolve("accepted"));
    Files.createFile(former.resolve("run.json"));
    assertEquals(2, job("nightly"), "they may be those of another repository");
    assertEquals(0, job("init"));
    Files.move(former.resolve("accepted"), former.resolve("foreign"));
    assertEquals(0, job("init"));
    assertEquals(0, job("nightly"));

    Path kept = folder.resolve("home/.local/state/ackmark/team/my-log/baselines");
    assertTrue(calls().reversed().get(1).contains(kept + " --history out/history.html"));
    assertTrue(calls().getLast().endsWith("--to " + kept));
    assertEquals(
        List.of(kept.resolve("accepted"), kept.resolve("run.json")), DirectoryTrees.entries(kept));
  }

  @Test
  void shouldLeaveNoFileOfRootInTheWorkTreeWhenKilled() throws Exception {
    assumeTrue(runner.succeeds("test -c /dev/fuse -a -c /dev/loop-control"), "needs FUSE");
    runner.program("id", "echo 1000");
    runner.program("sudo", "shift; [ $1 = chown ] || exec \"$@\"");
    String write = "until [ $1 = --out ]; do shift; done; mkdir -p $2; touch ";
    // Like a process of root, this one has lost the job's lock, and outlives the job.
    String outlive = "; exec 9<&-; kill -KILL $PPID; sleep 0.5; touch $2/late ended";
    settings.put("DURING_CRASH", write + "$2/first $TMPDIR/first" + outlive);
    assertEquals(137, job("nightly"));
    assertEquals(
        List.of(folder.resolve("out/.ackmark-ci")), DirectoryTrees.files(folder.resolve("out")));

    settings.put("DURING_CRASH", "test -e ended || exit 2; " + write + "$2/second");
    assertEquals(0, job("nightly"));
    assertEquals(
        List.of(folder.resolve("out/crash/second")),
        DirectoryTrees.files(folder.resolve("out/crash")));
    assertFalse(runner.succeeds("find home data -name first -o -name late | grep ."));
  }

  @Test
  void shouldWaitForAnotherJobButLeaveNoLockToABuildDaemon() throws Exception {
    settings.put("BUILD", "test ! -e /dev/fd/9");
    settings.put("DURING_CRASH", "echo crashing; cat");
    Process first = runner.start(Files.readString(SCRIPT), "nightly");
    Process second;
    try (var _ = first.getOutputStream()) {
      assertTrue(first.inputReader().lines().anyMatch("crashing"::equals));
      settings.remove("DURING_CRASH");
      second = runner.start(Files.readString(SCRIPT), "nightly");
      assertEquals(
          "ackmark-ci: waiting for another job that uses data", second.inputReader().readLine());
    }
    assertEquals(List.of(0, 0), List.of(first.waitFor(), second.waitFor()));
  }

  private boolean promoted() throws IOException {
    return calls().stream().anyMatch(call -> call.startsWith("baseline promote"));
  }

  private List<String> calls() throws IOException {
    return Files.readAllLines(folder.resolve("calls"));
  }

  private int job(String... words) throws IOException, InterruptedException {
    return runner.start(Files.readString(SCRIPT), words).waitFor();
  }
}
