package org.ackmark.results.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ackmark.results.model.Phrases;

/** Renders a {@link Document} as GitHub Markdown, in which no text becomes markup or a link. */
public final class Markdown {
  /** Longer text is unreadable in a cell. */
  private static final int MAX_LENGTH = 500;

  /** Markup, and the characters by which GitHub finds a bare web address. */
  private static final Pattern MEANINGFUL =
      Pattern.compile("[\\\\`*_\\[\\]|~$#@!]|:(?=//)|(?<=(?i:www))\\.");

  private Markdown() {}

  /** Returns the blocks with empty lines between them, and a final line end. */
  public static String render(Document document) {
    StringBuilder text = new StringBuilder();
    Block before = null;
    for (Block block : document.blocks(Room.UNLIMITED)) {
      String lines = lines(block);
      if (!lines.isEmpty()) {
        boolean list = before instanceof Block.Item && block instanceof Block.Item;
        text.append(before == null || list ? "" : "\n").append(lines);
        before = block;
      }
    }
    return text.toString();
  }

  private static String lines(Block block) {
    return switch (block) {
      case Block.Heading(String text) -> "### " + whole(text) + "\n";
      case Block.Paragraph it ->
          (it.tone() == Tone.STRONG ? "**%s**\n" : "%s\n").formatted(opening(it.text()));
      case Block.Item item -> "- " + opening(item.sentence()) + "\n";
      case Block.Code(String text) -> fenced(Wrapping.oneLine(text).strip());
      case Block.Table(Columns<?> columns) -> table(columns);
      case Block.Space() -> "";
    };
  }

  /** Only a line of nothing but the fence's character could end the block. */
  private static String fenced(String line) {
    String fence = line.startsWith("`") ? "~~~\n" : "```\n";
    return fence + line + "\n" + fence;
  }

  /** Returns two lines of headings, and a line for each row and for each title of a group. */
  public static String table(Columns<?> table) {
    StringBuilder text =
        new StringBuilder(row(table.columns().stream().map(Columns.Column::title).toList()));
    table.columns().forEach(it -> text.append(it.kind() == Columns.Kind.NUMBER ? "|--:" : "|---"));
    text.append("|\n");
    for (Columns.Row row : table.rows()) {
      List<String> cells = new ArrayList<>(row.cells());
      if (row.group() != null && !row.group().isBlank()) {
        text.append("| **" + whole(row.group()) + "**" + " |".repeat(cells.size()) + "\n");
      }
      cells.set(0, Phrases.joined(" ", row.mark(), row.name()));
      text.append(row(cells));
    }
    return text.toString();
  }

  private static String row(List<String> cells) {
    return cells.stream().map(Markdown::escaped).collect(Collectors.joining(" | ", "| ", " |\n"));
  }

  /** Escapes also what would begin a list or a rule at the start of a line. */
  private static String opening(String text) {
    return whole(text).strip().replaceFirst("^(\\d+(?=[.)]( |$))|(?=[-+=]))", "$1\\\\");
  }

  /** Escapes Markdown syntax and truncates overlong text. */
  public static String escaped(String text) {
    boolean fits = text.codePointCount(0, text.length()) <= MAX_LENGTH;
    return whole(fits ? text : text.substring(0, text.offsetByCodePoints(0, MAX_LENGTH)) + "…");
  }

  private static String whole(String text) {
    return MEANINGFUL
        .matcher(Wrapping.oneLine(text))
        .replaceAll("\\\\$0")
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replaceAll("(?<=\\S)\\\\@", "$0&#8288;"); // a backslash does not stop a mail link
  }
}
