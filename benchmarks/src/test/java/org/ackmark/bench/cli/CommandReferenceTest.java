package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.command.CommandLines;
import org.ackmark.bench.command.Terminal;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

class CommandReferenceTest {
  private static final Path PAGE = Path.of("docs", "commands.md");

  private final CommandLine program =
      new CommandLines(Ackmark.class, new Terminal(System.out, System.err, List.of())).create();

  @Test
  void shouldNotLetThePageDifferFromTheHelp() throws IOException {
    assumeTrue(System.getProperty("os.name").equals("Linux"), "the help differs on other systems");
    String current = CommandReference.of(program);
    if (Boolean.getBoolean("commands.write")) {
      Files.writeString(PAGE, current);
    }
    assertTrue(
        current.equals(Files.readString(PAGE)),
        "benchmarks/docs/commands.md is outdated; write it again with: mvn test -pl benchmarks -am"
            + " -Dtest=CommandReferenceTest -Dcommands.write=true");
  }

  @Test
  void shouldListASharedExitCodeOnceAndKeepThoseOfACommand() {
    List<String> lines = CommandReference.of(program).lines().toList();
    assertEquals(1, lines.stream().filter(line -> line.contains("130")).count());
    assertTrue(lines.contains("**6** a log of the candidate breaks or lowers its guarantee."));
  }

  @Test
  void shouldNoticeANewOptionOfANestedCommand() {
    String row = "| `--rack NAME` | Takes 5 % of p99\\<2ms \\| more. A detail (default: a). |";
    assertFalse(CommandReference.of(program).contains(row));
    program
        .getSubcommands()
        .get("quorum")
        .getSubcommands()
        .get("node")
        .getCommandSpec()
        .addOption(
            OptionSpec.builder("--rack")
                .type(String.class)
                .paramLabel("NAME")
                .description("Takes 5 %% of p99<2ms | more. A detail (default: a).")
                .build());
    assertEquals(1, CommandReference.of(program).lines().filter(row::equals).count());
  }
}
