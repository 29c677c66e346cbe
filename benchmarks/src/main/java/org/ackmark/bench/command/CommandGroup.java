package org.ackmark.bench.command;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that only groups subcommands. Prints its help when invoked without a subcommand. */
public abstract class CommandGroup extends AckmarkCommand {
  @Spec private CommandSpec spec;

  @Override
  protected final ExitCode run() {
    spec.commandLine().usage(spec.commandLine().getOut());
    return ExitCode.USAGE;
  }
}
