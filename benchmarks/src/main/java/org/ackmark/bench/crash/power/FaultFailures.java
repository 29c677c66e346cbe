package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.Diagnosis;
import org.ackmark.results.judge.crash.FailingStateBuilder;

/**
 * Saves the disk state when a log or program violates its guarantee after an injected disk fault.
 * Only the first state of each kind of failure is saved. Not thread-safe.
 */
final class FaultFailures implements DiskFaultTrial.Listener {
  private final Path folder;
  private final CrashClass fault;
  private final CrashNotes notes;
  private final Set<ContentFault> seen = EnumSet.noneOf(ContentFault.class);

  /** Stores states in {@code folder}, which need not exist, and adds them to the notes. */
  FaultFailures(Path folder, CrashClass fault, CrashNotes notes) {
    this.folder = folder;
    this.fault = fault;
    this.notes = notes;
  }

  @Override
  public void broken(DiskFaultTrial.Judged judged, RecoveryLane lane) throws IOException {
    StateVerdict verdict = judged.verdict();
    RecoveryFinding found = verdict.found();
    if (!seen.add(found.fault())) {
      return;
    }
    CrashableRun run = judged.run();
    String name = SmallestFailures.name(fault, run, seen.size()) + ".gz";
    boolean reset = judged.state().cut() < run.trace().events().size() - 1;
    String when = reset ? "after a machine reset at the end of the stall" : "after remounting";
    String sentence = "%s; %s: %s".formatted(judged.story(), when, verdict.text());
    StateVerdict told =
        new StateVerdict(found.withDetail(sentence), verdict.ackedLsn(), verdict.loss());
    Diagnosis why = run.diagnoseOrSayWhyNot(judged.state(), verdict, lane);
    // The command for a run that is too large to keep names the class of its state.
    String replay =
        run.keep(judged.state(), told, why, Files.createDirectories(folder).resolve(name))
            .replaceFirst("^ackmark crash --class \\w+", "ackmark crash --class " + fault.label());
    notes.add(
        FailingStateBuilder.builder()
            .variant(run.log().variant())
            .crashClass(fault)
            .fileSystem(run.testedFs().type().text())
            .found(sentence)
            .lsn(found.valid() ? found.lsn() + 1 : null)
            .position(when)
            .replay(replay)
            .diagnosis(why)
            .build());
  }
}
