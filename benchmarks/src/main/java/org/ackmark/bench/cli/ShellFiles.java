package org.ackmark.bench.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.command.CommandLines;
import org.ackmark.bench.command.Terminal;
import picocli.AutoComplete;
import picocli.CommandLine;

/**
 * Generates the bash and zsh completion scripts and the manual pages from the picocli command
 * model. The Maven profile {@code package} runs this class to fill the {@code share} directory of
 * the release archives.
 */
final class ShellFiles {
  /** Lets zsh call the function for bash, which it loads at the first use. */
  private static final String ZSH =
      """
      #compdef ackmark
      if (( ! $+functions[_complete_ackmark] )); then
        (( $+functions[compopt] )) || compopt() { : } # only bash has it
        source ${${functions_source[_ackmark]:A}:h:h:h}/bash-completion/completions/ackmark
      fi
      _bash_complete -o default -F _complete_ackmark
      """;

  private ShellFiles() {}

  /** Takes the directory to write to. */
  public static void main(String[] arguments) throws IOException {
    writeTo(Path.of(arguments[0]));
  }

  static void writeTo(Path share) throws IOException {
    Terminal terminal = new Terminal(System.out, System.err, List.of());
    CommandLine program = new CommandLines(Ackmark.class, terminal).create();
    write(
        share.resolve("bash-completion/completions/ackmark"),
        AutoComplete.bash("ackmark", program));
    write(share.resolve("zsh/site-functions/_ackmark"), ZSH);
    writePages(program, share.resolve("man/man1"));
  }

  private static void writePages(CommandLine line, Path folder) throws IOException {
    ManPage page = new ManPage(line.getCommandSpec());
    write(folder.resolve(page.name() + ".1"), page.text());
    for (CommandLine subcommand : line.getSubcommands().values()) {
      writePages(subcommand, folder);
    }
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
