package org.ackmark.bench.command;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.profile.Parameter;
import org.ackmark.bench.session.PrivateOptions;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Lists the options whose values a run may store. A number, a quantity or a constant is safe. Any
 * other option is private until it is listed here.
 */
public final class StoredOptions {
  /** The options whose text is checked against a grammar or a list of names, or names a file. */
  private static final Set<String> LISTED =
      Set.of(
          """
          -p --variant --log --engine --threads --handicap --margin --against --fs --floor
          --background --quorum --level --protocol --sync --reads --hedging --loss --fault
          --failures --delay --bandwidth --zones --leader --current
          --out --resume --log-path --hosts --tuned --workload --crashes --known-flaws --like
          --background-dir --replay --from --to --check
          """
              .split("\\s+"));

  /** The label of a shell command, which is private whatever its option is called. */
  private static final String COMMAND = "COMMAND";

  private StoredOptions() {}

  /** Returns the private options that a parsed command was given. */
  public static PrivateOptions privateIn(CommandSpec command) {
    Map<String, List<String>> values = new HashMap<>();
    Set<String> commands = new HashSet<>();
    for (OptionSpec option : command.options()) {
      if (isPrivate(option)
          && !PrivateOptions.PLACES.containsKey(option.longestName())
          && !option.originalStringValues().isEmpty()) {
        for (String name : option.names()) {
          values.put(name, option.originalStringValues());
          if (option.paramLabel().equals(COMMAND)) {
            commands.add(name);
          }
        }
      }
    }
    return new PrivateOptions(values, commands);
  }

  static boolean isPrivate(OptionSpec option) {
    Class<?> type = option.auxiliaryTypes()[0];
    return option.paramLabel().equals(COMMAND)
        || ((type == String.class || type == Path.class)
            && Stream.of(option.names()).noneMatch(StoredOptions::isListed));
  }

  private static boolean isListed(String name) {
    return LISTED.contains(name)
        || Parameter.ALL.stream()
            .anyMatch(it -> it.option() != null && it.option().name().equals(name));
  }
}
