package org.ackmark.bench.machine.doctor;

import java.util.Optional;
import org.ackmark.bench.machine.SyncWitness;
import org.ackmark.results.judge.verdict.DurableSyncs;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.model.Finding;

/**
 * Checks that syncs reach a durable device. The layers and the counters can each show that they do
 * not. Where one of the two is hidden, the other decides.
 */
final class DurabilityChecks {
  private static final String NO_FILTER =
      "run without eatmydata, or any other preloaded library or seccomp filter that skips syncs";

  private DurabilityChecks() {}

  static Symptom reaches(ExaminedMachine s) {
    if (s.trials().failure().isPresent()) {
      return Symptom.refusal(
          "a write or a sync failed",
          s.trials().failure().get(),
          "choose another disk; dmesg may show the cause of the failure");
    }
    Optional<Gap> dropped = dropped(s);
    if (dropped.isPresent()) {
      return Symptom.warning(
          "syncs do not reach a durable device", dropped.get().reason(), dropped.get().remedy());
    }
    if (lost(s).isPresent() || s.trials().flush().isEmpty()) {
      return Symptom.unknown(DurableSyncs.REACHED);
    }
    return Symptom.fine(
            DurableSyncs.REACHED,
            witness(s)
                .map(DurabilityChecks::counted)
                .orElseGet(() -> s.syncPath().verdict().sentence()))
        .showing(Finding.Fact.SYNCS_REACH_DEVICE);
  }

  static Symptom followed(ExaminedMachine s) {
    return lost(s)
        .filter(_ -> dropped(s).isEmpty())
        .map(gap ->
            Symptom.warning("syncs may not reach a durable device", gap.reason(), gap.remedy()))
        .orElseGet(() ->
            Symptom.fine("the storage below the file system is known", s.syncPath().layers()));
  }

  private static Optional<Gap> dropped(ExaminedMachine s) {
    return s.syncPath()
        .dropped()
        .or(() -> witness(s).flatMap(witness -> witness.path().dropped()))
        .or(() ->
            Gap.unless(
                s.trials().flush().filter(FlushTrial::intercepted).isEmpty(),
                "LD_PRELOAD or a seccomp filter answers syncs in place of the kernel",
                NO_FILTER))
        .or(() ->
            witness(s)
                .filter(witness -> !witness.confirms() && s.syncPath().lost().isEmpty())
                .map(witness ->
                    new Gap(counted(witness), "check the mount options, and " + NO_FILTER)));
  }

  /** The counters of one member of a RAID say nothing about a hidden member. */
  private static Optional<Gap> lost(ExaminedMachine s) {
    if (!s.syncPath().disks().isEmpty()) {
      return s.syncPath().lost();
    }
    return s.syncPath()
        .lost()
        .filter(_ -> witness(s).filter(SyncWitness::confirms).isEmpty())
        .map(gap ->
            new Gap(
                gap.reason() + ", and no disk's counters clearly follow the syncs",
                gap.remedy() + "; if the disk is busy, try again when it is idle"));
  }

  private static Optional<SyncWitness> witness(ExaminedMachine s) {
    return s.trials().flush().flatMap(FlushTrial::witness);
  }

  private static String counted(SyncWitness witness) {
    return "%s: the disk counted %s of %s syncs"
        .formatted(witness.path().layers(), witness.reached(), witness.syncs());
  }
}
