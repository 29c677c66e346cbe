package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.ackmark.bench.command.CommandLines;
import org.ackmark.bench.command.Terminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class CommaListsTest {
  @ParameterizedTest
  @ValueSource(strings = {"run", "load", "crash", "history"})
  void shouldNotTakeSeveralVariantsForOne(String command) {
    Terminal terminal = new Terminal(System.out, System.err, List.of());
    CommandLine program = new CommandLines(Ackmark.class, terminal).create();
    List<String> variants =
        program
            .parseArgs(command, "--variant", "a,b")
            .subcommand()
            .matchedOption("--variant")
            .getValue();
    assertEquals(List.of("a", "b"), variants);
  }

  @Test
  void shouldLookForEachOfSeveralLogs() {
    String error = Invocation.of("run", "--dry-run", "--log", "plain-file,gone").err();
    assertTrue(error.contains("there is no log 'gone'"), error);
  }
}
