package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import org.ackmark.bench.crash.killed.AcknowledgementTimes;
import org.ackmark.bench.crash.killed.VictimRunner.Supervision;
import org.ackmark.bench.crash.step.Step;
import org.ackmark.bench.crash.step.StepSample;
import org.ackmark.bench.crash.step.Stepper;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.trace.pause.CallGate;

/**
 * Pauses a log between some of its calls, and syncs the file system as another program might. A
 * crash then leaves a new segment without its header, or half a record. The run ends early if the
 * recording grows too large. Single use.
 */
final class SyncsBetweenCalls implements Surroundings {
  private static final int MAX_SYNCS = 12;
  private static final long MAX_NS = 60_000_000_000L;

  /** Recoveries need room beside a recording, on the test disk and in the heap. */
  private static final int COPIES = 5;

  private final FileSystemType type;
  private final boolean mayFail;
  private final LongPredicate syncing;
  private final StepSample sample = new StepSample(2);
  private final List<Long> syncedNs = new CopyOnWriteArrayList<>();
  private int writeBacksLeft = 3; // only the stepper's action uses it

  /**
   * Syncs only while the number of acknowledged records passes a test, since syncs also hide bugs.
   */
  SyncsBetweenCalls(FileSystemType type, boolean mayFail, LongPredicate syncing) {
    this.mayFail = mayFail;
    this.type = type;
    this.syncing = syncing;
  }

  @Override
  public void surround(Path directory, Recording device, AcknowledgementTimes acks, Writing writing)
      throws IOException, InterruptedException {
    long maxBytes = Math.min(Runtime.getRuntime().maxMemory(), 2 * device.sizeBytes()) / COPIES;
    long startNs = System.nanoTime();
    BooleanSupplier enough =
        () ->
            acks.isLively()
                && (device.heldBytes() > maxBytes || System.nanoTime() - startNs > MAX_NS);
    try (SyncProcess syncs = new SyncProcess(directory, type);
        Stepper stepper =
            new Stepper(
                directory,
                (previous, next) -> {
                  if (previous != null
                      && previous.inside()
                      && syncedNs.size() < MAX_SYNCS
                      && syncing.test(acks.acknowledgedInLast())) {
                    between(previous, next, syncs);
                  }
                  return true;
                })) {
      CallGate gate =
          CallGate.obstacle().isEmpty() ? stepper.addTo(CallGate.OPEN, true) : CallGate.OPEN;
      writing.run(new Supervision(gate, mayFail, enough), stepper::release);
    }
  }

  private void between(Step previous, Step next, SyncProcess syncs) throws IOException {
    if (previous.effect() == Step.Effect.METADATA && sample.takes(previous, next)) {
      syncs.commitJournal();
      syncedNs.add(System.nanoTime());
    } else if (next.continues(previous)
        && previous.lengthBytes() != next.lengthBytes()
        && writeBacksLeft-- > 0) {
      syncs.writeBackAll();
      syncedNs.add(System.nanoTime());
    }
  }

  @Override
  public List<Long> momentsNs() {
    return List.copyOf(syncedNs);
  }
}
