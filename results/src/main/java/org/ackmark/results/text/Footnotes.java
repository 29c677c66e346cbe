package org.ackmark.results.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Collects the footnotes of a table and numbers them in order of first use. */
public final class Footnotes {
  private static final String SIGNS = "*^#+";

  private final List<String> starred = new ArrayList<>();
  private final List<String> texts = new ArrayList<>();

  /** Returns "n/a" with a footnote that gives the reason. */
  public String notAvailable(String why) {
    return noted("n/a", why);
  }

  /** Returns the text with the number of a footnote that gives the reason. */
  public String noted(String text, String why) {
    if (!texts.contains(why)) {
      texts.add(why);
    }
    return text + "[" + (texts.indexOf(why) + 1) + "]";
  }

  /** Like {@link #noted}, with a sign of one character, for a table that has no room for more. */
  public String starred(String text, String why) {
    if (!starred.contains(why) && starred.size() < SIGNS.length()) {
      starred.add(why);
    }
    return starred.contains(why) ? text + SIGNS.charAt(starred.indexOf(why)) : noted(text, why);
  }

  /** Returns the footnotes of a table whose cells use this object. */
  public Document of(Columns<?> table) {
    var _ = table.cells(); // they add their footnotes when they are first read
    Document notes = new Document();
    for (int i = 0; i < starred.size(); i++) {
      notes.add(new Block.Paragraph(Tone.FAINT, SIGNS.charAt(i) + " " + starred.get(i), 2));
    }
    for (int i = 0; i < texts.size(); i++) {
      notes.add(new Block.Paragraph(Tone.FAINT, "[" + (i + 1) + "] " + texts.get(i), 4));
    }
    return notes;
  }

  /** Returns the note on the columns that a narrow terminal lacks; empty if there are none. */
  public static Document noRoom(Collection<String> names) {
    String note = "No room here for " + String.join(", ", names) + ": see the report, or --json.";
    return names.isEmpty() ? new Document() : new Document().faint(note);
  }
}
