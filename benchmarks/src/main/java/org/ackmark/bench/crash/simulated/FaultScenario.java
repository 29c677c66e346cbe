package org.ackmark.bench.crash.simulated;

import java.util.Locale;

/** The faults that can be injected while a log writes to a simulated disk. */
enum FaultScenario {
  /** One write fails; the next would succeed. */
  WRITE_FAILS_ONCE,
  WRITES_FAIL,
  /** One write fails after writing a part of its data. */
  WRITE_ENDS_EARLY,
  /** One sync fails. The next would succeed, but would not prove that the data is durable. */
  SYNC_FAILS_ONCE,
  SYNCS_FAIL,
  DISK_IS_FULL,
  /** The writing thread is interrupted repeatedly. */
  CALLER_IS_INTERRUPTED,
  /**
   * Syncs succeed without effect, which no log can notice. This is the control: logs that sync must
   * lose records.
   */
  SYNCS_LIE;

  boolean ends() {
    return this != CALLER_IS_INTERRUPTED && this != SYNCS_LIE;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  String intended() {
    if (this == SYNCS_LIE) {
      return "lose records, and be seen to";
    }
    return ends() ? "fail for good, and keep all" : "go on, and keep all";
  }
}
