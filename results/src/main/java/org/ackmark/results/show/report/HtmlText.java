package org.ackmark.results.show.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.ackmark.results.show.report.svg.Element;
import org.ackmark.results.text.Block;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Room;
import org.ackmark.results.text.Tone;
import org.ackmark.results.text.Wrapping;

/** Renders a {@link Document} as HTML. */
final class HtmlText {
  private HtmlText() {}

  static List<Element> of(Document document) {
    List<Element> elements = new ArrayList<>();
    String topic = "Table";
    for (Block block : document.blocks(Room.UNLIMITED)) {
      switch (block) {
        case Block.Heading(String text) -> {
          topic = text;
          elements.add(Html.text("h3", "topic", Wrapping.unbroken(text)));
        }
        case Block.Paragraph it ->
            elements.add(Html.text("p", "said " + css(it.tone()), Wrapping.unbroken(it.text())));
        case Block.Item it -> elements.add(item(it));
        case Block.Code(String text) ->
            elements.add(Element.of("p", "said").add(Html.text("code", text.strip())));
        case Block.Table(Columns<?> columns) -> elements.add(table(topic, columns));
        case Block.Space() -> {}
      }
    }
    return elements;
  }

  static Element folded(String summary, Document content) {
    return Html.folded(summary, Element.of("div").add(of(content)));
  }

  private static String css(Tone tone) {
    return tone.name().toLowerCase(Locale.ROOT);
  }

  /** Sets the names between backticks as code, unless a name has a backtick of its own. */
  private static Element item(Block.Item item) {
    Element text = Element.of("span");
    String[] split = item.text().split("`", -1);
    String[] parts = split.length % 2 == 0 ? new String[] {item.text()} : split;
    for (int i = 0; i < parts.length; i++) {
      text.add(Html.text(i % 2 == 0 ? "span" : "code", parts[i]));
    }
    return Element.of("p", "said item " + css(item.tone()))
        .add(Html.text("strong", item.term().strip()))
        .text(" ")
        .add(text);
  }

  /** Returns a table of plain texts, which may wrap. */
  static Element table(String name, List<String> heads, List<List<String>> rows) {
    Columns<List<String>> table = Columns.of(rows);
    IntStream.range(0, heads.size()).forEach(i -> table.sentence(heads.get(i), row -> row.get(i)));
    return table(name, table);
  }

  /** Returns a table that scrolls if it is too wide, and can be sorted if it has exact values. */
  static Element table(String name, Columns<?> columns) {
    boolean sortable = columns.columns().stream().anyMatch(column -> column.value() != null);
    Element heads = Element.of("tr");
    columns
        .columns()
        .forEach(it -> heads.add(aligned("th", it).with("scope", "col").text(it.title())));
    Element table =
        Element.of("table", sortable ? "ranked" : "data")
            .add(Html.text("caption", "unseen", name))
            .add(Element.of("thead").add(heads));
    Element body = null;
    for (Columns.Row row : columns.rows()) {
      if (body == null || row.group() != null) {
        body = group(row);
        table.add(body);
      }
      body.add(row(row, columns));
    }
    return Element.of("div", "scroll")
        .with("tabindex", "0")
        .with("role", "region")
        .with("aria-label", name)
        .add(table);
  }

  private static Element group(Columns.Row first) {
    if (first.group() == null || first.group().isEmpty()) {
      return Element.of("tbody");
    }
    Element title =
        Html.text("th", first.group())
            .with("scope", "rowgroup")
            .with("colspan", Integer.toString(first.cells().size()));
    return Element.of("tbody").add(Element.of("tr", "group").add(title));
  }

  private static Element row(Columns.Row row, Columns<?> columns) {
    Element line = Element.of("tr");
    for (int i = 0; i < row.cells().size(); i++) {
      String text = i == 0 ? row.name() : row.cells().get(i);
      Element cell = aligned(i == 0 ? "th" : "td", columns.columns().get(i));
      if (i == 0) {
        cell.with("scope", "row");
      }
      if (i == 0 && !row.mark().isEmpty()) {
        cell.add(Html.text("span", "warning", row.mark() + " "));
      }
      if (row.values().get(i) instanceof Number value) {
        cell.with("data-value", value.toString());
      } else if (row.values().get(i) instanceof String whole && !whole.equals(text)) {
        cell.with("title", whole);
      }
      line.add(cell.text(text));
    }
    return line;
  }

  private static Element aligned(String tag, Columns.Column<?> column) {
    return switch (column.kind()) {
      case TEXT -> Element.of(tag, "word");
      case NUMBER -> Element.of(tag, "number");
      case SENTENCE -> Element.of(tag);
    };
  }
}
