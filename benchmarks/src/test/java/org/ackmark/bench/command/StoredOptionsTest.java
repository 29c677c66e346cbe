package org.ackmark.bench.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.ackmark.bench.cli.Ackmark;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

class StoredOptionsTest {
  /** A command with options that nobody has listed. */
  @Command
  static final class Future {
    @Option(names = "--colour")
    List<String> texts;

    @Option(names = "--notes")
    Path file;

    @Option(names = "--count")
    int count;
  }

  private static CommandLine ackmark() {
    return new CommandLines(Ackmark.class, new Terminal(System.out, System.err, List.of()))
        .create();
  }

  private static String stored(CommandLine parser, String line) {
    String[] words = line.split(" ", -1);
    CommandLine command = parser.parseArgs(words).asCommandLineList().getLast();
    return String.join(
        " ", StoredOptions.privateIn(command.getCommandSpec()).hiddenIn(List.of(words)));
  }

  @Test
  void shouldNotStoreTheTextOfANewOption() {
    assertEquals(
        "--colour <private> --colour=<private> --notes <private> --count 7",
        stored(new CommandLine(new Future()), "--colour red --colour=blue --notes a --count 7"));
  }

  @Test
  void shouldNotStorePlacesOrHosts() {
    assertEquals(
        "run quick --dir <target> --ssh=<hosts> --variant group",
        stored(ackmark(), "run quick --dir ../acme --ssh=db2:/mnt --variant group"));
  }

  /** If this fails, decide whether the new option may be listed in {@link StoredOptions}. */
  @Test
  void shouldHideNoOptionByOversight() {
    Set<String> hidden = new TreeSet<>();
    for (String name : List.of("run", "load", "tune", "crash")) {
      ackmark().getSubcommands().get(name).getCommandSpec().options().stream()
          .filter(StoredOptions::isPrivate)
          .filter(option -> !Set.of("--dir", "--ssh").contains(option.longestName()))
          .forEach(option -> hidden.add(name + " " + option.longestName()));
    }
    assertEquals(
        "[crash --against, crash --check, crash --exec, crash --prepare, crash --run, crash --user,"
            + " run --build]",
        hidden.toString());
  }
}
