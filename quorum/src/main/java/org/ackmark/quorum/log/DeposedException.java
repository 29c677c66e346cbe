package org.ackmark.quorum.log;

import java.io.IOException;

/**
 * Thrown when the leader of a replicated log must stop because another leader has started with a
 * higher term.
 */
public final class DeposedException extends IOException {
  private static final long serialVersionUID = 1L;

  DeposedException(Term own, Term higher) {
    super("the leader of term=" + own + " was deposed by a leader with term=" + higher);
  }
}
