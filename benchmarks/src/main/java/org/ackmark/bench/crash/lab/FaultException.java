package org.ackmark.bench.crash.lab;

import java.io.IOException;

/** The content of a log differs from what was written. */
final class FaultException extends IOException {
  private static final long serialVersionUID = 1L;

  private final ContentFault fault;
  private final long soundLsn;

  FaultException(ContentFault fault, String message) {
    this(fault, 0, message);
  }

  /** Creates a fault after the record {@code soundLsn}, up to which all are right. */
  FaultException(ContentFault fault, long soundLsn, String message) {
    super(message);
    this.soundLsn = soundLsn;
    this.fault = fault;
  }

  ContentFault fault() {
    return fault;
  }

  long soundLsn() {
    return soundLsn;
  }
}
