package org.ackmark.bench.crash.driver;

import org.ackmark.bench.crash.lab.ContentFault;
import org.ackmark.bench.crash.lab.Loss;
import org.ackmark.bench.crash.lab.RecoveryFinding;

/**
 * What a driver found after a crash, compared with what it had acknowledged.
 *
 * @param found the fault, if any; its {@code lsn} is the number of the last operation before the
 *     first missing one
 * @param loss the acknowledged operations that are missing; none if there is a fault
 */
public record Judgement(RecoveryFinding found, Loss loss) {
  static Judgement refused(CheckedContent content) {
    String why = "recovery failed: " + content.failure().orElseThrow();
    ContentFault fault = content.late() ? ContentFault.LATE : ContentFault.REFUSED;
    return new Judgement(new RecoveryFinding(0, fault, why, content.recoveryNs()), Loss.NONE);
  }
}
