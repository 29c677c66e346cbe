package org.ackmark.bench.crash.lab;

import java.io.IOException;

/** Opens a log after a crash with the recovery that users rely on, and reads all of it. */
public final class Inspection {
  private Inspection() {}

  @FunctionalInterface
  public interface Opening {
    OpenedLog open() throws IOException;
  }

  /** A further test of a log without faults, before it is closed. */
  @FunctionalInterface
  public interface Sequel {
    void with(OpenedLog specimen) throws IOException;
  }

  /** Recovers and reads a log. All errors become part of the result. */
  public static RecoveryFinding of(Opening opening, RecordScript script) {
    return of(opening, script, specimen -> {});
  }

  /**
   * Recovers and reads a log. Passes it to {@code sequel} before closing it, if it has no fault.
   */
  public static RecoveryFinding of(Opening opening, RecordScript script, Sequel sequel) {
    long startNs = System.nanoTime();
    try (OpenedLog specimen = opening.open()) {
      long recoveryNs = System.nanoTime() - startNs;
      long lsn = specimen.lastLsn();
      specimen.compare(script);
      sequel.with(specimen);
      return RecoveryFinding.sound(lsn, recoveryNs);
    } catch (FaultException e) {
      return new RecoveryFinding(
          e.soundLsn(), e.fault(), e.getMessage(), System.nanoTime() - startNs);
    } catch (IOException | RuntimeException | Error e) { // any error counts as a refusal
      return new RecoveryFinding(
          0, ContentFault.REFUSED, e.toString(), System.nanoTime() - startNs);
    }
  }
}
