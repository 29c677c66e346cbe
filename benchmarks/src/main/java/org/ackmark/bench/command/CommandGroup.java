package org.ackmark.bench.command;

/** A command that only groups subcommands. Prints its help when invoked without a subcommand. */
public abstract class CommandGroup extends AckmarkCommand {
  @Override
  protected final ExitCode run() {
    spec.commandLine().usage(spec.commandLine().getOut());
    return ExitCode.USAGE;
  }
}
