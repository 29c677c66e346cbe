package org.ackmark.wal.format;

import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names of a log's files: {@code segment-000000000007} for a segment, {@code new-…} for a file that
 * is being prepared, and {@code spare-…} for a former segment that awaits reuse. Recovery uses the
 * prefix to distinguish former segments from unfinished files. It can't rely on the header for this
 * purpose, because the header of an unfinished file may exist only in the page cache.
 */
public final class SegmentName {
  private static final int DIGITS = 12;
  private static final String NUMBER = "(\\d{" + DIGITS + "})";
  private static final Pattern SEGMENT = Pattern.compile("segment-" + NUMBER);
  private static final Pattern UNFINISHED = Pattern.compile("new-" + NUMBER);
  private static final Pattern SPARE = Pattern.compile("spare-" + NUMBER);

  private SegmentName() {}

  /** The final name of a segment, which makes the file part of the log. */
  public static String segment(long number) {
    return name("segment-", number);
  }

  /** The name of a file that will become a segment and is not part of the log yet. */
  public static String unfinished(long number) {
    return name("new-", number);
  }

  /** The name of a file that is kept for recycling and is not part of the log. */
  public static String spare(long number) {
    return name("spare-", number);
  }

  /** Returns the number in a segment's name; empty for any other name. */
  public static OptionalLong segmentNumber(String name) {
    return number(SEGMENT, name);
  }

  /** Returns the number in a spare file's name; empty for any other name. */
  public static OptionalLong spareNumber(String name) {
    return number(SPARE, name);
  }

  /** Whether this is the name of a file that is being prepared or was left unfinished. */
  public static boolean isUnfinished(String name) {
    return UNFINISHED.matcher(name).matches();
  }

  /**
   * Uses ASCII digits in every locale; with other digits, the next recovery would find no segment.
   */
  private static String name(String prefix, long number) {
    String digits = Long.toString(number);
    return prefix + "0".repeat(Math.max(0, DIGITS - digits.length())) + digits;
  }

  private static OptionalLong number(Pattern pattern, String name) {
    Matcher matcher = pattern.matcher(name);
    return matcher.matches()
        ? OptionalLong.of(Long.parseLong(matcher.group(1)))
        : OptionalLong.empty();
  }
}
