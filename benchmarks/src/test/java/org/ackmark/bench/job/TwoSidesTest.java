package org.ackmark.bench.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.process.TestRepository;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The two sides of a pull request differ in nothing but its change. */
class TwoSidesTest {
  private Team team;

  @BeforeEach
  void create(@TempDir Path folder) throws IOException {
    team = new Team(folder);
    team.settings.put("JMH", Team.JMH);
    team.push("100");
  }

  private void switchTo(String... words) throws IOException {
    team.source.git(
        Stream.concat(Stream.of("switch", "--quiet"), Stream.of(words)).toArray(String[]::new));
  }

  private void commits(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      team.source.git("commit", "--quiet", "--allow-empty", "--message", "" + i);
    }
  }

  private void assertSides(String base, String candidate) throws IOException {
    assertTrue(
        team.measured().startsWith(base + " " + candidate), team.measured() + team.read("log"));
  }

  @ParameterizedTest
  @CsvSource({"origin/main, 1", "main, 1", "hash, 1", "origin/main, 60"})
  void shouldNotJudgeABranchByWhatHappenedOnMain(String target, int later) throws IOException {
    switchTo("-c", "feature");
    team.push("130");
    switchTo("main");
    commits(later);
    String tip = team.push("140");
    switchTo("feature");
    assertEquals(1, team.job("pull-request", target.replace("hash", tip)));
    assertSides("100", "130");
  }

  @Test
  void shouldNotTakeAnOlderMergeBaseThatAShallowCloneShowsFirst() throws IOException {
    team.source.git("branch", "old");
    team.push("101");
    switchTo("-c", "feature");
    team.push("102");
    switchTo("main");
    commits(60);
    team.source.git(
        "merge",
        "--quiet",
        "--no-ff",
        team.source.git("commit-tree", "-p", "old", "-m", "Old", "old^{tree}"));
    team.push("140");
    switchTo("feature");
    assertEquals(0, team.job("pull-request", "origin/main"));
    assertSides("101", "102");
  }

  @Test
  void shouldNotTrustTheTargetInACloneThatTheRunnerKeeps() throws IOException {
    TestRepository kept = team.checkOut();
    team.push("140");
    switchTo("-c", "feature");
    team.push("141");
    kept.git("fetch", "--quiet", "origin", "feature");
    kept.git("checkout", "--quiet", "FETCH_HEAD");
    String references = kept.git("for-each-ref");
    assertEquals(0, team.jobIn(kept.top(), "pull-request", "origin/main"));
    assertSides("140", "141");
    assertEquals(references, kept.git("for-each-ref"));
  }

  @Test
  void shouldStillJudgeAPullRequestThatWasMergedWhileItsJobWaited() throws IOException {
    switchTo("-c", "feature");
    team.push("130");
    TestRepository clone = team.checkOut();
    clone.git("fetch", "--quiet", "--depth=1", "origin", "main:refs/remotes/origin/main");
    team.inOrigin("branch", "--force", "main", "feature");
    assertEquals(1, team.jobIn(clone.top(), "pull-request", "origin/main"));
    assertFalse(team.summary().contains("the same commit"));
    assertEquals(0, team.job("pull-request", "origin/main"));
    assertTrue(team.summary().contains("the same commit"), team.summary());
  }

  @Test
  void shouldLetABuildReadOriginAndAMovedSubmodule() throws IOException {
    TestRepository.in(team.folder.resolve("lib")).commit("part", "");
    team.source.git("submodule", "add", "--quiet", "../lib", "lib");
    team.push("100");
    team.source.git("mv", "lib", "vendor");
    team.push("101");
    TestRepository clone = team.checkOut();
    clone.git("submodule", "update", "--quiet", "--init");
    team.settings.put(
        "BUILD",
        "git rev-parse origin/main\ngit submodule update --init\nls */part\ngit ls-remote origin");
    assertEquals(0, team.jobIn(clone.top(), "pull-request", "HEAD^1"), team.read("log"));
  }

  @Test
  void shouldRefuseATargetThatIsMissingOrUnrelated() throws IOException {
    switchTo("--orphan", "other");
    team.push("101");
    for (String target : List.of("origin/mian", "origin/main", "--upload-pack=false")) {
      assertEquals(2, team.job("pull-request", target));
      assertTrue(team.summary().contains(target), team.summary());
    }
  }

  @Test
  void shouldBuildUncommittedChangesButNoProductOfAnEarlierJob() throws IOException {
    team.source.commit("removed", "");
    team.push("100");
    Path top = team.checkOut().top();
    Files.writeString(top.resolve("times"), "150");
    Files.delete(top.resolve("removed"));
    Files.createFile(top.resolve("added"));
    team.clone.git("add", "added");
    Files.createFile(top.resolve("product"));
    String objects = team.clone.git("count-objects");
    team.settings.put("BUILD", "echo * >>\"$TEAM/seen\"");
    assertEquals(1, team.jobIn(top, "pull-request", "main"));
    assertEquals("added times\nremoved times\n", team.read("seen"));
    assertEquals(objects, team.clone.git("count-objects"));
    assertTrue(team.read("log").contains("and not product"), team.read("log"));
  }

  @ParameterizedTest
  @CsvSource({"../../data, data/", "data, home/"})
  void shouldRunBothSidesBesideEachOtherAndOutsideTheCheckout(String data, String place)
      throws IOException {
    team.settings.put("DATA", data);
    assertEquals(0, team.job("pull-request", "main"));
    List<Path> places = team.read("places").lines().distinct().map(Path::of).toList();
    assertEquals(2, places.size());
    assertEquals(
        places.getFirst().getParent().getParent(), places.getLast().getParent().getParent());
    assertTrue(places.getFirst().startsWith(team.folder.resolve(place)), places::toString);
    assertFalse(Files.exists(places.getFirst()));
  }

  @Test
  void shouldGiveEachSideItsNestedSubmodulesFromAShallowCheckout() throws IOException {
    TestRepository inner = TestRepository.in(team.folder.resolve("inner"));
    TestRepository outer = TestRepository.in(team.folder.resolve("outer"));
    inner.commit("times", "100");
    outer.git("submodule", "add", "--quiet", "file://" + inner.top(), "inner");
    outer.commit();
    team.source.git("submodule", "add", "--quiet", "file://" + outer.top(), "outer");
    team.push("1");
    inner.commit("times", "150");
    outer.git("submodule", "update", "--quiet", "--remote");
    outer.commit();
    team.source.git("submodule", "update", "--quiet", "--remote");
    team.push("1");

    TestRepository clone = team.checkOut();
    clone.git("submodule", "update", "--quiet", "--init", "--recursive", "--depth=1");
    team.settings.put("BUILD", "cp outer/inner/times times");
    assertEquals(1, team.jobIn(clone.top(), "pull-request", "HEAD^1"), team.read("log"));
    assertSides("100", "150");
  }

  @Test
  void shouldRunInTheSameSubdirectoryOfBothSides() throws IOException {
    Files.createDirectory(team.source.top().resolve("suite"));
    team.source.commit("suite/times", "50");
    Files.writeString(team.source.top().resolve("suite/times"), "51");
    team.push("100");
    assertEquals(0, team.jobIn(team.checkOut().top().resolve("suite"), "pull-request", "HEAD^1"));
    assertSides("50", "51");
  }
}
