package org.ackmark.bench.systems;

import java.util.List;

/**
 * Registers the commands for third-party storage systems: {@code explain}, {@code systems} and
 * {@code check}.
 */
public final class SystemsCommands {
  public static final List<Class<?>> ALL =
      List.of(ExplainCommand.class, SystemsCommand.class, DiskCheckCommand.class);

  private SystemsCommands() {}
}
