package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ackmark.bench.command.CommandLines;
import org.ackmark.bench.command.Terminal;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class CommandListTest {
  @Test
  void shouldNotModelOtherCommandsThanTheNamedOneNorChangeItsHelp() {
    CommandLines lines =
        new CommandLines(Ackmark.class, new Terminal(System.out, System.err, List.of()));
    Map<String, CommandLine> all = lines.create().getSubcommands();
    all.forEach((name, amongAll) -> {
      Map<String, CommandLine> alone = lines.createFor(List.of(name, "run")).getSubcommands();
      assertEquals(Set.of(name), alone.keySet());
      assertEquals(amongAll.getUsageMessage(), alone.get(name).getUsageMessage());
    });
    assertEquals(all.keySet(), lines.createFor(List.of("exprot", "run")).getSubcommands().keySet());
  }

  @Test
  void shouldListEachCommandOnceAndTheFirstToTryOnTop() {
    List<String> listed =
        Invocation.of("--help")
            .out()
            .lines()
            .filter(line -> line.matches("  [a-z]+  +[A-Z].*"))
            .map(line -> line.strip().replaceFirst(" .*", ""))
            .toList();
    Terminal terminal = new Terminal(System.out, System.err, List.of());
    assertEquals(
        new CommandLines(Ackmark.class, terminal)
            .create().getSubcommands().keySet().stream().sorted().toList(),
        listed.stream().sorted().toList());
    assertEquals(List.of("run", "load", "tune", "check", "crash"), listed.subList(0, 5));
  }
}
