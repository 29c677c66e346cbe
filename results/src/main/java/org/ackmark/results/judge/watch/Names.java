package org.ackmark.results.judge.watch;

/** Sanitises and shortens untrusted file and program names for display. Has no side effects. */
public final class Names {
  /** More than this would bury the sentence that holds it. */
  private static final int IN_SENTENCE = 60;

  private Names() {}

  public static String shown(String name) {
    return shown(name, IN_SENTENCE, "...");
  }

  /**
   * Returns a name without invisible characters. A long one loses its middle, because paths differ
   * at both ends.
   */
  public static String shown(String name, int maxLength, String ellipsis) {
    String visible = visible(name);
    // A build server takes a line that begins with :: for a command.
    String safe = visible.strip().startsWith("::") ? "./" + visible : visible;
    if (safe.length() <= maxLength) {
      return safe;
    }
    int kept = maxLength - ellipsis.length();
    String cut =
        safe.substring(0, kept / 3) + ellipsis + safe.substring(safe.length() - kept + kept / 3);
    return cut.replaceAll("\\p{Cs}", "?"); // the halves of a character that was cut in two
  }

  public static String visible(String text) {
    return text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", "?");
  }
}
