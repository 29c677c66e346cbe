package org.ackmark.bench.systems;

import org.ackmark.results.model.Labelled;

/**
 * The type of evidence for a statement about a storage system: documented, inferred from source
 * code, tested or unverified.
 */
enum Evidence implements Labelled {
  /** The source states it. */
  READ(""),
  DERIVED("inferred from source code, not tested"),
  /** It was observed with strace or {@code kill -9}. */
  TRIED("tested"),
  UNVERIFIED("UNVERIFIED");

  private final String words;

  Evidence(String words) {
    this.words = words;
  }

  /**
   * Returns a source with its reliability, if that must be mentioned; null stands for no source.
   */
  String of(String source) {
    if (source == null || words.isEmpty()) {
      return source == null ? words : source;
    }
    return source + " (" + words + ")";
  }
}
