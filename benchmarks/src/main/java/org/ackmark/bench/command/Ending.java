package org.ackmark.bench.command;

import java.util.List;
import org.ackmark.results.text.Document;

/**
 * What a command adds to the text of its stored run.
 *
 * @param json what {@code --json} prints; null if the run is only a part of the command's result
 * @param command the command's name and the arguments that {@code --resume} needs again; null if
 *     the run can't be resumed
 * @param advice follows the text; it depends on this machine or on private values, so no run holds
 *     it
 * @param files a line for each further file that the user needs
 */
public record Ending(
    ExitCode code, Object json, String command, Document advice, List<String> files) {
  /** Creates an ending without advice and further files. */
  public Ending(ExitCode code, Object json, String command) {
    this(code, json, command, new Document(), List.of());
  }
}
