package org.ackmark.bench.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.ackmark.bench.process.BuildTrees;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.process.TestRepository;
import org.ackmark.bench.process.Tool;
import org.ackmark.results.text.Shell;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nightly jobs of a JMH suite, with the real gate. */
class AcceptedCommitTest {
  private static final String ACCEPTED = "ackmark-accepted/jmh";

  private Team team;
  private String first;

  @BeforeEach
  void create(@TempDir Path folder) throws IOException {
    team = new Team(folder);
    team.settings.put("JMH", Team.JMH);
    first = team.push("100\n50");
  }

  private List<String> nights() throws IOException {
    return team.inOrigin("ls-tree", "--name-only", "ackmark-baselines:jmh/nights")
        .lines()
        .filter(it -> it.endsWith(".json"))
        .toList();
  }

  @Test
  void shouldFailInsteadOfStartingAgainIfABranchIsMissing() throws IOException {
    assertEquals(2, team.job("nightly"));
    for (String branch : List.of("ackmark-baselines", ACCEPTED)) {
      assertEquals(0, team.job("init"));
      assertEquals(0, team.job("nightly"));
      team.inOrigin("branch", "-D", branch);
      assertEquals(2, team.job("nightly"));
    }
  }

  @Test
  void shouldKeepTheBaseUntilTheCommandOfTheSummaryIsTyped() throws IOException {
    assertEquals(0, team.job("init"));
    team.push("101\n50");
    assertEquals(0, team.job("init"));
    assertTrue(team.read("log").contains("ackmark-ci accept"));
    assertFalse(Files.exists(team.folder.resolve("summary")), "init has no verdict");
    assertEquals(0, team.job("nightly"));
    assertFalse(team.summary().contains("git push"));
    String slow = team.push("150\n50");
    assertEquals(1, team.job("nightly"));
    assertEquals(first, team.inOrigin("rev-parse", ACCEPTED));

    List<String> commands = team.summary().lines().filter(it -> it.startsWith("    ")).toList();
    assertEquals(1, commands.size());
    String next = team.push("151\n50");
    String typed = "cd " + Shell.word("" + team.checkOut().top()) + ";" + commands.getFirst();
    Tool.of(BuildTrees.shell(typed), Duration.ofMinutes(1)).runAsIo();
    assertEquals(slow, team.inOrigin("rev-parse", ACCEPTED));
    assertEquals(0, team.job("nightly"));
    assertEquals(0, team.job("accept", next));
    assertEquals(next, team.inOrigin("rev-parse", ACCEPTED));
  }

  @Test
  void shouldOfferAWayOutIfTheAcceptedCommitNoLongerBuilds() throws IOException {
    assertEquals(0, team.job("init"));
    team.push("200");
    team.settings.put("BUILD", "grep 200 times");
    assertEquals(2, team.job("nightly"));
    assertTrue(team.summary().contains("git push origin '+"), team.summary());
  }

  @ParameterizedTest
  @CsvSource({
    "'70,50', main, true, false",
    "'70,50', faster, false, false",
    "'70,53', main, false, true",
    "'100,50,9', main, false, true"
  })
  void shouldAcceptAGainByItselfButNoLossWithIt(
      String times, String branch, boolean accepted, boolean offered) throws IOException {
    assertEquals(0, team.job("init"));
    String commit = team.push(times.replace(',', '\n'));
    team.settings.put("ACKMARK_BRANCH", branch);
    assertEquals(0, team.job("nightly"));
    assertEquals(accepted ? commit : first, team.inOrigin("rev-parse", ACCEPTED));
    assertEquals(offered, team.summary().contains("git push"), team.summary());
  }

  @Test
  void shouldNotUndoAnAcceptanceThatCameWhileItMeasured() throws IOException {
    assertEquals(0, team.job("init"));
    String chosen = team.push("120\n50");
    team.push("70\n50");
    team.settings.put(
        "BUILD", "git -C \"$TEAM/origin\" branch -f %s %s".formatted(ACCEPTED, chosen));
    assertEquals(0, team.job("nightly"));
    assertEquals(chosen, team.inOrigin("rev-parse", ACCEPTED));
  }

  @Test
  void shouldTakeATitleAsTheNameOfASuite() throws IOException {
    team.settings.put("LOG", "Core: maps etc.");
    assertEquals(0, team.job("init"));
    assertEquals(0, team.job("nightly"));
    assertEquals(first, team.inOrigin("rev-parse", "ackmark-accepted/Core-maps-etc-"));
    team.settings.put("LOG", "maps.lock");
    assertEquals(2, team.job("init"));
  }

  @Test
  void shouldShowNoTokenOfTheRemote() throws IOException {
    String address = "https://ci:hunter2@git.invalid/orders";
    team.settings.put("BASELINE_REMOTE", address);
    TestRepository clone = team.checkOut();
    clone.git("config", "url.%s/origin.insteadOf".formatted(team.folder), address);
    assertEquals(0, team.jobIn(clone.top(), "init"));
    Files.writeString(clone.top().resolve("times"), "150\n50");
    clone.commit();
    assertEquals(1, team.jobIn(clone.top(), "nightly"));
    assertTrue(team.summary().contains("git push 'https://git.invalid/orders'"), team.summary());
    team.program("origin/hooks/pre-receive", "exit 1");
    assertEquals(5, team.jobIn(clone.top(), "nightly"));
    assertFalse((team.summary() + team.read("log")).contains("hunter2"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"pre-receive", "post-receive"})
  void shouldLoseNoNightIfItIsKilledWhileItPushes(String hook) throws Exception {
    assertEquals(0, team.job("init"));
    team.push("150\n50");
    assertEquals(1, team.job("nightly"));
    List<String> before = nights();
    team.program("origin/hooks/" + hook, "rm \"$0\"; kill -KILL $(cat \"$TEAM/pid\"); exit 1");
    Process killed = team.start("nightly");
    Files.writeString(team.folder.resolve("pid"), "" + killed.pid());
    killed.getInputStream().transferTo(OutputStream.nullOutputStream());
    assertEquals(137, killed.waitFor());

    assertEquals(1, team.jobIn(team.clone.top(), "nightly"));
    assertTrue(nights().containsAll(before));
    assertTrue(
        DirectoryTrees.entries(team.folder).stream()
            .noneMatch(it -> it.toString().contains("ackmark-baselines")));
    assertEquals(hook.startsWith("pre") ? 2 : 3, nights().size());
    assertEquals(List.of(), DirectoryTrees.entries(team.folder.resolve("data")));
  }

  /** Version 1.4.0 wrote this night, in which the first benchmark took 150 instead of 100 µs. */
  @Test
  void shouldKeepTheOpenRegressionOfAnEarlierVersion() throws IOException {
    assertEquals(0, team.job("init"));
    String night =
        Files.readString(Path.of("src/test/resources/org/ackmark/bench/job/night-1.4.0.json"));
    team.source.git("fetch", "--quiet", "../origin", "ackmark-baselines:ackmark-baselines");
    team.source.git("switch", "--quiet", "ackmark-baselines");
    team.source.commit(
        "jmh/nights/2026-12-01T03-17-00.json", night.replaceFirst("\\p{XDigit}{40}", first));
    team.source.git("push", "--quiet", "../origin", "HEAD");
    team.source.git("switch", "--quiet", "main");

    team.settings.put("MINUTES", "0");
    team.push("100 0.5\n50");
    assertEquals(1, team.job("nightly"));
    assertTrue(team.summary().contains("the first bad run is 2026-12-01"), team.summary());
    team.push("100\n50");
    assertEquals(0, team.job("nightly"));
  }
}
