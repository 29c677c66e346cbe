package org.ackmark.results.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What a command has to say, as a list of {@link Block}s for the terminal, Markdown or HTML. Each
 * method that adds a block returns this document. Not thread-safe.
 */
public final class Document {
  private final List<Function<Room, List<Block>>> parts = new ArrayList<>();
  private final int indent;

  public Document() {
    this(0);
  }

  /** Creates a document whose paragraphs have a hanging indent on a terminal. */
  public Document(int indent) {
    this.indent = indent;
  }

  public Document heading(String text) {
    return add(new Block.Heading(text));
  }

  public Document paragraph(String text) {
    return paragraph(Tone.PLAIN, text);
  }

  public Document paragraph(Tone tone, String text) {
    return add(new Block.Paragraph(tone, text, indent));
  }

  public Document strong(String text) {
    return paragraph(Tone.STRONG, text);
  }

  public Document faint(String text) {
    return paragraph(Tone.FAINT, text);
  }

  public Document warning(String text) {
    return paragraph(Tone.WARNING, text);
  }

  /** Adds a paragraph beside a term or a mark. */
  public Document beside(String term, String text) {
    return add(new Block.Item(Tone.PLAIN, term, term.length(), text));
  }

  /** Adds a term, in a column of this width, and its meaning. */
  public Document define(Tone tone, String term, int width, String meaning) {
    return add(new Block.Item(tone, "  " + term + "  ", width + 4, meaning));
  }

  /** Adds a line without wrapping, such as a command to copy. */
  public Document line(String text) {
    return text.isEmpty() ? space() : add(new Block.Code(text));
  }

  /** Adds an empty line, unless it would be the first or follow another. */
  public Document space() {
    return add(new Block.Space());
  }

  public Document table(Columns<?> columns) {
    return fitted(columns::fitted);
  }

  /** Adds content that depends on which tables the output has room for. */
  public Document fitted(Function<Room, Document> content) {
    parts.add(room -> content.apply(room).blocks(room));
    return this;
  }

  public Document add(Document other) {
    parts.addAll(other.parts);
    return this;
  }

  Document add(Block block) {
    parts.add(_ -> List.of(block));
    return this;
  }

  /** Adds another document after an empty line, unless it is empty. */
  public Document apart(Document other) {
    return other.isEmpty() ? this : space().add(other);
  }

  public boolean isEmpty() {
    return parts.isEmpty();
  }

  public List<Block> blocks(Room room) {
    return parts.stream().flatMap(part -> part.apply(room).stream()).toList();
  }

  /** Returns the text for a terminal, in which every line has a line end. */
  public String render(TableStyle style) {
    return lines(style).stream().map(line -> line + "\n").collect(Collectors.joining());
  }

  public List<String> lines(TableStyle style) {
    return new TerminalText(style).lines(this);
  }
}
