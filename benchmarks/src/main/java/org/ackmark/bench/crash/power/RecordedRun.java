package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.results.crash.CrashedLog;
import org.ackmark.wal.Guarantee;

/**
 * The work of a log on a file system, and all events of its device.
 *
 * @param ground the file system before the run
 */
record RecordedRun(
    TestedLog subject, TestedFileSystem ground, AcknowledgementTimes lives, DeviceTape tape)
    implements CrashableRun {
  @Override
  public CrashedLog log() {
    return subject.log();
  }

  @Override
  public StateVerdict judge(CrashState state, Path directory) {
    return StateVerdict.of(this, state, RecoveryLane.recover(directory, subject, lives.script()));
  }

  @Override
  public StateVerdict refused(CrashState state, RecoveryFinding why) {
    return StateVerdict.of(this, state, why);
  }

  @Override
  public List<CrashState> suspicious() {
    List<CrashState> early =
        subject.guarantee() == Guarantee.POWER_LOSS ? EarlyAcknowledgement.states(this) : List.of();
    if (subject.isOurs()) {
      return early;
    }
    // In an unknown format the records may not be recognized, and then all seem to be early.
    return Stream.concat(
            early.stream().limit(2),
            StateSelection.afterAcknowledgements(tape, lives::ackedLsn).stream())
        .distinct()
        .sorted(Comparator.comparingInt(CrashState::cut))
        .toList();
  }

  @Override
  public String keep(CrashState state, StateVerdict verdict, Path file) throws IOException {
    Reproducer.of(this, state, verdict).save(file);
    return "ackmark crash --replay " + file;
  }
}
