package org.ackmark.bench.cli;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.results.text.Shell;

/**
 * Prints suggested commands with the program's name as the user has typed it, such as {@code
 * ./ackmark}, so that they can be pasted where {@code ackmark} is not in the path. Stored results
 * keep the plain name. Thread-safe.
 */
final class PastableOutput extends PrintStream {
  /** A command with an option, on an indented line or after a colon. */
  private static final Pattern COMMAND =
      Pattern.compile("(?m)(^ +|: )(sudo )?ackmark(?= [a-z]+( .*)? --[a-z])");

  private final String program;
  private final boolean sudo;

  /**
   * Creates a stream that flushes each line.
   *
   * @param program the path by which the program was started
   * @param sudo whether it was started with {@code sudo}, so that its files belong to root
   */
  PastableOutput(OutputStream below, String program, boolean sudo) {
    super(below, true, StandardCharsets.UTF_8);
    this.program = Shell.word(program);
    this.sudo = sudo;
  }

  /** Returns a stream for this process. The launcher names the program only for a terminal. */
  static PrintStream of(OutputStream below) {
    String program = System.getenv("ACKMARK_TYPED_AS");
    return program == null
        ? new PrintStream(below, true, StandardCharsets.UTF_8)
        : new PastableOutput(below, program, System.getenv("SUDO_USER") != null);
  }

  /** In a subclass, {@code println} calls this too. */
  @Override
  public void print(String text) {
    super.print(
        COMMAND
            .matcher(text)
            .replaceAll(found -> {
              String prefix = sudo || found.group(2) != null ? "sudo " : "";
              return Matcher.quoteReplacement(found.group(1) + prefix + program);
            }));
  }
}
