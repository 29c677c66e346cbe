package org.ackmark.bench.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The workflows that users copy into their repositories. */
class WorkflowTest {
  private static final String ACTION = ".github/actions/track";

  private static String text(String name) throws IOException {
    return Files.readString(Path.of("..", "results", "ci", "ackmark-" + name + ".yml"));
  }

  /** Both use one disk, so that either could cancel a run of the other. */
  @ParameterizedTest
  @ValueSource(strings = {"gate", "watch"})
  void shouldQueueRunsInsteadOfCancellingThem(String name) throws IOException {
    JsonNode concurrency = new YAMLMapper().readTree(text(name)).path("concurrency");
    assertEquals("ackmark-gate", concurrency.path("group").asString());
    assertEquals("max", concurrency.path("queue").asString());
    assertFalse(concurrency.has("cancel-in-progress"));
  }

  /** Tests execute the script, so the jobs must hold nothing else. */
  @Test
  void shouldOnlyCallTheScriptOnGitLab() throws IOException {
    JsonNode jobs = new YAMLMapper().readTree(Path.of("src/main/my-log/.gitlab-ci.yml").toFile());
    List<JsonNode> commands = new ArrayList<>();
    jobs.findValues("script").forEach(script -> script.forEach(commands::add));
    assertFalse(commands.isEmpty());
    for (JsonNode command : commands) {
      assertTrue(
          command
              .asString()
              .matches("\\$ACKMARK_HOME/ackmark-ci (pull-request \\S+|nightly|accept \\S+|init)"),
          command::asString);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"src/main/my-log/.github/workflows/ackmark.yml", "../results/ci/ackmark-jmh.yml"})
  void shouldNeedOnlyOneShortWorkflowWithInputsThatTheActionHas(Path file) throws IOException {
    JsonNode action = new YAMLMapper().readTree(Path.of("..", ACTION, "action.yml").toFile());
    JsonNode workflow = new YAMLMapper().readTree(file.toFile());
    JsonNode step = workflow.findParents("uses").getLast();
    assertTrue(step.path("uses").asString().contains("/" + ACTION + "@"));
    step.path("with")
        .propertyNames()
        .forEach(input -> assertTrue(action.path("inputs").has(input), input));
    assertEquals(List.of(), workflow.findValues("run"));
    assertTrue(Files.readAllLines(file).size() <= 25);
  }

  @Test
  void shouldNotNameAnOlderVersion() throws IOException {
    String name = "ackmark-" + Files.readString(Path.of("../pom.xml")).split("</?version>")[1];
    assertTrue(text("watch").contains("/opt/" + name + "-linux"), name);
    assertTrue(Files.readString(Path.of("src/main/my-log/.gitlab-ci.yml")).contains(name), name);
    assertTrue(Files.readString(Path.of("../wal/README.md")).contains(name + "-libraries"), name);
    assertTrue(Files.readString(Path.of("docs/install.md")).contains(name), name);
  }

  @Test
  void shouldCompareAPullRequestWithItsOwnBase() throws IOException {
    String gate = text("gate");
    assertTrue(gate.contains("--against HEAD^1") && gate.contains("fetch-depth: 2"));
    assertTrue(gate.contains("NOT FOR A PUBLIC REPOSITORY"));
  }

  @Test
  void shouldNotChangeATeamsOtherJobsOnGitLab() throws IOException {
    JsonNode jobs = new YAMLMapper().readTree(Path.of("src/main/my-log/.gitlab-ci.yml").toFile());
    assertTrue(jobs.path(".ackmark").has("timeout"));
    jobs.propertyNames().forEach(name -> assertTrue(name.contains("ackmark"), name));
    jobs.findParents("script")
        .forEach(job -> assertEquals(".ackmark", job.path("extends").asString()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"main", "faster"})
  void shouldStoreOnlyTheMainBranchAndWhereNothingSweeps(String branch, @TempDir Path folder)
      throws Exception {
    TestRunner runner =
        new TestRunner(
            folder,
            Map.of("GITHUB_REPOSITORY", "a/b", "GITHUB_REF_NAME", branch, "MAIN_BRANCH", "main"));
    runner.program("ackmark/ackmark", "[ $1 = gate ] || touch \"$5/new\"");

    String verdict = new YAMLMapper().readTree(text("watch")).findValuesAsString("run").getLast();
    assertFalse(runner.succeeds(verdict), "there is no baseline");
    assertTrue(runner.succeeds("INIT=true\n" + verdict));

    assertEquals(
        branch.equals("main"),
        Files.exists(folder.resolve("home/.local/state/ackmark/a/b/watch/new")));
  }
}
