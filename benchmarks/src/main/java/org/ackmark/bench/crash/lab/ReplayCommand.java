package org.ackmark.bench.crash.lab;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ackmark.results.judge.crash.FailingState;
import org.ackmark.results.text.Shell;
import org.ackmark.wal.Variant;

/**
 * Writes the commands that reproduce failures. A lab begins a command, and this record adds the
 * options that only the command line knows.
 */
public record ReplayCommand(List<Path> logPaths, Optional<Path> tuned, Optional<Path> like) {
  private static final String REPLAY = "ackmark crash --replay ";

  /** Returns the command that recovers a saved state. */
  public static String of(Path state) {
    return REPLAY + word(state);
  }

  /** Adds the options that a failure's command lacks; that of a resumed run has them already. */
  public FailingState completed(FailingState failure) {
    String command = failure.replay();
    if (!command.startsWith(REPLAY) && like.isPresent()) {
      command =
          command.replace(
              " --fs " + failure.fileSystem() + " --size",
              " --like " + word(like.get()) + " --size");
    }
    if (Variant.labelled(failure.variant()).isPresent()) {
      if (tuned.isPresent()) {
        command =
            command.replace(" --variant " + failure.variant(), " --tuned " + word(tuned.get()));
      }
    } else if (!command.contains(" --log-path ")) {
      command +=
          logPaths.stream().map(path -> " --log-path " + word(path)).collect(Collectors.joining());
    }
    return failure.withReplay(command);
  }

  /** Leaves out the working directory, which a stored command would have as a placeholder. */
  private static String word(Path path) {
    Path here = Path.of("").toAbsolutePath();
    if (!path.startsWith(here)) {
      return Shell.word(path);
    }
    return path.equals(here)
        ? "."
        : Shell.word(path.subpath(here.getNameCount(), path.getNameCount()));
  }
}
