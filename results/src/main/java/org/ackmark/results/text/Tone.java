package org.ackmark.results.text;

/** How much attention a text asks for. It adds no meaning, because a pipe shows none. */
public enum Tone {
  PLAIN,
  STRONG,
  FAINT,
  WARNING
}
