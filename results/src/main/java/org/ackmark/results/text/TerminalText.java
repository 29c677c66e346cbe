package org.ackmark.results.text;

import java.util.ArrayList;
import java.util.List;

/** Renders a {@link Document} for a terminal: wrapped, coloured, and without control characters. */
record TerminalText(TableStyle style) {
  List<String> lines(Document document) {
    List<String> lines = new ArrayList<>();
    for (Block block : document.blocks(table -> new Grid(table, style).fitsWhole())) {
      lines.addAll(
          switch (block) {
            case Block.Heading(String text) -> style.toned(Tone.STRONG, wrapped(text, 2));
            case Block.Paragraph(Tone tone, String text, int indent) ->
                style.toned(tone, wrapped(text, indent));
            case Block.Item item -> style.toned(item.tone(), item(item));
            case Block.Code(String text) -> List.of(style.printable(text));
            case Block.Table(Columns<?> columns) -> new Grid(columns, style).lines();
            case Block.Space() ->
                lines.isEmpty() || lines.getLast().isEmpty() ? List.of() : List.of("");
          });
    }
    return lines;
  }

  /** A text that fits in a line keeps its spacing. */
  private List<String> wrapped(String text, int indent) {
    String shown = style.printable(text);
    return shown.length() <= style.width()
        ? List.of(shown)
        : Wrapping.lines(Wrapping.unbroken(shown), style.width(), indent).stream()
            .map(line -> line.replace('\u00a0', ' '))
            .toList();
  }

  /** A term that is longer than its column, or than a third of the line, gets lines of its own. */
  private List<String> item(Block.Item item) {
    String term = style.printable(item.term());
    int column = Math.min(item.width(), style.width() / 3 + 4);
    boolean fits = item.term().length() <= column;
    List<String> lines =
        new ArrayList<>(fits ? List.of() : Wrapping.beside("  ", term, style.width()));
    String begin = Grid.padded(fits ? term : "", column);
    lines.addAll(Wrapping.beside(begin, style.printable(item.text()), style.width()));
    return lines;
  }
}
