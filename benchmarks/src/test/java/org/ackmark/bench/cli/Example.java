package org.ackmark.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A line of the help or of a page that a reader may paste into a shell.
 *
 * @param line from the word {@code ackmark} on
 * @param asRoot whether {@code sudo} stood before it
 */
record Example(String line, boolean asRoot) {
  /** At the start of a line, or in a sentence as code that begins with the launcher's path. */
  private static final Pattern CALL =
      Pattern.compile(
          "(?m)^(?:Example:)? *(?:\\$ )?(sudo )?(?:\\./)?(ackmark (?:.*\\\\\n)*.*)"
              + "|`(sudo )?\\./(ackmark [^`…]*)`");

  /** An operator that is followed by an odd number of quotes is within a quoted argument. */
  private static final Pattern OTHER_PROGRAM =
      Pattern.compile(" (&&|\\|) (?!ackmark )(?=[^']*('[^']*'[^']*)*$).*");

  private static final Pattern GAP_OF_A_DIAGRAM = Pattern.compile("ackmark  .*");

  /** Prints each word with a zero after it, and a line end after each call. */
  private static final String STUB = "ackmark() { printf '%s\\0' \"$@\"; echo; }\n";

  static List<Example> in(String text) {
    return CALL.matcher(text)
        .results()
        .map(call ->
            call.group(2) != null
                ? new Example(call.group(2), call.group(1) != null)
                : new Example(call.group(4).replace('\n', ' '), call.group(3) != null))
        .filter(example -> !GAP_OF_A_DIAGRAM.matcher(example.line).matches())
        .toList();
  }

  /**
   * Returns the words that a shell passes to each call of the program. It finds no other program.
   *
   * @param empty an empty folder
   * @throws IllegalArgumentException if the shell fails, or sends the output elsewhere
   */
  List<List<String>> calls(Path empty) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-e").directory(empty.toFile());
    builder.environment().clear();
    builder.environment().put("PATH", empty.toString());
    builder.environment().put("HOME", empty.toString());
    Process shell = builder.redirectErrorStream(true).start();
    try (OutputStream script = shell.getOutputStream()) {
      script.write((STUB + OTHER_PROGRAM.matcher(line).replaceFirst("") + "\n").getBytes(UTF_8));
    }
    String said = new String(shell.getInputStream().readAllBytes(), UTF_8);
    if (shell.waitFor() != 0 || !said.endsWith("\0\n")) {
      throw new IllegalArgumentException("the shell says: " + said.strip());
    }
    return said.lines().map(call -> List.of(call.split("\0"))).toList();
  }
}
