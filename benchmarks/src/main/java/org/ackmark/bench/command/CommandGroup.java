package org.ackmark.bench.command;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that only has others. By itself it shows its help. */
public abstract class CommandGroup extends AckmarkCommand {
  @Spec private CommandSpec spec;

  @Override
  protected final ExitCode run() {
    spec.commandLine().usage(spec.commandLine().getOut());
    return ExitCode.USAGE;
  }
}
