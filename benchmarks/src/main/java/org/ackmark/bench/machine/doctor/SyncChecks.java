package org.ackmark.bench.machine.doctor;

import java.util.Locale;
import java.util.Optional;
import org.ackmark.bench.machine.IdleWatch;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Quantities;

/** Tests whether syncs take a plausible time, and whether other processes use the disk. */
final class SyncChecks {
  private static final double REFUSED_BUSY_PERCENT = 30;

  /** A disk with 15,000 revolutions per minute needs 2 ms for half a revolution. */
  private static final long FASTEST_ROTATION_NS = 1_000_000;

  private SyncChecks() {}

  static Symptom plausible(ExaminedMachine s) {
    Optional<FlushTrial> trial = s.trials().flush();
    if (trial.isEmpty()) {
      return Symptom.unknown("sync latency");
    }
    long medianNs = trial.get().medianNs();
    String evidence = "fdatasync takes " + Quantities.time(medianNs);
    if (s.directory().isImplausiblyFast((double) medianNs)) {
      return Symptom.warning(
          "sync latency is too low for any real device",
          evidence,
          "check for a storage layer that acknowledges syncs without writing the data");
    }
    boolean rotates =
        s.disks().stream()
            .filter(d -> !d.needsNoFlush()) // as a controller with a protected cache
            .anyMatch(d -> Boolean.TRUE.equals(d.recorded().rotational()));
    return rotates && medianNs < FASTEST_ROTATION_NS
        ? Symptom.warning(
                "sync latency is too low for a spinning disk",
                evidence + ", yet " + s.diskNames() + " reports rotational=1",
                "check for a cache that acknowledges syncs early; in a virtual machine, the"
                    + " rotational flag is unreliable")
            .showing(Finding.Fact.DISK_CLAIMS_TO_ROTATE)
        : Symptom.fine("sync latency", evidence);
  }

  static Symptom quiet(ExaminedMachine s) {
    Optional<Double> busy = s.trials().watch().flatMap(IdleWatch::busyPercent);
    if (s.trials().watch().isEmpty()) {
      return Symptom.unknown("background disk activity");
    }
    if (busy.isEmpty()) {
      return Symptom.note(
          "background disk activity: unknown",
          s.disks().isEmpty() ? "the disk is hidden" : "no I/O statistics for " + s.diskNames(),
          s.disks().isEmpty()
              ? "make sure that nothing else uses it"
              : "write 1 to /sys/block/DEVICE/queue/iostats");
    }
    String evidence =
        String.format(
            Locale.ROOT,
            "%s %.0f %% busy, %d requests",
            s.diskNames(),
            busy.get(),
            s.trials().watch().get().requests());
    if (busy.get() <= IdleWatch.QUIET_PERCENT) {
      return Symptom.fine("no other process uses the disk", evidence);
    }
    String stop = "stop the processes that use the disk (see iotop, pidstat -d)";
    String fix = s.options().allowBusy() ? stop : stop + ", or add --allow-busy";
    return busy.get() > REFUSED_BUSY_PERCENT && !s.options().allowBusy()
        ? Symptom.refusal("the disk is busy", evidence, fix)
        : Symptom.warning("other processes use the disk", evidence, fix);
  }
}
