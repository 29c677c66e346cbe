package org.ackmark.bench.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.machine.doctor.WorkDirectory;
import org.ackmark.bench.process.Interruption;
import picocli.CommandLine.Option;

public final class DirectoryOption {
  public interface Measurement {
    ExitCode in(WorkDirectory work) throws IOException, InterruptedException;
  }

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description =
          "Use the disk that holds this directory (default: ackmark-data in the current"
              + " directory).")
  private List<Path> directories = new ArrayList<>();

  boolean given() {
    return !directories.isEmpty();
  }

  /**
   * Claims the directory for a measurement. Ctrl-C stops the measurement with a one-line message.
   *
   * @param consequence the end of that message, such as "a probe stores no results"
   */
  public ExitCode measure(String consequence, Terminal terminal, Measurement measurement)
      throws IOException, InterruptedException {
    try (Interruption interruption = new Interruption()) {
      try (WorkDirectory work = WorkDirectory.claim(path())) {
        return measurement.in(work);
      } catch (IOException | InterruptedException | RuntimeException e) {
        if (!interruption.requested()) {
          throw e;
        }
        terminal.overwrite("");
        terminal.err().println("Interrupted; " + consequence + ".");
        return ExitCode.INTERRUPTED;
      }
    }
  }

  /** Returns the directories that were typed. */
  public List<Path> all() {
    return List.copyOf(directories);
  }

  public Path path() {
    return given()
        ? OptionValues.single("--dir", directories)
        : Path.of(WorkDirectory.DEFAULT_NAME);
  }
}
