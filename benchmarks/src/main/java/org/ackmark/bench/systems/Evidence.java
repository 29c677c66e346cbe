package org.ackmark.bench.systems;

import org.ackmark.results.Labelled;

/** How reliable a fact is. */
enum Evidence implements Labelled {
  /** The source states it. */
  READ(""),
  DERIVED("concluded from the code, not tried out"),
  /** It was observed with strace or {@code kill -9}. */
  TRIED("tried out"),
  UNVERIFIED("UNVERIFIED, from memory");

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
