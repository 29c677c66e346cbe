package org.ackmark.bench.measure;

import java.io.IOException;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.ackmark.bench.machine.Usage;
import org.ackmark.bench.machine.UsageCounter;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.wal.Level;

/**
 * Measures the bytes written to the device and the CPU time while the writers of a benchmark
 * iteration are active. Afterwards it flushes the log's dirty pages and counts those bytes too, so
 * that unsynced writes are charged to this iteration and not to the next. Thread-safe.
 */
final class UsageMeter {
  private final Supplier<Usage> counter;
  private final Supplier<OptionalLong> deviceCounter;
  private final WriteBack writeBack; // null if only the bytes of working time count

  private Usage sum = Usage.ZERO; // guarded by this, like the other fields
  private Usage last = Usage.UNKNOWN; // the reading up to which the sum goes
  private boolean working;
  private OptionalLong finalCpuNs = OptionalLong.empty();

  /** Writes the log's dirty pages to the device. */
  interface WriteBack {
    void run() throws IOException;
  }

  UsageMeter(Supplier<Usage> counter, Supplier<OptionalLong> deviceCounter, WriteBack writeBack) {
    this.counter = counter;
    this.deviceCounter = deviceCounter;
    this.writeBack = writeBack;
  }

  /** Returns the meter for a log that is open, so that the processes of its replicas exist. */
  static UsageMeter of(Assignment assignment, UsageCounter own, boolean sharesDisk) {
    MeasuredLog log = assignment.log();
    Replication replication = log.replication();
    if (sharesDisk || (replication != null && replication.placement() == Placement.HOSTS)) {
      return new UsageMeter(() -> Usage.UNKNOWN, OptionalLong::empty, null);
    }
    UsageCounter all = own.withDescendants();
    UsageCounter counter = ownsDeviceBytes(assignment) ? all : all.withoutDevice();
    boolean writesBack = counter.deviceBytes().isPresent() && assignment.turns() == null;
    return new UsageMeter(
        counter::read,
        counter::deviceBytes,
        writesBack ? () -> DirectoryTrees.sync(log.folder(), false) : null);
  }

  /**
   * Returns whether the device's bytes can be charged to the log. In turns, what a log does not
   * sync at once reaches the device during the turn of another.
   */
  static boolean ownsDeviceBytes(Assignment assignment) {
    LogSpec log = assignment.log().spec();
    return log.hasFiles()
        && assignment.backgroundBytesPerSecond() == 0
        && (assignment.turns() == null || log.level() == Level.SYNCED);
  }

  synchronized void resume() {
    last = counter.get();
    working = true;
  }

  synchronized void pause() {
    if (working) {
      Usage now = counter.get();
      sum = sum.plus(now.since(last));
      last = now;
      working = false;
    }
  }

  /** Stops counting CPU time, because the writers idle for the rest of the iteration. */
  synchronized void stopCpu() {
    finalCpuNs = (working ? sum.plus(counter.get().since(last)) : sum).cpuNs();
  }

  /** Returns the device bytes of the iteration so far; 0 if they are not known. */
  synchronized long deviceBytes() {
    return (working ? sum.plus(deviceSinceLast()) : sum).deviceBytes().orElse(0);
  }

  /**
   * Ends the iteration, and returns its usage. The time of the write-back is not counted, because
   * the kernel's threads would otherwise spend it.
   */
  synchronized Usage finish() throws IOException {
    pause();
    OptionalLong cpuNs = finalCpuNs.isPresent() ? finalCpuNs : sum.cpuNs();
    Usage all = sum;
    if (writeBack != null) {
      writeBack.run();
      all = sum.plus(deviceSinceLast());
    }
    sum = Usage.ZERO;
    finalCpuNs = OptionalLong.empty();
    return new Usage(all.deviceBytes(), cpuNs);
  }

  private Usage deviceSinceLast() {
    return new Usage(deviceCounter.get(), last.cpuNs()).since(last);
  }
}
