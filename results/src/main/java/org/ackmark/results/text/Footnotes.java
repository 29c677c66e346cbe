package org.ackmark.results.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Collects the footnotes of a terminal table and numbers them in order of first use. Also lists the
 * columns that were omitted because the terminal is too narrow.
 */
public final class Footnotes {
  private static final String SIGNS = "*^#+";

  private final List<String> starred = new ArrayList<>();
  private final List<String> texts = new ArrayList<>();
  private final Set<String> withoutRoom = new LinkedHashSet<>();

  public void leftOut(List<String> columns) {
    withoutRoom.addAll(columns);
  }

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

  public List<String> lines(TableStyle style) {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < starred.size(); i++) {
      lines.addAll(style.wrapped(SIGNS.charAt(i) + " " + starred.get(i), 2));
    }
    for (int i = 0; i < texts.size(); i++) {
      lines.addAll(style.wrapped("[" + (i + 1) + "] " + texts.get(i), 4));
    }
    if (!withoutRoom.isEmpty()) {
      lines.addAll(noRoom(withoutRoom, style));
    }
    return lines;
  }

  static List<String> noRoom(Collection<String> names, TableStyle style) {
    return style.wrapped(
        "No room here for " + String.join(", ", names) + ": see the report, or --json.", 0);
  }
}
