package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ackmark.bench.crash.killed.VictimRunner.Supervision;
import org.ackmark.bench.crash.lab.Delays;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.step.StepSample;
import org.ackmark.bench.trace.pause.CallGate;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.judge.verdict.Gap;

/** The short runs of a log: one thread commits one record after another. */
record LoneWriterRuns(LogStart start, int operations) implements ShortRuns {
  // These make a few rolls, and let the log remove some records.
  private static final int RECORDS = 130;
  private static final int RECORD_BYTES = 8_000;

  private static final int SMALL_BYTES = 1_000; // every fourth crosses the end of a block

  static LoneWriterRuns of(TestedLog subject, PowerHarness harness, long seed) {
    RecordScript script = RecordScript.ofNumbered(seed, RECORD_BYTES, RECORD_BYTES);
    boolean removes = RunKind.REMOVING.appliesTo(subject);
    return new LoneWriterRuns(
        LogStart.of(subject, harness, removes ? script.removing() : script), RECORDS);
  }

  @Override
  public PowerHarness harness() {
    return start.harness();
  }

  @Override
  public ShortRuns withOperations(int count) {
    RecordScript small = RecordScript.ofNumbered(start.script().seed(), SMALL_BYTES, SMALL_BYTES);
    return new LoneWriterRuns(LogStart.of(start.subject(), harness(), small), count);
  }

  @Override
  public RecordedRun alone() throws IOException, InterruptedException {
    return record(Surroundings.QUIET);
  }

  private RecordedRun record(Surroundings surroundings) throws IOException, InterruptedException {
    LossBound allowed = start.subject().spec().mayLose(CrashClass.POWER);
    return start
        .record(RunKind.LONE_WRITER.load(allowed, operations), surroundings)
        .examined(List.of(), harness().lanes().first());
  }

  @Override
  public SteppedRun stepped(Writeback writeback) throws IOException, InterruptedException {
    List<Long> syncedNs = new CopyOnWriteArrayList<>();
    long startNs = System.nanoTime();
    RecordedRun run =
        record((directory, _, acks, writing) -> {
          try (SyncsAtSteps syncs =
              new SyncsAtSteps(directory, start.disk().type(), writeback, syncedNs)) {
            CallGate gate = syncs.stepper.addTo(CallGate.OPEN, /* allowsRing= */ true);
            writing.run(
                new Supervision(gate, /* mayFail= */ true, Surroundings.tooLong(acks)),
                syncs.stepper::release);
          }
        });
    // The pauses may have lengthened any loss, so the other runs judge a limit in time.
    run.acks().setDelays(new Delays(List.of(), System.nanoTime() - startNs));
    return SteppedRun.of(
        run,
        syncedNs,
        run.acks()
            .failure()
            .map(why ->
                new Gap(
                    "when paused between its system calls, the log reported: " + why,
                    "raise its timeouts")));
  }

  @Override
  public Optional<ShortRuns> after(CrashableRun run, CrashState state) throws IOException {
    return start.after((RecordedRun) run, state).map(left -> new LoneWriterRuns(left, operations));
  }

  @Override
  public StepSample sample() {
    return new StepSample(2);
  }
}
