package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.command.CommandLines;
import org.ackmark.bench.command.Terminal;
import org.ackmark.wal.Variant;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Options are sorted by name: each text must be understood without its neighbours. */
class HelpTest {
  private static final Terminal TERMINAL = new Terminal(System.out, System.err, List.of());

  private static Stream<CommandLine> commands(CommandLine line) {
    return Stream.concat(
        Stream.of(line), line.getSubcommands().values().stream().flatMap(HelpTest::commands));
  }

  @Test
  void shouldExplainEachOptionByItself() {
    List<String> torn = new ArrayList<>();
    commands(new CommandLines(Ackmark.class, TERMINAL).create())
        .forEach(command ->
            command.getCommandSpec().options().stream()
                .filter(option -> !isWhole(String.join(" ", option.description())))
                .forEach(
                    option -> torn.add(command.getCommandName() + " " + option.longestName())));
    assertEquals(List.of(), torn);
  }

  private static boolean isWhole(String text) {
    return text.matches("[A-Z].*[.)]") && !text.matches("(Of|The same|Its?|These|Them)\\b.*");
  }

  @Test
  void shouldBeginEachCommandWithAWholeSentence() {
    commands(new CommandLines(Ackmark.class, TERMINAL).create())
        .map(line -> line.getCommandSpec().usageMessage().description()[0])
        .forEach(first -> assertTrue(first.matches(".*[.?]"), first));
  }

  @Test
  void shouldKeepExamplesAndListsOfAHelpWithin80Columns() {
    assertEquals(
        List.of(),
        commands(new CommandLines(Ackmark.class, TERMINAL).create())
            .flatMap(line -> Stream.of(line.getCommandSpec().usageMessage().footer()))
            .filter(line -> line.startsWith(" ") || line.startsWith("Example:"))
            .filter(line -> line.length() > 80)
            .toList());
  }

  @Test
  void shouldSayWhatEachVariantIsWithinALine() {
    List<String> help = Invocation.of("run", "--help").out().lines().toList();
    for (Variant variant : Variant.values()) {
      assertTrue(
          help.stream().anyMatch(line -> line.matches("  " + variant.label() + " +\\S.+: \\S.+")),
          variant.label());
    }
    assertEquals(List.of(), help.stream().filter(line -> line.length() > 80).toList());
  }
}
