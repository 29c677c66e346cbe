package org.ackmark.bench.quorum;

import org.ackmark.bench.command.CommandGroup;
import picocli.CommandLine.Command;

@Command(
    name = "quorum",
    description = "Measure and test logs and stores on several replicas.",
    subcommands = {
      QuorumRunCommand.class,
      NodeCommand.class,
      AmnesiaCommand.class,
      CheckCommand.class,
      StaleCommand.class
    },
    exitCodeList = {
      "0:the help was asked for; each command has its own codes",
      "2:no command, or an unknown one"
    },
    footer = {
      "",
      "Example: ackmark quorum run",
      "         ackmark quorum amnesia",
      "         ackmark quorum check",
      "         ackmark quorum stale"
    })
public final class QuorumCommand extends CommandGroup {}
