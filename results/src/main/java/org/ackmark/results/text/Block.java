package org.ackmark.results.text;

/** One part of a {@link Document}. Its text is never markup: each renderer escapes it. */
public sealed interface Block {
  record Heading(String text) implements Block {}

  /** A terminal indents all lines but the first by {@code indent}. */
  record Paragraph(Tone tone, String text, int indent) implements Block {}

  /** An entry of a list. A terminal gives its term or mark {@code width} columns. */
  record Item(Tone tone, String term, int width, String text) implements Block {
    /** Returns the entry as one sentence, for an output that aligns lists itself. */
    public String sentence() {
      String name = term.strip();
      return name.isEmpty() || name.equals("-")
          ? text
          : name + (name.length() > 1 ? ": " : " ") + text;
    }
  }

  /** Text to copy, which is never wrapped. */
  record Code(String text) implements Block {}

  record Table(Columns<?> columns) implements Block {}

  /** An empty line on a terminal. */
  record Space() implements Block {}
}
