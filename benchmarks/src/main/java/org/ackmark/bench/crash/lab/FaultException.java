package org.ackmark.bench.crash.lab;

import java.io.IOException;
import java.util.Optional;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** Thrown if the content of a log differs from what was written. */
final class FaultException extends IOException {
  private static final long serialVersionUID = 1L;

  private final ContentFault fault;
  private final long validLsn;
  private final Long nextLsn;

  FaultException(ContentFault fault, String message) {
    this(fault, 0, null, message);
  }

  /** Creates a fault that follows {@code validLsn}, the last intact record. */
  FaultException(ContentFault fault, long validLsn, Long nextLsn, String message) {
    super(message);
    this.validLsn = validLsn;
    this.fault = fault;
    this.nextLsn = nextLsn;
  }

  /** Finds the fault also as a cause, because a log may wrap the exceptions of its visitor. */
  static Optional<FaultException> in(Throwable failure) {
    return Optional.ofNullable(ExceptionUtils.throwableOfType(failure, FaultException.class));
  }

  RecoveryFinding finding(long recoveryNs) {
    return new RecoveryFinding(validLsn, fault, getMessage(), recoveryNs).withNextLsn(nextLsn);
  }
}
