package org.ackmark.bench.job;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.analysis.Judgement;
import org.ackmark.bench.process.TestRepository;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.gate.GateResult;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a nightly job of a log stores for each verdict, on the runner or in a branch. */
class StoredRunsOfAJobTest {
  private Team team;

  @BeforeEach
  void create(@TempDir Path folder) throws IOException {
    team = new Team(folder);
    team.push("1");
    team.judge(Outcome.SAME);
  }

  private int night(String name) throws IOException {
    team.settings.put("JOB", name);
    return team.job("nightly");
  }

  private boolean promoted() throws IOException {
    return team.read("calls").contains("baseline promote");
  }

  private void startInBranch() throws IOException {
    team.settings.put("BASELINE_BRANCH", "kept");
    assertEquals(0, team.job("init"));
  }

  private List<String> inBranch() throws IOException {
    return team.inOrigin("grep", "-h", "", "kept", "--", "*/baselines/*").lines().toList();
  }

  @ParameterizedTest
  @CsvSource({
    "SAME, 0, true, 2",
    "INCONCLUSIVE, 3, true, 2",
    "REGRESSED, 1, true, 0",
    "FAILED, 5, true, 0",
    "BROKEN, 6, false, 2"
  })
  void shouldStoreASlowNightButLetNobodyStoreOneThatLostData(
      Outcome outcome, int code, boolean promoted, int accept) throws IOException {
    assertEquals(0, team.job("init"));
    team.judge(outcome);
    assertEquals(code, team.job("nightly"));
    assertEquals(promoted, promoted());
    assertEquals(accept, team.job("accept"));
  }

  @Test
  void shouldStoreALoweredGuaranteeOnlyIfItIsAccepted() throws IOException {
    assertEquals(0, team.job("init"));
    GateResult lowered = Team.found(Outcome.SAME).result().with(new Verdict.Failed("weaker"));
    team.verdict = () -> new Judgement(lowered, "weaker", false, null, null);
    assertEquals(6, team.job("nightly"));
    assertFalse(promoted());
    assertEquals(0, team.job("accept"));
  }

  @Test
  void shouldNotStayGreenWithoutTestingTheGuarantee() throws IOException {
    assertEquals(0, team.job("init"));
    Verdict untested = new Verdict.NotJudged(new Gap("no counts", "use another disk"));
    team.verdict = () -> Judgement.of(Team.found(Outcome.SAME).result().with(untested));
    assertEquals(5, team.job("nightly"));
    assertFalse(promoted());
    assertTrue(team.summary().startsWith("## Ackmark: FAILED"));
  }

  @Test
  void shouldNotStayGreenWithoutStoringRuns() throws IOException {
    assertEquals(0, team.job("init"));
    team.judge(Outcome.INCONCLUSIVE);
    List<Integer> codes = new ArrayList<>();
    for (String promote : List.of("2", "2", "0", "2", "2", "2")) {
      team.settings.put("PROMOTE", promote);
      codes.add(team.job("nightly"));
    }
    assertEquals(List.of(3, 3, 3, 3, 3, 5), codes);
  }

  @Test
  void shouldNotPassEveryNightOnARunnerThatKeepsNothing() throws IOException {
    assertEquals(0, team.job("init"));
    assertEquals(0, team.job("nightly"));
    team.settings.put("HOME", team.folder + "/next");
    assertEquals(2, team.job("nightly"));
    team.settings.put("BASELINES", "" + Files.createDirectory(team.folder.resolve("empty-volume")));
    assertEquals(2, team.job("nightly"));
  }

  @ParameterizedTest
  @CsvSource({
    "https://ci:second@example.invalid/team/orders.git, my-log, 0",
    "git@example.invalid:team/orders, my-log, 0",
    "git@example.invalid:team/audit, my-log, 2",
    "git@example.invalid:team/orders, other-log, 2"
  })
  void shouldNotAcceptTheNightOfAnotherRepositoryOrLog(String origin, String log, int accept)
      throws IOException {
    TestRepository clone = team.checkOut();
    clone.git("remote", "set-url", "origin", "https://ci:first@example.invalid/team/orders.git");
    team.judge(Outcome.REGRESSED);
    assertEquals(0, team.jobIn(clone.top(), "init"));
    assertEquals(1, team.jobIn(clone.top(), "nightly"));
    assertTrue(
        Files.exists(
            team.folder.resolve("home/.local/state/ackmark/team/orders/my-log/baselines/run-0")));
    clone.git("remote", "set-url", "origin", origin);
    team.settings.put("LOG", log);
    assertEquals(accept, team.jobIn(clone.top(), "accept"));
  }

  @ParameterizedTest
  @CsvSource({"GITHUB_REF_NAME, MAIN_BRANCH", "CI_COMMIT_REF_NAME, CI_DEFAULT_BRANCH"})
  void shouldJudgeButNotStoreTheNightOfABranch(String branch, String main) throws IOException {
    assertEquals(0, team.job("init"));
    team.settings.put(branch, "trunk");
    team.judge(Outcome.REGRESSED);
    assertEquals(2, team.job("nightly"), "it would never get a baseline");
    team.settings.put(main, "trunk");
    assertEquals(1, team.job("nightly"));
    team.settings.put(branch, "faster");
    team.judge(Outcome.SAME);
    assertEquals(0, team.job("nightly"));
    assertFalse(promoted());
    assertEquals(2, team.job("accept"));
    team.settings.put(branch, "trunk");
    assertEquals(0, team.job("accept"));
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
  void shouldNotGuessThatItIsOnTheMainBranch(String variables, boolean main) {
    Map<String, String> environment =
        Stream.of(variables.split(" ", -1))
            .map(it -> it.split("=", 2))
            .collect(Collectors.toMap(it -> it[0], it -> it[1]));
    Runner runner = new Runner(team.folder, environment, null, null, 0, null);
    assertEquals(main, Candidate.of(new Settings(runner)).whyNotMain().isEmpty());
  }

  @Test
  void shouldWatchALogThatIsInNoRepository() throws IOException {
    Path project = Files.createDirectory(team.folder.resolve("project"));
    team.settings.put("ACKMARK_BRANCH", "main");
    assertEquals(0, team.jobIn(project, "init"));
    assertEquals(0, team.jobIn(project, "nightly"));
    assertTrue(promoted());
    assertEquals(2, team.jobIn(project, "pull-request", "main"));
  }

  @Test
  void shouldFailInsteadOfStartingAgainIfTheBranchLacksTheBaseline() throws IOException {
    team.settings.put("BASELINE_BRANCH", "kept");
    assertEquals(2, night("early"));
    assertTrue(team.summary().contains("ackmark-ci init"));
    startInBranch();
    assertEquals(0, night("first"));
    startInBranch();
    assertEquals(List.of("first"), inBranch());

    team.settings.put("LOG", "renamed");
    assertEquals(2, night("renamed"));
    team.settings.remove("LOG");
    team.source.git("clone", "--quiet", "-b", "kept", "../origin", "../tidy");
    TestRepository tidy = new TestRepository(team.folder.resolve("tidy"));
    tidy.git("rm", "-qr", "my-log/baselines/run-0");
    tidy.commit();
    tidy.git("push", "--quiet");
    assertEquals(2, night("emptied"));
  }

  @Test
  void shouldLoseNoRunIfAnotherJobPushesFirst() throws IOException {
    startInBranch();
    AtomicInteger judged = new AtomicInteger();
    team.verdict =
        () -> {
          if (judged.incrementAndGet() == 1) {
            team.settings.put("DATA", team.folder + "/other-disk");
            assertEquals(0, assertDoesNotThrow(() -> night("rival")));
          }
          return Team.found(Outcome.SAME);
        };
    assertEquals(0, night("slow"));
    assertEquals(List.of("rival", "slow"), inBranch());
    assertEquals(3, judged.get());
  }

  @Test
  void shouldAcceptTheFailedRunOnAnotherRunner() throws IOException {
    startInBranch();
    team.judge(Outcome.REGRESSED);
    assertEquals(1, night("slow"));
    assertEquals(2, team.job("accept", "0000000"));
    assertEquals(0, team.job("accept", team.source.git("rev-parse", "--short", "HEAD")));
    assertEquals(2, team.job("accept"));
    assertEquals(List.of("slow", "slow--accept"), inBranch());
  }

  @Test
  void shouldNotAcceptTheRunOfAJobThatPushedFirst() throws IOException {
    startInBranch();
    team.judge(Outcome.REGRESSED);
    assertEquals(1, night("seen"));
    String seen = team.inOrigin("rev-parse", "kept");
    team.push("2");
    assertEquals(1, night("unseen"));
    team.inOrigin("branch", "rival", "kept");
    team.inOrigin("branch", "--force", "kept", seen);
    team.settings.put("DURING_PROMOTE", "git -C \"$TEAM/origin\" branch -f kept rival");
    assertEquals(2, team.job("accept"));
    assertEquals(List.of("seen", "unseen"), inBranch());
  }

  @Test
  void shouldNotStoreARepeatedJobOfAnOldCommitAsTheLatestRun() throws IOException {
    startInBranch();
    team.judge(Outcome.REGRESSED);
    assertEquals(1, night("slow"));
    team.source.git(
        "-c",
        "alias.old=!GIT_COMMITTER_DATE=2020-01-01T00:00:00Z git commit -q --amend -m Old",
        "old");
    team.source.git("push", "--quiet", "--force", "../origin", "HEAD");
    team.judge(Outcome.SAME);
    assertEquals(0, night("old"));
    assertTrue(team.summary().contains("not stored"));
    assertEquals(0, team.job("accept"));
    assertEquals(List.of("slow", "slow--accept"), inBranch());
  }

  @Test
  void shouldNotLookGreenIfTheRunCannotBePushed() throws IOException {
    startInBranch();
    team.program("origin/hooks/pre-receive", "exit 1");
    assertEquals(5, night("denied"));
    assertTrue(team.summary().startsWith("## Ackmark: FAILED"));
    Path out = team.clone.top().resolve("out");
    assertTrue(
        Files.readString(out.resolve("history.html")).contains(">The latest run has failed"));
    assertTrue(Files.readString(out.resolve("junit.xml")).contains("be pushed"));
  }

  @Test
  void shouldBringAlongTheRunsOfTheRunnerButNoRunOfABranch() throws IOException {
    Path old = Files.createDirectories(team.folder.resolve("old/run-0"));
    Files.writeString(old.resolve("run.json"), "old\n");
    team.settings.put("BASELINES", old.getParent().toString());
    startInBranch();
    team.settings.put("GITHUB_REF_NAME", "faster");
    assertEquals(0, night("branch"));
    assertEquals(List.of("old"), inBranch());
    team.settings.put("BASELINE_BRANCH", "main");
    assertEquals(2, team.job("init"));
  }
}
