package org.ackmark.bench.subject;

/** Shows the tests of other packages whether a handicap has made its copy. */
public final class CopiedByte {
  private CopiedByte() {}

  public static void setSource(byte value) {
    Handicap.FROM[0] = value;
  }

  public static byte target() {
    return Handicap.TO[0];
  }
}
