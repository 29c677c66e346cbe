package org.ackmark.wal;

/**
 * The durability level that one copy of a log record has reached. Each level implies all lower
 * levels.
 */
public enum Level {
  /** The log holds a copy in its own memory; a crash of the process loses it. */
  RECEIVED,
  /** The operating system holds the bytes; a crash of the process does not lose them. */
  WRITTEN,
  /** The bytes were flushed to the device. */
  SYNCED;

  /** Returns the durability guarantee for a record at this level. */
  public Guarantee guarantee() {
    return switch (this) {
      case RECEIVED -> Guarantee.NOTHING;
      case WRITTEN -> Guarantee.PROCESS_CRASH;
      case SYNCED -> Guarantee.POWER_LOSS;
    };
  }
}
