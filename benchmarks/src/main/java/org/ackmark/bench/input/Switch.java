package org.ackmark.bench.input;

import java.util.List;
import java.util.Locale;

/** The words that turn something on or off, in any letter case. */
public final class Switch {
  private static final List<String> ON = List.of("on", "yes", "true");
  private static final List<String> OFF = List.of("off", "no", "false");

  private Switch() {}

  public static boolean isOff(String word) {
    return synonyms(word).equals(OFF);
  }

  /** Returns the words of the same meaning, itself included; none for any other word. */
  static List<String> synonyms(String word) {
    String lower = word.toLowerCase(Locale.ROOT);
    return ON.contains(lower) ? ON : OFF.contains(lower) ? OFF : List.of();
  }
}
