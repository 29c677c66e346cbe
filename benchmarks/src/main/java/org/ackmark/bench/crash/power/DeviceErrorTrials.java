package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.ackmark.bench.crash.killed.SmallDiskException;
import org.ackmark.bench.crash.killed.VictimRunner.Load;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.FailureGroups;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.SmallLog;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.power.Recording.Defect;

/**
 * Injects device errors while a log is writing. After an error, the log must retain all
 * acknowledged records and reject all further writes. The log must not retry, because a retried
 * sync can succeed even though data was lost. Not thread-safe.
 */
record DeviceErrorTrials(
    PowerHarness harness,
    SmallestFailures failures,
    SplittableRandom random,
    FailureGroups groups) {
  private static final int STATES = 30;
  private static final long FREE_BYTES = 400 << 10; // about ten segments
  private static final int VALUE_BYTES = 200;

  /** Tests each fault with one of the logs in turn. */
  void run(List<TestedLog> subjects, CrashNotes notes) throws IOException, InterruptedException {
    Iterator<TestedLog> cycle = Stream.generate(() -> subjects).flatMap(List::stream).iterator();
    for (Defect defect : Defect.values()) {
      TestedLog subject = cycle.next();
      notes.progress(
          "%s on %s: %s"
              .formatted(subject.label(), harness.testedFs().type().text(), defect.text()));
      try {
        broken(subject, defect);
      } catch (SmallDiskException e) {
        notes.warn(subject.label() + " was not tested on a failing device: " + e.gap().text());
      }
    }
    failures.kept().forEach(notes::add);
  }

  /** Returns the number of the last states in which a log violated its guarantee. */
  int broken(TestedLog subject, Defect defect) throws IOException, InterruptedException {
    boolean full = defect == Defect.DISK_FULL;
    TestedFileSystem testedFs = harness.testedFs();
    TestedFileSystem on =
        full ? testedFs.nearlyFull(FREE_BYTES, harness.folder().resolve("full")) : testedFs;
    Load load = new Load(200, 1, 8, full ? 0 : 150, 100_000);
    RecordScript script =
        subject.isOurs()
            ? new RecordScript(random.nextLong(), VALUE_BYTES)
            : RecordScript.ofNumbered(random.nextLong(), VALUE_BYTES, VALUE_BYTES);
    Surroundings failing = new Surroundings.Failing(defect);
    RecordedRun run =
        harness.recorder().record(SmallLog.of(subject), on, script, 0, load, failing, null);
    List<StateSelection.Chosen> all =
        StateSelection.of(run.trace(), 10 * STATES, random.nextLong());
    AtomicInteger broken = new AtomicInteger();
    harness
        .lanes()
        .judge(
            run,
            all.subList(Math.max(0, all.size() - STATES), all.size()),
            () -> false,
            (chosen, verdict, lane) -> {
              if (verdict.breaks(run.log(), chosen.state().crashClass())) {
                broken.incrementAndGet();
                Optional<FailureGroups.Group> group =
                    run.symptom(chosen.state(), verdict)
                        .map(it -> groups.add(subject.label(), testedFs.type().text(), it));
                failures.add(run, chosen.state(), verdict, lane, group.orElse(null));
              }
            });
    return broken.get();
  }
}
