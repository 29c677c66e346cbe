package org.ackmark.bench.command;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.model.Reason;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints one sentence for an invalid command line or a failed command, and sets the exit code. */
record ErrorPrinter(Terminal terminal)
    implements IParameterExceptionHandler, IExecutionExceptionHandler {
  @Override
  public int handleParseException(ParameterException e, String[] args) {
    terminal.error(sentence(e));
    UnknownWord.misread(List.of(args)).forEach(terminal.err()::println);
    String command = e.getCommandLine().getCommandSpec().qualifiedName();
    terminal.err().println("Try '" + command + " --help' for its options.");
    return ExitCode.USAGE.code();
  }

  static String sentence(ParameterException e) {
    // The argument of an unknown command may have been taken for a command.
    CommandLine parent = e.getCommandLine().getParent();
    if (parent != null && !parent.getUnmatchedArguments().isEmpty()) {
      return new UnknownWord(parent.getCommandSpec())
          .sentence(parent.getUnmatchedArguments().getFirst());
    }
    // The value of an unknown option may have failed first, as a parameter.
    Optional<String> unknown =
        e instanceof UnmatchedArgumentException unmatched
            ? unmatched.getUnmatched().stream().findFirst()
            : e.getCommandLine().getUnmatchedArguments().stream()
                .filter(word -> word.startsWith("-"))
                .findFirst();
    if (unknown.isPresent()) {
      return new UnknownWord(e.getCommandLine().getCommandSpec()).sentence(unknown.get());
    }
    return e.getCause() instanceof IllegalArgumentException invalid && e.getArgSpec() != null
        ? name(e.getArgSpec()) + " " + invalid.getMessage()
        : e.getMessage();
  }

  /** Returns the user-visible name of an option or a parameter, such as {@code the profile}. */
  static String name(ArgSpec argument) {
    return argument instanceof OptionSpec option
        ? option.longestName()
        : "the " + argument.paramLabel().toLowerCase(Locale.ROOT);
  }

  @Override
  public int handleExecutionException(Exception e, CommandLine line, ParseResult parsed) {
    terminal.error(Reason.of(e));
    if (e instanceof UsageException) {
      UnknownWord.misread(parsed.originalArgs()).forEach(terminal.err()::println);
    }
    if (isVerbose(parsed)) {
      e.printStackTrace(terminal.err());
    } else if (ExitCode.of(e) == ExitCode.FAILED) {
      terminal.err().println("(--verbose shows the stack trace)");
    }
    return ExitCode.of(e).code();
  }

  private static boolean isVerbose(ParseResult parsed) {
    return parsed.hasMatchedOption("--verbose")
        || (parsed.hasSubcommand() && isVerbose(parsed.subcommand()));
  }
}
