package org.ackmark.bench.crash.lab;

import java.io.IOException;
import java.util.Optional;
import org.ackmark.wal.Wal;
import org.apache.commons.io.function.IOBiConsumer;
import org.apache.commons.io.function.IOSupplier;

/**
 * Recovers a log that has no store, and compares it with a script. Its errors become part of the
 * finding.
 */
public record BareRecovery(IOSupplier<Wal> opening) {
  /** Passes the log to {@code sequel} before closing it, if it has no fault. */
  public RecoveryFinding inspect(RecordScript script, IOBiConsumer<Wal, RecoveryFinding> sequel) {
    return RecoveryFinding.of(startNs -> {
      try (Wal log = opening.get()) {
        RecoveryFinding found = read(log, script, System.nanoTime() - startNs);
        sequel.accept(log, found);
        return found;
      }
    });
  }

  public RecoveryFinding inspect(RecordScript script) {
    return inspect(script, (_, _) -> {});
  }

  /** Compares a log that is open already, and leaves it open. */
  public static RecoveryFinding held(Wal log, RecordScript script) throws IOException {
    try {
      return read(log, script, 0);
    } catch (IOException | RuntimeException e) {
      Optional<FaultException> fault = FaultException.in(e);
      if (fault.isEmpty()) {
        throw e;
      }
      return fault.get().finding(0);
    }
  }

  private static RecoveryFinding read(Wal log, RecordScript script, long recoveryNs)
      throws IOException {
    if (!script.numbered()) { // a state that an earlier release saved
      return RecoveryFinding.valid(log.replay(1, new RecordCheck(script, 1)), recoveryNs);
    }
    NumberedCheck check = new NumberedCheck(script);
    log.replay(1, check);
    return check.finding(recoveryNs);
  }

  /**
   * Also commits one more record, and reopens the log. A recovery that leaves a torn record in
   * place looks sound, but hides the next record or revives old ones.
   */
  RecoveryFinding inspectAndContinue(RecordScript script) {
    RecoveryFinding found =
        inspect(
            script,
            (log, held) ->
                commit(log, log.append(script.resumedAfter(held).record(held.lsn() + 1))));
    if (!found.valid()) {
      return found;
    }
    RecoveryFinding again =
        inspect(script.resumedAfter(found))
            .reaching(found.lsn() + 1, () -> "that commit is missing");
    return again.valid() ? found : again.ofNextCommit(found.recoveryNs());
  }

  static void commit(Wal log, long lsn) throws IOException {
    try {
      log.commit(lsn);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the first commit after the recovery was interrupted", e);
    }
  }
}
