package org.ackmark.bench.crash.killed;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.ackmark.bench.crash.lab.BenchmarkLoad;
import org.ackmark.bench.crash.lab.HangTimer;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.RunningProgram;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.process.Tasks.Task;
import org.ackmark.bench.trace.pause.CallGate;
import org.ackmark.results.model.ThreadKind;

/**
 * Starts child JVMs (victims) that write to a log while the caller injects a crash, such as a power
 * loss. Root privileges are needed to give the child JVMs the highest scheduling priority. Not
 * thread-safe.
 */
public final class VictimRunner implements AutoCloseable {

  private static final int POLL_INTERVAL_MS = 2;

  /**
   * The writes of one run.
   *
   * @param records number of records that each process acknowledges
   * @param incarnations number of successive processes; each recovers what the one before left
   * @param outstanding largest number of records that wait for their acknowledgement
   * @param snapshotEvery number of records between snapshots; 0 for none
   * @param paceNs shortest time between two writes
   * @param threads how the writers of a numbered script wait; null for all kinds at once
   * @param surplus they are still writing when they are crashed, but stop this many records later
   * @param reopens whether a bare log is closed and opened again before it is written
   */
  public record Load(
      long records,
      int incarnations,
      int outstanding,
      long snapshotEvery,
      long paceNs,
      ThreadKind threads,
      long surplus,
      boolean reopens) {

    public Load(long records, int incarnations, int outstanding, long snapshotEvery, long paceNs) {
      this(
          records,
          incarnations,
          outstanding,
          snapshotEvery,
          paceNs,
          null,
          Integer.MAX_VALUE,
          false);
    }
  }

  /**
   * What the caller adds to a run.
   *
   * @param gate sees the calls of each process
   * @param mayFail whether an error of the log only ends the run, as on a nearly full disk
   * @param enough ends a process before it has written its load
   */
  public record Supervision(CallGate gate, boolean mayFail, BooleanSupplier enough) {
    public static final Supervision NONE = new Supervision(CallGate.OPEN, false, () -> false);

    /** Returns a copy whose processes start within the run, so that a tracer sees them. */
    public Supervision behind(CallGate tracer) {
      return new Supervision(tracer.and(gate), mayFail, enough);
    }
  }

  /**
   * Thrown if a log fails, or can't be opened, on a working device. This is a finding, unless it is
   * a {@link SmallDiskException}.
   */
  public static class LogFailedException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String label;
    private final String error; // in the log's own words
    private final boolean atStart;

    LogFailedException(String label, String why, String error, boolean atStart) {
      super(why);
      this.label = label;
      this.error = error;
      this.atStart = atStart;
    }

    /** Returns this failure, or one that blames the test disk, which must still be mounted. */
    public LogFailedException on(Path volume, long diskBytes) {
      return atStart || SmallDiskException.explains(error, volume)
          ? new SmallDiskException(label, error, atStart, diskBytes)
          : this;
    }

    public String label() {
      return label;
    }

    /** Returns the failure as the finding of a log that refused to open. */
    public RecoveryFinding found() {
      return RecoveryFinding.refused(getMessage(), 0).withError(error);
    }
  }

  private final Path folder;
  private int started;
  private VictimProcess next; // starts while the states of the last run are examined

  /** Starts the first victim. The error output of all victims goes to files in {@code folder}. */
  public VictimRunner(Path folder) throws IOException {
    this.folder = folder;
    this.next = start(CallGate.OPEN);
  }

  private VictimProcess start(CallGate gate) throws IOException {
    return VictimProcess.startPreferred(folder.resolve("victim-" + ++started + ".txt"), gate);
  }

  /** A gate or a tracer knows only the processes that start after it. */
  private VictimProcess take(CallGate gate) throws IOException {
    if (!gate.equals(CallGate.OPEN)) {
      return start(gate);
    }
    VictimProcess ready = next;
    next = start(gate);
    return ready;
  }

  /**
   * Writes the load, and causes the crash while the last process is still writing. Blocks until all
   * processes are killed.
   *
   * @param acks provides the script, and receives the acknowledgements
   * @return the {@link System#nanoTime} just before the crash
   * @throws LogFailedException if the log failed unexpectedly, or hung
   */
  public long run(
      TestedLog log,
      Path directory,
      AcknowledgementTimes acks,
      Load load,
      Supervision supervision,
      Task crash)
      throws IOException, InterruptedException {
    long crashNs = 0;
    List<VictimProcess> victims = new ArrayList<>();
    try {
      while (victims.size() < load.incarnations()) { // a slow restart would lengthen a loss
        victims.add(take(supervision.gate));
      }
      for (int incarnation = 1; incarnation <= load.incarnations(); incarnation++) {
        VictimProcess victim = victims.get(incarnation - 1);
        victim.serve(task(log, directory, acks, load, load.records() + load.surplus()), acks);
        if (!awaitRecords(victim, acks, incarnation, load.records(), supervision.enough)
            && !(supervision.mayFail && acks.failure().isPresent())) {
          String error =
              acks.failure()
                  .orElse(
                      "the log made no progress for %s after %s records"
                          .formatted(Quantity.ofNs(HangTimer.LIMIT_NS), acks.acknowledgedInLast()));
          String why =
              acks.failure()
                  .map("the log failed although no disk fault was injected: "::concat)
                  .orElse(error);
          throw new LogFailedException(log.label(), why, error, acks.neverStarted());
        }
        if (incarnation == load.incarnations()) {
          crashNs = System.nanoTime();
          crash.run();
        }
        victim.kill();
      }
    } finally {
      victims.forEach(VictimProcess::close);
    }
    return crashNs;
  }

  /** Starts one process that writes the load on a disk that may fail. Returns at once. */
  public RunningLog begin(
      TestedLog log, Path directory, AcknowledgementTimes acks, Load load, CallGate gate)
      throws IOException {
    VictimProcess victim = start(gate);
    try {
      victim.serve(task(log, directory, acks, load, Long.MAX_VALUE), acks);
    } catch (IOException e) {
      victim.close();
      throw e;
    }
    return new RunningLog(victim, acks, load.records());
  }

  /** A log in a victim, which may fail or end by itself. Not thread-safe. */
  public static final class RunningLog implements RunningProgram, AutoCloseable {
    private final VictimProcess victim;
    private final AcknowledgementTimes acks;
    private final long records;
    private final HangTimer timer;
    private boolean killed;

    private RunningLog(VictimProcess victim, AcknowledgementTimes acks, long records) {
      this.victim = victim;
      this.acks = acks;
      this.records = records;
      this.timer = victim.hangTimer();
    }

    @Override
    public long acknowledged() {
      return acks.acknowledgedInLast();
    }

    @Override
    public long failed() {
      return acks.failure().isPresent() || !killed && !victim.isAlive() ? 1 : 0;
    }

    @Override
    public boolean works() {
      return victim.isAlive() && acks.failure().isEmpty();
    }

    @Override
    public boolean hasWorkedEnough() {
      return acknowledged() >= records || timer.isOver(_ -> acknowledged());
    }

    @Override
    public Optional<String> lastWords() {
      return acks.failure();
    }

    /** Kills the victim, and blocks until all its reports were received. */
    @Override
    public void close() {
      killed |= victim.isAlive();
      victim.close();
    }
  }

  private static VictimTask task(
      TestedLog log, Path directory, AcknowledgementTimes acks, Load load, long maxRecords) {
    return new VictimTask(
        directory.toString(),
        log,
        acks.script(),
        new BenchmarkLoad.Writers(load.threads(), load.outstanding(), load.paceNs(), maxRecords),
        load.snapshotEvery(),
        null,
        false,
        load.reopens());
  }

  /**
   * Blocks until an incarnation has acknowledged the records. Returns false if it fails or hangs.
   */
  private static boolean awaitRecords(
      VictimProcess victim,
      AcknowledgementTimes acks,
      int incarnation,
      long records,
      BooleanSupplier enough)
      throws InterruptedException {
    HangTimer timer = victim.hangTimer();
    while (acks.count() < incarnation
        || (acks.acknowledgedInLast() < records && !enough.getAsBoolean())) {
      if (acks.failure().isPresent() || timer.isOver(_ -> acks.acknowledgedInLast())) {
        return false;
      }
      Thread.sleep(POLL_INTERVAL_MS);
    }
    return true;
  }

  @Override
  public void close() {
    next.close();
  }
}
