package org.ackmark.results.text;

import java.util.ArrayList;
import java.util.List;

/** Builds text for a terminal, wrapped to its width. Not thread-safe. */
public final class Paragraphs {
  private final TableStyle style;
  private final List<String> lines = new ArrayList<>();

  public Paragraphs(TableStyle style) {
    this.style = style;
  }

  /** Adds a line without wrapping: a row, or text to copy. */
  public void line(String text) {
    lines.add(style.printable(text));
  }

  /** Adds a paragraph; one that fits in a line keeps its spacing. */
  public void paragraph(String text) {
    if (text.length() <= style.width()) {
      line(text);
    } else {
      beside("", text);
    }
  }

  public void table(Columns<?> columns) {
    lines.addAll(columns.lines(style));
  }

  /** Adds a paragraph beside a term or a mark. */
  public void beside(String begin, String text) {
    lines.addAll(Wrapping.beside(begin, style.printable(text), style.width()));
  }

  public String shown() {
    return style.shown(String.join(System.lineSeparator(), lines)) + System.lineSeparator();
  }
}
