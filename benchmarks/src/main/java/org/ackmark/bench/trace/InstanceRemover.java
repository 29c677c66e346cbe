package org.ackmark.bench.trace;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A shell that removes a tracefs instance if this process is killed. An instance outlives every
 * mount of tracefs, and its enabled events slow all system calls of the machine.
 */
record InstanceRemover(Process shell) {
  /** Its input ends with this process, whose other files may stay open a little longer. */
  private static final String SCRIPT =
      "trap '' HUP INT TERM; read -r _; for _ in 1 2 3 4 5; do rmdir \"$0\" && break; sleep 1;"
          + " done";

  /** Starts the shell; empty if that fails, so that the next trace must remove the instance. */
  static Optional<InstanceRemover> start(Path instance) {
    try {
      // In its own session, it survives a signal to the whole process group.
      return Optional.of(
          new InstanceRemover(
              new ProcessBuilder("setsid", "sh", "-c", SCRIPT, instance.getFileName().toString())
                  .directory(instance.getParent().toFile()) // keeps a private mount alive
                  .redirectOutput(Redirect.DISCARD)
                  .redirectError(Redirect.DISCARD)
                  .start()));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Ends the shell, and waits for that. */
  void dismiss() {
    shell.destroyForcibly().onExit().join();
  }
}
