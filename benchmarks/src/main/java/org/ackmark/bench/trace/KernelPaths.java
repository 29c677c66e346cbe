package org.ackmark.bench.trace;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Converts paths to and from their form in kernel trace events. In an event, each byte of a path
 * appears as one Latin-1 character, and a truncated path ends with three dots. The kernel replaces
 * control characters with dots. Some bytes of multi-byte UTF-8 characters are control characters in
 * Latin-1, so they also become dots.
 */
final class KernelPaths {
  /** The longest path that the kernel copies whole. */
  static final int MAX_BYTES = 165;

  /** The end of a path that was cut off. */
  static final String CUT = "...";

  private static final int REPLACEMENT_CHARACTER = 0xFFFD;

  private KernelPaths() {}

  /** Returns a path as an event would show it if it were short enough. */
  static String shown(String path) {
    byte[] bytes = path.getBytes(UTF_8);
    for (int i = 0; i < bytes.length; i++) {
      if (Character.isISOControl(Byte.toUnsignedInt(bytes[i]))) {
        bytes[i] = '.';
      }
    }
    return new String(bytes, ISO_8859_1);
  }

  /** Returns a path with one character for each byte, none of which is replaced. */
  static String whole(String path) {
    return new String(path.getBytes(UTF_8), ISO_8859_1);
  }

  /** Returns whether the text of a path lacks a character, because a byte of it became a dot. */
  static boolean isGarbled(String text) {
    return text.indexOf(REPLACEMENT_CHARACTER) >= 0;
  }

  /** Returns the text of a path from an event, as far as it can be restored. */
  static String text(String shown) {
    return new String(shown.getBytes(ISO_8859_1), UTF_8);
  }

  static boolean isCut(String shown) {
    return shown.length() == MAX_BYTES + CUT.length() && shown.endsWith(CUT);
  }
}
