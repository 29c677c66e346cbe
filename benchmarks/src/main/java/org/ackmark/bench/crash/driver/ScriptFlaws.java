package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * Diagnoses why a shell reports "not found" for an existing script: CRLF line endings or a missing
 * interpreter.
 */
final class ScriptFlaws {
  private static final int FIRST_LINE_BYTES = 256; // as much as Linux reads
  private static final Set<String> SHELLS = Set.of("sh", "bash", "dash");

  private ScriptFlaws() {}

  /** Returns a sentence on why the script that a failed command names can't run, if it can't. */
  static Optional<String> of(String command) {
    String[] words = Words.of(command);
    boolean byShell = words.length > 1 && SHELLS.contains(words[0].replaceFirst(".*/", ""));
    String script = words[byShell ? 1 : 0].replaceAll("['\"]", "");
    try {
      return byShell || script.contains("/") ? flaw(Path.of(script), byShell) : Optional.empty();
    } catch (IOException | InvalidPathException e) {
      return Optional.empty(); // the shell's own message says that it is missing or unreadable
    }
  }

  private static Optional<String> flaw(Path script, boolean byShell) throws IOException {
    String line = Files.isRegularFile(script) ? firstLine(script) : "";
    boolean namesInterpreter = !byShell && line.startsWith("#!");
    if (line.endsWith("\r") && (byShell || namesInterpreter)) {
      return Optional.of(
          script
              + " can't run: its first line ends with a carriage return; save it with Unix (LF)"
              + " line endings");
    }
    String interpreter = namesInterpreter ? Words.of(line.substring(2))[0] : "";
    return interpreter.isEmpty() || Files.exists(Path.of(interpreter))
        ? Optional.empty()
        : Optional.of(
            "%s can't run: its interpreter %s does not exist".formatted(script, interpreter));
  }

  private static String firstLine(Path script) throws IOException {
    try (InputStream in = Files.newInputStream(script)) {
      return new String(in.readNBytes(FIRST_LINE_BYTES), StandardCharsets.UTF_8).split("\n", -1)[0];
    }
  }
}
