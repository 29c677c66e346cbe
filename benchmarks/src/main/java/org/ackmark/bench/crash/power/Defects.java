package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.ackmark.bench.crash.killed.KillLab;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.power.Recording.Defect;

/**
 * Tests logs on devices that fail while the log writes. The log must fail for good, and keep all
 * acknowledged records. A repeated sync would succeed, but prove nothing. For one thread.
 */
record Defects(PowerRig rig, SmallestFailures culprits, SplittableRandom random) {
  private static final int STATES = 30;
  private static final long FREE_BYTES = 400 << 10; // some ten segments
  private static final int VALUE_BYTES = 200;

  /** Tests each fault with one of the logs in turn. */
  void run(List<TestedLog> subjects, CrashNotes notebook) throws IOException, InterruptedException {
    Iterator<TestedLog> turns = Stream.generate(() -> subjects).flatMap(List::stream).iterator();
    for (Defect defect : Defect.values()) {
      TestedLog subject = turns.next();
      notebook.progress(
          "%s on %s: %s".formatted(subject.label(), rig.ground().type().text(), defect.text()));
      broken(subject, defect);
    }
    culprits.kept().forEach(notebook::add);
  }

  /** Returns in how many of the last states a log broke its guarantee. */
  int broken(TestedLog subject, Defect defect) throws IOException, InterruptedException {
    boolean full = defect == Defect.DISK_FULL;
    TestedFileSystem ground = rig.ground();
    TestedFileSystem on =
        full ? ground.nearlyFull(FREE_BYTES, rig.folder().resolve("full")) : ground;
    Recorder.Drive drive = new Recorder.Drive(200, 1, 8, full ? 0 : 150, 100_000, defect);
    RecordScript script = new RecordScript(random.nextLong(), VALUE_BYTES);
    RecordedRun run = rig.recorder().record(KillLab.small(subject), on, script, 0, drive);
    List<StateSelection.Chosen> all = StateSelection.of(run.tape(), 10 * STATES, random.nextLong());
    AtomicInteger broken = new AtomicInteger();
    rig.lanes()
        .judge(
            run,
            all.subList(Math.max(0, all.size() - STATES), all.size()),
            () -> false,
            (chosen, verdict, lane) -> {
              if (verdict.breaks(run.log())) {
                broken.incrementAndGet();
                culprits.add(run, chosen.state(), verdict, lane);
              }
            });
    return broken.get();
  }
}
