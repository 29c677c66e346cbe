package org.ackmark.bench.command;

import java.io.Console;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import org.ackmark.bench.process.TerminalWidth;
import org.ackmark.bench.session.RunConsole;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.text.TableStyle;
import org.ackmark.results.text.Wrapping;

/**
 * The output streams and the arguments of this invocation of the program.
 *
 * @param out the stream for results
 * @param err the stream for messages
 */
public record Terminal(PrintStream out, PrintStream err, List<String> words) {
  private static final int LONGEST = 1_000;
  private static final int SHOWN_EACH_SIDE = 300;

  @SuppressWarnings("SystemConsoleNull") // it is null again in JDK 25 where there is no terminal
  public boolean interactive() {
    Console console = System.console();
    return console != null && console.isTerminal();
  }

  /** Prints on standard error why the command failed entirely or in part. */
  public void error(String sentence) {
    paragraph("ackmark: " + shortened(sentence));
  }

  /**
   * Names the damaged files that an output had to do without.
   *
   * @return the exit code of the command that has written that output
   */
  public ExitCode damaged(List<ResultsException> files) {
    if (files.isEmpty()) {
      return ExitCode.OK;
    }
    List<String> problems = files.stream().map(ResultsException::getMessage).toList();
    error("the output leaves out what is damaged: " + Phrases.first(3, "; ", problems));
    return ExitCode.USAGE;
  }

  /** Prints a note about a result on standard error. */
  public void note(String sentence) {
    paragraph("Note: " + sentence);
  }

  /** Wraps the text for a terminal. For another program it stays one line. */
  private void paragraph(String text) {
    String line = Wrapping.oneLine(text);
    (errIsTerminal() ? Wrapping.lines(line, TerminalWidth.columns(), 2) : List.of(line))
        .forEach(err::println);
  }

  /** Cuts the middle out of a very long sentence, which quotes a long value. */
  private static String shortened(String sentence) {
    int length = sentence.length();
    return length <= LONGEST
        ? sentence
        : sentence.substring(0, SHOWN_EACH_SIDE)
            + " … ("
            + (length - 2 * SHOWN_EACH_SIDE)
            + " more characters) … "
            + sentence.substring(length - SHOWN_EACH_SIDE);
  }

  /** Returns a new console, which gives plain lines unless a terminal can update them in place. */
  public RunConsole console() {
    boolean inPlace = interactive() && errIsTerminal() && !"dumb".equals(System.getenv("TERM"));
    return new RunConsole(err, inPlace);
  }

  private static boolean errIsTerminal() {
    return System.getenv("ACKMARK_ERR_IS_TERMINAL") != null; // set by the launcher
  }

  /** Replaces the last line, if the output goes to a terminal. An empty text clears it. */
  public void overwrite(String line) {
    console().overwrite(line);
  }

  public TableStyle style() {
    boolean colour = interactive() && System.getenv("NO_COLOR") == null;
    return new TableStyle(colour, unicode(), TerminalWidth.columns());
  }

  private static boolean unicode() {
    if (System.getenv("ACKMARK_ASCII") != null) { // the launcher has changed the locale for files
      return false;
    }
    for (String name : new String[] {"LC_ALL", "LC_CTYPE", "LANG"}) {
      String value = System.getenv(name);
      if (value != null && !value.isEmpty()) {
        String lower = value.toLowerCase(Locale.ROOT);
        return lower.contains("utf-8") || lower.contains("utf8");
      }
    }
    return false;
  }
}
