package org.ackmark.results.text;

import java.util.List;
import org.ackmark.results.model.Checks;

/**
 * The capabilities of a terminal.
 *
 * @param colour whether ANSI escapes may be written; they carry no meaning of their own
 * @param unicode whether characters beyond ASCII may be written
 * @param width the maximum line length
 */
public record TableStyle(boolean colour, boolean unicode, int width) {
  private static final int DEFAULT_WIDTH = 100;
  private static final int MIN_WIDTH = 60;

  public TableStyle {
    Checks.atLeast(MIN_WIDTH, "width", width);
  }

  /** Returns a style without colour, for files and pipes. */
  public static TableStyle plain() {
    return new TableStyle(false, true, DEFAULT_WIDTH);
  }

  /** Returns a copy with the given width, but no less than a table needs. */
  public TableStyle withWidth(int columns) {
    return new TableStyle(colour, unicode, Math.max(MIN_WIDTH, columns));
  }

  /** Returns a copy limited to ASCII, for a terminal that does not use UTF-8. */
  public TableStyle ascii() {
    return new TableStyle(colour, false, width);
  }

  /** Replaces the symbols that this terminal cannot show. */
  public String shown(String text) {
    return unicode
        ? text
        : text.replace('µ', 'u')
            .replace('×', 'x')
            .replace('÷', '/')
            .replace("±", "+-")
            .replace(" · ", ", ")
            .replace('·', '.')
            .replace('✓', '+')
            .replace('…', '~');
  }

  /** Returns a horizontal line with a title in it, which may be empty. */
  String rule(String title, int length) {
    String dash = unicode ? "─" : "-";
    String begin = title.isEmpty() ? "" : dash + dash + " " + printable(title) + " ";
    return begin + dash.repeat(Math.max(2, length - begin.length()));
  }

  /** Sanitizes text from a file: replaces control characters and those the terminal cannot show. */
  public String printable(String text) {
    String visible = shown(Wrapping.oneLine(text));
    return unicode ? visible : visible.replaceAll("[^\\x20-\\x7e]", "?");
  }

  /** Sanitizes text and wraps it to the width, indenting all lines but the first. */
  public List<String> wrapped(String text, int indent) {
    return Wrapping.lines(printable(text), width, indent);
  }

  /** Returns the lines in the colour of a tone, if ANSI escapes are allowed. */
  List<String> toned(Tone tone, List<String> lines) {
    int code =
        switch (tone) {
          case PLAIN -> 0;
          case STRONG -> 1;
          case FAINT -> 2;
          case WARNING -> 33;
        };
    return colour && code > 0
        ? lines.stream().map(line -> "\u001b[" + code + "m" + line + "\u001b[0m").toList()
        : lines;
  }
}
