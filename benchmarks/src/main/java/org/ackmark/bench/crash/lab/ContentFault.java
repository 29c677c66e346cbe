package org.ackmark.bench.crash.lab;

/** A fault of a log after a crash that is wrong whatever was acknowledged. */
public enum ContentFault {
  /** None: the log holds the first records of the script, each as it was written. */
  NONE,
  /** The log does not open, although only the crash affected its files. */
  REFUSED,
  /** The recovery did not end within its time limit. */
  LATE,
  /** A record is missing, but later ones exist. */
  HOLE,
  /** A record is in the wrong place: it has another LSN, or was cut off before. */
  PHANTOM,
  /** The log returns bytes that were never written. */
  WRONG_BYTES,
  /** The log returns a part of a write, but after all acknowledged ones, which are right. */
  TORN_TAIL
}
