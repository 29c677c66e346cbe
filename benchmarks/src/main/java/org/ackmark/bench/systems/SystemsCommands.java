package org.ackmark.bench.systems;

import picocli.CommandLine.Command;

/** Lists the commands about other systems. */
@Command(subcommands = {ExplainCommand.class, SystemsCommand.class, DiskCheckCommand.class})
public final class SystemsCommands {}
