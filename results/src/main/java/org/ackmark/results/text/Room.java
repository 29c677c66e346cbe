package org.ackmark.results.text;

/** The width of an output, as far as the author of a {@link Document} needs to know it. */
public interface Room {
  /** That of a page, on which a table can scroll. */
  Room UNLIMITED = _ -> true;

  /** Returns whether a table fits without a truncated name. */
  boolean fits(Columns<?> table);
}
