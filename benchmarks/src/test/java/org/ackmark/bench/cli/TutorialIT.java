package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.device.LabRequirements;
import org.ackmark.bench.run.DiskFolder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Executes the commands of the tutorial. The output of each command, and the sample of it on the
 * page, must both match the pattern in the page's comment.
 */
@Tag("alone") // other tests would disturb its measurements
class TutorialIT {
  private static final Path PAGE = Path.of("docs/tutorial.md");
  private static final Pattern STEP =
      Pattern.compile("(?s)```sh\n([^`]*)```\n<!-- (\\d): (.*?) -->.*?```\n(.*?)```");

  record Step(Example command, int exitCode, Pattern pattern, String sample) {
    boolean matches(String output) {
      return pattern.matcher(output.replaceAll("\\s+", " ")).find();
    }
  }

  static List<Step> steps() throws IOException {
    return STEP.matcher(Files.readString(PAGE))
        .results()
        .map(step ->
            new Step(
                Example.in(step.group(1)).getFirst(),
                Integer.parseInt(step.group(2)),
                Pattern.compile(step.group(3)),
                step.group(4)))
        .toList();
  }

  @Test
  void shouldCheckEveryCommandByAPatternThatOnlyItsOwnSampleMatches() throws IOException {
    List<Step> steps = steps();
    assertEquals(Files.readAllLines(PAGE).stream().filter("```sh"::equals).count(), steps.size());
    for (Step step : steps) {
      assertEquals(
          List.of(step), steps.stream().filter(each -> step.matches(each.sample)).toList());
    }
  }

  @ParameterizedTest(name = "command {index}")
  @MethodSource("steps")
  @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void shouldBehaveAsTheTutorialSays(Step step) throws Exception {
    if (step.command.asRoot()) {
      LabRequirements.missing(List.of(FileSystemType.EXT4))
          .ifPresent(why -> abort("SKIPPED: " + why));
    }
    try (DiskFolder folder = new DiskFolder()) {
      List<String> arguments = new ArrayList<>(step.command.calls(folder.path()).getFirst());
      // the page's commands run at the root of the checkout, and this test in its module
      arguments.replaceAll(word -> word.startsWith("results/") ? "../" + word : word);
      if (!arguments.contains("--out")) {
        arguments.add("--out=" + folder.path().resolve("out"));
      } else {
        arguments.set(arguments.indexOf("--out") + 1, folder.path().resolve("out").toString());
      }
      if (!arguments.getFirst().equals("gate")) {
        arguments.add("--dir=" + folder.path().resolve("data"));
      }
      if (List.of("run", "tune").contains(arguments.getFirst())) {
        arguments.add("--allow-busy");
      }
      Process command = Program.start(arguments.toArray(String[]::new));
      String output = Program.rest(command);
      int code = command.waitFor();

      boolean missed = code == ExitCode.NOT_MET.code() || code == ExitCode.INCONCLUSIVE.code();
      if (missed && arguments.getFirst().equals("tune") && output.contains("Results: ")) {
        abort(
            "SKIPPED: this machine is too slow or too noisy for the tutorial's target\n" + output);
      }
      assertEquals(step.exitCode, code, output);
      assertTrue(step.matches(output), output);
    }
  }
}
