package org.ackmark.bench.process;

/**
 * An action that runs if the JVM ends, as after Ctrl-C, between {@link #add} and {@link #remove}.
 */
public record ExitHook(Thread thread) {
  public ExitHook(String name, Runnable action) {
    this(new Thread(action, name));
  }

  /** Returns whether the JVM has begun to shut down. */
  public static boolean isJvmEnding() {
    return !new ExitHook(new Thread()).remove();
  }

  /** Throws an {@link IllegalStateException} if the JVM is ending already. */
  public void add() {
    Runtime.getRuntime().addShutdownHook(thread);
  }

  /** Returns false if it is too late: the JVM is ending, and runs the action. */
  public boolean remove() {
    try {
      Runtime.getRuntime().removeShutdownHook(thread);
      return true;
    } catch (IllegalStateException e) {
      return false;
    }
  }
}
