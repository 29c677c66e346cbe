package org.ackmark.results.judge.baseline;

import org.ackmark.results.store.StoredRun;

/** The command that the gate prints for accepting a run. */
@FunctionalInterface
public interface AcceptCommand {
  String of(StoredRun run);

  /** Returns false for the command of a CI job, which knows only the last failed run. */
  default boolean takesAnyRun() {
    return true;
  }

  /** Returns the command of a CI job that stores its runs by itself. */
  static AcceptCommand ofJob(String command) {
    return new AcceptCommand() {
      @Override
      public String of(StoredRun run) {
        return command;
      }

      @Override
      public boolean takesAnyRun() {
        return false;
      }
    };
  }
}
