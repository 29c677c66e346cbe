package org.ackmark.bench.subject;

import java.util.Arrays;

/** Shows the tests of other packages whether a handicap has made its copy. */
public final class CopiedByte {
  private CopiedByte() {}

  public static void setSource(byte value) {
    Arrays.fill(Handicap.FROM, value); // each copy moves the last byte to the front
  }

  public static byte target() {
    return Handicap.TO[0];
  }
}
