package org.ackmark.bench.systems;

import picocli.CommandLine.Command;

/**
 * Registers the commands for third-party storage systems: {@code explain}, {@code systems} and
 * {@code check}.
 */
@Command(subcommands = {ExplainCommand.class, SystemsCommand.class, DiskCheckCommand.class})
public final class SystemsCommands {}
