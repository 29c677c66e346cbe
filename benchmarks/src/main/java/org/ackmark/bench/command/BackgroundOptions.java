package org.ackmark.bench.command;

import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.input.SourceLocation;
import org.ackmark.bench.input.Switch;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode.Scalar;
import org.ackmark.bench.scenario.BackgroundIo;
import org.ackmark.results.model.BackgroundPlace;
import picocli.CommandLine.Option;

/** The options that add background I/O, such as a checkpoint, to a measurement. */
public final class BackgroundOptions {
  static final String IO = "--background";
  static final String DIRECTORY = "--background-dir";

  @Option(names = IO, paramLabel = "IO", description = BackgroundIo.HELP)
  private String io;

  @Option(
      names = DIRECTORY,
      paramLabel = "DIR",
      description = "Put the background I/O into this directory, and show whether its disk pays.")
  private Path directory;

  /** Returns the background I/O that was asked for; empty if none was. */
  public Optional<BackgroundIo> io() {
    return Optional.ofNullable(io)
        .filter(text -> !Switch.isOff(text.strip()))
        .map(text -> BackgroundIo.read(new Scalar(SourceLocation.of(IO), text)));
  }

  /**
   * Returns the second directory; empty if none was given.
   *
   * @throws UsageException if one was, but there is no background I/O to put there
   */
  public Optional<Path> directory(boolean hasBackground) {
    if (directory != null && !hasBackground) {
      throw new UsageException(
          "%s needs background I/O; add %s checkpoint".formatted(DIRECTORY, IO));
    }
    return Optional.ofNullable(directory);
  }

  /** Returns where background I/O runs while an objective is judged. */
  public BackgroundPlace place() {
    return directory == null ? BackgroundPlace.BESIDE : BackgroundPlace.SECOND_DIRECTORY;
  }
}
