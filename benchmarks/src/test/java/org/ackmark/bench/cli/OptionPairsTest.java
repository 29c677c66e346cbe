package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.ackmark.bench.command.CommandLines;
import org.ackmark.bench.command.Terminal;
import org.ackmark.bench.process.ClassPath;
import org.ackmark.bench.process.OwnLogSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Beside any other option, an option changes the plan, is said to have no effect, or is refused in
 * a sentence. {@code refused-options.txt} lists the refusals, and {@code -Dcommands.write=true}
 * renews it. It must never gain a command line that a release accepted.
 */
@Tag("deep")
class OptionPairsTest {
  private static final Path SAMPLES = Path.of("src/test/resources/option-samples.txt");
  private static final Path REFUSED = SAMPLES.resolveSibling("refused-options.txt");
  private static final List<String> MEASURING =
      List.of("run", "quorum run", "load", "tune", "crash", "check", "probe", "systems");

  @TempDir private static Path files;

  @BeforeAll
  static void writeFiles() throws IOException {
    write(
        "gets",
        "variants: [group, group-direct]\n"
            + "workloads: [{benchmark: store-get, quorum: 3, protocol: abd}]");
    write("flaws", "power:torn-tail");
    write("tuned", "variant: mmap-group");
    write(
        "workload",
        "version: 1\nfiles: {name: w, sync: fsync, syncRate: 900/s, bytesPerSync: 2KiB}");
    write(
        "hosts",
        "hosts: [{id: 1, address: 'db2.invalid:7001'}, {id: 2, address: 'db3.invalid:7001'}]");
    write(
        "settings",
        "settings: [{system: Redis, set: {appendfsync: always}, variant: group, workload: a put}]");
    write(
        "systems",
        """
        systems:
        - name: Ledger
          version: 1
          source: manual
          configure: {in: ledger.conf, line: '{name} = {value}'}
          writes: {size: 4KiB, file: growing, source: manual}
          settings:
          - {set: {flush: always}, default: true, policy: group, sync: fdatasync, variant: group,
             loses: {process: none, os: none, power: none}, source: manual}
        """);
    new OwnLogSource(
            "Outside",
            """
            import org.ackmark.wal.Guarantee;
            import org.ackmark.wal.spi.*;
            public class Outside implements LogProvider {
              public String name() { return "outside"; }
              public Guarantee guarantee() { return Guarantee.POWER_LOSS; }
              public ForeignLog open(java.nio.file.Path directory) { return null; }
            }
            """)
        .compile(Files.createDirectory(files.resolve("log")));
  }

  private static void write(String name, String text) throws IOException {
    Files.writeString(files.resolve(name + ".yaml"), text);
  }

  @AfterAll
  static void forgetThePlugin() {
    ClassPath.add(List.of());
  }

  @Test
  void shouldNeitherDropNorNewlyRefuseAnOption() throws IOException {
    CommandLine program = parser(Ackmark.class);
    List<String> faults = new ArrayList<>();
    List<String> refused = new ArrayList<>();
    for (String command : MEASURING) {
      CommandLine line = program.parseArgs(command.split(" ")).asCommandLineList().getLast();
      OptionPairs pairs =
          new OptionPairs(command, line.getCommandSpec(), Files.readAllLines(SAMPLES), files)
              .tried();
      faults.addAll(pairs.faults);
      pairs.refused.forEach(
          (name, others) -> refused.add(command + " " + name + ": " + String.join(" ", others)));
    }
    if (Boolean.getBoolean("commands.write")) {
      Files.write(REFUSED, refused);
    }

    assertEquals("", String.join("\n", faults));
    assertIterableEquals(Files.readAllLines(REFUSED), refused);
  }

  @Test
  void shouldFindAnOptionThatAnotherHidesAndOneWithoutASample() {
    OptionPairs pairs =
        new OptionPairs("careless", parser(Careless.class).getCommandSpec(), List.of(), files)
            .tried();

    assertEquals(
        Set.of(
            "careless --new needs a value in option-samples.txt",
            "careless [--fast, --safe]: --safe is dropped in silence"),
        pairs.faults);
  }

  @Command
  static final class Careless {
    @Option(names = "--fast")
    boolean fast;

    @Option(names = "--safe")
    boolean safe;

    @Option(names = "--new")
    String added;

    String plan() {
      return fast ? "fast" : "safe=" + safe;
    }
  }

  private static CommandLine parser(Class<?> command) {
    return new CommandLines(command, new Terminal(System.out, System.err, List.of())).create();
  }
}
