package org.ackmark.bench.command;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The arguments of a command that {@code -h} shows, and that an error lists. */
public final class UsualArguments {
  private static final Pattern WITH_OPTION = Pattern.compile("With (--[a-z-]+)");

  /** A command with at most this many options shows them all. */
  private static final int FEW = 6;

  /** The options that the guides teach, in the order of display. */
  private static final List<String> COMMON =
      List.of(
          ("--slo --rate --lose --variant --quorum --writers --record-bytes --baseline --against"
                  + " --margin --class --fs --run --prepare --check --cost --measure --for --pid"
                  + " --verify --format --time --dir --out --dry-run")
              .split(" "));

  private UsualArguments() {}

  public static List<ArgSpec> of(CommandSpec command) {
    List<OptionSpec> all =
        OptionGroup.of(command).stream()
            .flatMap(group -> group.options().stream())
            .filter(option -> !option.usageHelp() && !option.longestName().equals("--verbose"))
            .toList();
    List<ArgSpec> shown = new ArrayList<>(command.positionalParameters());
    if (all.size() <= FEW) {
      shown.addAll(all);
    } else {
      for (String name : COMMON) {
        all.stream()
            .filter(option -> option.longestName().equals(name) && !needsAnother(option, shown))
            .forEach(shown::add);
      }
    }
    return command.subcommands().isEmpty() ? shown : List.of();
  }

  /** Returns whether the option applies only with one that is not shown. */
  private static boolean needsAnother(OptionSpec option, List<ArgSpec> shown) {
    Matcher with = WITH_OPTION.matcher(gist(option));
    return with.lookingAt()
        && shown.stream()
            .noneMatch(it -> HelpLayout.name(it).split(" ", 2)[0].equals(with.group(1)));
  }

  /** Returns the first clause of the description. */
  public static String gist(ArgSpec argument) {
    return argument
        .description()[0]
        .replace("%%", "%")
        .replaceFirst("([.;] |, which| \\(default|\\.$).*", "");
  }
}
