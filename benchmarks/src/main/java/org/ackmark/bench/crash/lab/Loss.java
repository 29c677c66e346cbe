package org.ackmark.bench.crash.lab;

/**
 * The acknowledged records that a crash destroyed.
 *
 * @param windowNs time from the oldest lost acknowledgement to the newest
 * @param ageNs time from the oldest lost acknowledgement to the crash
 */
public record Loss(long records, long bytes, long windowNs, long ageNs) {
  public static final Loss NONE = new Loss(0, 0, 0, 0);
}
