package org.ackmark.bench.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ackmark.bench.process.DirectoryTrees;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rounds of a JMH suite, with the real gate. */
class JmhSuiteTest {
  private Team team;

  @BeforeEach
  void create(@TempDir Path folder) throws IOException {
    team = new Team(folder);
    team.settings.put("JMH", Team.JMH);
  }

  private int change(String before, String after) throws IOException {
    team.push(before);
    team.push(after);
    return team.job("pull-request", "HEAD^1");
  }

  @Test
  void shouldAlternateTheOrderAndStopAtTheFirstVerdict() throws IOException {
    assertEquals(1, change("100", "150"));
    assertEquals("100 150 150 100 100 150", team.measured());
  }

  @Test
  void shouldRepeatOnlyTheUndecidedBenchmarkUntilTheRoundsOrTheTimeAreOver() throws IOException {
    assertEquals(3, change("70\n100 0.5", "70\n100 0.5\n30"));
    List<String> measured = List.of(team.measured().split(" "));
    assertEquals(
        List.of(6, 40, 3),
        Stream.of("70", "100", "30").map(it -> Collections.frequency(measured, it)).toList());
    assertTrue(team.summary().contains("| SAME | B.m1 "), team.summary());
    assertFalse(team.summary().contains("MINUTES"));

    team.settings.put("MINUTES", "0");
    assertEquals(3, team.job("pull-request", "HEAD^1"));
    assertEquals(6, team.read("places").lines().count());
    assertTrue(team.summary().contains("raise MINUTES"), team.summary());
  }

  @Test
  void shouldJudgeACommandThatIgnoresThePattern() throws IOException {
    team.settings.put("JMH", "JMH_PATTERN=\n" + Team.JMH);
    assertEquals(0, change("70\n100 0.04", "70\n100 0.04"));
    assertTrue(team.measured().matches("(70 100 ?){8,}"), team.measured());
    assertTrue(team.read("log").contains("add \"$JMH_PATTERN\""), team.read("log"));
  }

  @Test
  void shouldNotTakeABenchmarkThatFailsInALaterRoundForSettled() throws IOException {
    team.settings.put("JMH", "[ -z \"$JMH_PATTERN\" ] || JMH_PATTERN=m2\n" + Team.JMH);
    assertEquals(5, change("70\n100 0.5\n100 0.5", "70\n100 0.5\n100 0.5"));
    assertTrue(team.summary().contains("| FAILED | B.m3 "), team.summary());
  }

  @Test
  void shouldNotOverlookASettledBenchmarkThatFailsOnlyForTheCandidate() throws IOException {
    team.settings.put("JMH", "grep -q new times || JMH_PATTERN=\n" + Team.JMH);
    assertEquals(5, change("70\n100 0.5", "70\n100 0.5 new"));
    assertTrue(team.summary().contains("| FAILED | B.m1 "), team.summary());
  }

  @Test
  void shouldSelectNoMethodWhoseNameOnlyBeginsAlike() {
    Pattern pattern = Pattern.compile(JmhSuite.pattern(List.of("a.Out$In.get", "a.B.größe")));
    assertEquals(
        List.of("a.Out$In.get", "a.B.größe"),
        Stream.of("a.Out$In.get", "a.Out$In.getAll", "xa.B.größe", "a.B.größe")
            .filter(pattern.asPredicate())
            .toList());
    assertEquals("", JmhSuite.pattern(Collections.nCopies(20_000, "a.B.method")));
  }

  @ParameterizedTest
  @CsvSource({"results.json, 1", "$TEAM/results.json, 2"})
  void shouldNotCountTheFileOfAnEarlierRoundAgain(String kept, int code) throws IOException {
    team.settings.put(
        "JMH",
        "if [ ! -e %1$s ]; then (JMH_JSON=%1$s; %2$s); fi; cp %1$s \"$JMH_JSON\""
            .formatted(kept, Team.JMH));
    assertEquals(code, change("100", "125"));
    assertEquals(code == 2, team.summary().contains("--rerun"), team.summary());
  }

  @ParameterizedTest
  @CsvSource({"[], holds no benchmark", "hello, not JSON"})
  void shouldNotPassAFileWithoutResults(String text, String cause) throws IOException {
    team.settings.put("JMH", "echo '" + text + "' >\"$JMH_JSON\"");
    assertEquals(2, change("100", "100"));
    assertTrue(team.summary().contains("without results of JMH"), team.summary());
    assertTrue(team.read("log").contains(cause), team.read("log"));
  }

  @Test
  void shouldNotPassBenchmarksThatWroteNothing() throws IOException {
    team.settings.put("JMH", "true");
    assertEquals(2, change("100", "100"));
    assertTrue(team.summary().contains("$JMH_JSON"), team.summary());
  }

  @ParameterizedTest
  @CsvSource({"BUILD, 2", "JMH, 5"})
  void shouldNotGoOnAfterAFailingLineOrShowTheCommand(String command, int code) throws IOException {
    team.settings.put(command, "false hunter2\n" + team.settings.get(command));
    assertEquals(code, change("100", "100"));
    assertTrue(team.summary().startsWith("## Ackmark: FAILED"), team.summary());
    assertFalse(team.summary().contains("hunter2"));
  }

  @Test
  void shouldLeaveNoFileOfJmhInTheResults() throws IOException {
    assertEquals(0, change("100", "100"));
    Path out = team.clone.top().resolve("out");
    assertEquals(
        List.of(".ackmark-ci", "junit.xml", "run/compare.json", "summary.md"),
        DirectoryTrees.files(out).stream().map(it -> out.relativize(it).toString()).toList());
    assertEquals(List.of(), DirectoryTrees.entries(team.folder.resolve("data")));
  }

  @ParameterizedTest
  @CsvSource({"MINUTES, soon", "MARGIN, 0.05", "LOG, ../other"})
  void shouldRefuseASettingBeforeItMeasures(String variable, String value) throws IOException {
    team.settings.put(variable, value);
    assertEquals(2, change("100", "100"));
    assertEquals("", team.measured());
    assertTrue(team.summary().toUpperCase(Locale.ROOT).contains(variable), team.summary());
  }
}
