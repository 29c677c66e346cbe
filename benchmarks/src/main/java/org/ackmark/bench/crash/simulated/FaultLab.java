package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.SmallLog;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashControl;
import org.ackmark.results.judge.crash.FailingState;
import org.ackmark.results.judge.crash.FailingStateBuilder;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.TableStyle;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.sim.Faults;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;

/**
 * Injects each kind of disk fault into each log variant on a simulated disk, and reports the
 * variants that react incorrectly. The disk loses unsynced data in a crash.
 *
 * @param seed determines when each fault begins
 */
record FaultLab(long seed) implements Lab<TestedLog> {
  @Override
  public void run(List<TestedLog> subjects, CrashNotes notes)
      throws IOException, InterruptedException {
    List<TestedLog> small = subjects.stream().filter(TestedLog::isOurs).map(SmallLog::of).toList();
    List<FaultTrial.Result> results = results(small);
    text(results).forEach(notes::begin);
    results.stream()
        .filter(result -> result.fault() != FaultScenario.SYNCS_LIE && !result.asIntended())
        .map(this::failure)
        .forEach(notes::add);
    List<FaultTrial.Result> lied = of(FaultScenario.SYNCS_LIE, results);
    if (!lied.isEmpty()) {
      long lost = lied.stream().filter(FaultTrial.Result::asIntended).count();
      notes.add(
          new CrashControl(
              "syncs that lie",
              CrashClass.SIMULATED,
              SimulatedLab.FILE_SYSTEM,
              "every log that syncs loses records",
              "%s of %s logs lost records".formatted(lost, lied.size()),
              lost == lied.size()));
    }
  }

  /** Tests logs with small files, so that the trials fill them. */
  List<FaultTrial.Result> results(List<TestedLog> small) throws IOException, InterruptedException {
    SplittableRandom random = new SplittableRandom(seed);
    List<FaultTrial.Result> results = new ArrayList<>();
    for (TestedLog subject : small) {
      for (FaultScenario fault : FaultScenario.values()) {
        // a log that does not guarantee to survive a power loss can't show whether syncs work
        if (fault != FaultScenario.SYNCS_LIE || subject.guarantee() == Guarantee.POWER_LOSS) {
          FailingSimDisk disk = new FailingSimDisk(subject.guarantee(), random.nextLong());
          results.add(new FaultTrial(subject, fault, disk, random.nextLong()).run());
        }
      }
    }
    return results;
  }

  private FailingState failure(FaultTrial.Result result) {
    return FailingStateBuilder.builder()
        .variant(result.log())
        .crashClass(CrashClass.SIMULATED)
        .fileSystem(SimulatedLab.FILE_SYSTEM)
        .found(result.seen())
        .lsn(result.verdict().found().lsn() + 1)
        .position(result.fault().label())
        .replay("ackmark crash --class simulated --variant " + result.log() + " --seed " + seed)
        .build();
  }

  private static List<FaultTrial.Result> of(FaultScenario fault, List<FaultTrial.Result> results) {
    return results.stream().filter(result -> result.fault() == fault).toList();
  }

  /** Returns a line for each fault, and then one for each log that reacted incorrectly. */
  private static List<String> text(List<FaultTrial.Result> results) {
    List<FaultScenario> tried =
        results.stream().map(FaultTrial.Result::fault).distinct().sorted().toList();
    List<String> lines =
        Columns.of(tried)
            .marked(_ -> "")
            .text("fault", FaultScenario::label)
            .text("what the log must do", FaultScenario::intended)
            .number("logs that do", fault -> asIntended(of(fault, results)))
            .lines(TableStyle.plain());
    results.stream()
        .filter(result -> !result.asIntended())
        .map(
            result -> "  %s, %s: %s".formatted(result.fault().label(), result.log(), result.seen()))
        .forEach(lines::add);
    return lines;
  }

  private static String asIntended(List<FaultTrial.Result> own) {
    return own.stream().filter(FaultTrial.Result::asIntended).count() + " of " + own.size();
  }

  /** A simulated disk, and the worst crash that its log guarantees to survive. */
  record FailingSimDisk(SimDisk disk, org.ackmark.wal.sim.CrashClass crashClass)
      implements FaultTrial.FailingDisk {
    FailingSimDisk(Guarantee guarantee, long seed) {
      this(
          new SimDisk("seed=" + seed),
          guarantee == Guarantee.POWER_LOSS
              ? org.ackmark.wal.sim.CrashClass.POWER
              : org.ackmark.wal.sim.CrashClass.PROCESS);
    }

    @Override
    public void begin(FaultScenario fault, int nth) {
      Faults faults = disk.faults();
      switch (fault) {
        case WRITE_FAILS_ONCE -> faults.fail(Operation.Kind.WRITE, nth);
        case WRITES_FAIL -> faults.failFrom(Operation.Kind.WRITE, nth);
        case WRITE_ENDS_EARLY -> faults.shortWrite(nth, SimDisk.SECTOR_BYTES / 2);
        case SYNC_FAILS_ONCE -> faults.fail(Operation.Kind.SYNC, nth);
        case SYNCS_FAIL -> faults.failFrom(Operation.Kind.SYNC, nth);
        case DISK_IS_FULL -> faults.capacity(0);
        case SYNCS_LIE -> faults.syncsLie(true);
        case CALLER_IS_INTERRUPTED -> {}
      }
    }

    @Override
    public Disk crash() {
      SimDisk found = disk.crashLosingAll(crashClass);
      found.faults().capacity(Long.MAX_VALUE).syncsLie(false);
      return found;
    }
  }
}
