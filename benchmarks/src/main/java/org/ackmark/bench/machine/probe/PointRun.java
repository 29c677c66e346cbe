package org.ackmark.bench.machine.probe;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.probe.ProbeMethod.Layout;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.wal.io.InvalidArgumentException;
import org.ackmark.wal.io.LogFile;

/**
 * Measures one disk probe configuration (I/O method, write size and queue depth). The configuration
 * is measured in several short periods, whose results are combined. Not thread-safe.
 */
final class PointRun {
  private final Setting setting;
  private final MeasuredDirectory directory;
  private final LatencyHistogram latencies = new LatencyHistogram();
  private final List<Slice> slices = new ArrayList<>();
  private long flushes;
  private boolean flushesKnown = true;
  private String skipped; // null unless the method is not possible here

  PointRun(Setting setting, MeasuredDirectory directory) {
    this.setting = setting;
    this.directory = directory;
  }

  Setting setting() {
    return setting;
  }

  LatencyHistogram latencies() {
    return latencies;
  }

  List<Slice> slices() {
    return List.copyOf(slices);
  }

  /**
   * Measures another slice, unless the method is not possible here. The written bytes are on the
   * device when this returns.
   *
   * @throws IOException if a write or a sync failed
   */
  void slice(ProbeFiles files, long sliceNs, long sliceBytes) throws IOException {
    if (Thread.interrupted()) {
      throw new InterruptedIOException("the probe was interrupted");
    }
    boolean direct = setting.method().fileMethod().direct();
    if (direct && setting.sizeBytes() % files.blockBytes() != 0) {
      skipped = "O_DIRECT write sizes must be multiples of " + files.blockBytes() + " B";
    }
    if (skipped != null) {
      return;
    }
    try (LogFile file = files.open(setting.method().fileMethod(), setting.method().layout())) {
      measure(file, files.limitBytes(setting.method()), sliceNs, sliceBytes);
      file.sync();
    } catch (UnavailableException e) {
      skipped = e.getMessage();
    } catch (InvalidArgumentException e) {
      if (!direct) {
        throw e;
      }
      skipped = "O_DIRECT refused by the file system: " + e.getMessage();
    }
  }

  private void measure(LogFile file, long fileBytes, long sliceNs, long sliceBytes)
      throws IOException {
    long maxOperations = Math.max(1, sliceBytes / setting.sizeBytes());
    OptionalLong before = directory.flushes();
    ProbeMethod method = setting.method();
    boolean circular = method.layout() == Layout.ZEROED;
    WriteLoop loop =
        new WriteLoop(file, setting.sizeBytes(), fileBytes, method.callsSync(), circular);
    slices.add(
        setting.queueDepth() == 1
            ? loop.run(sliceNs, maxOperations, latencies)
            : loop.run(setting.queueDepth(), sliceNs, maxOperations, latencies));
    OptionalLong after = directory.flushes();
    flushesKnown &= before.isPresent() && after.isPresent();
    flushes += after.orElse(0) - before.orElse(0);
  }

  ProbePoint point() {
    String label = setting.method().label();
    if (skipped != null) {
      return ProbePoint.skipped(label, setting.sizeBytes(), setting.queueDepth(), skipped);
    }
    Slice all = slices.stream().reduce(new Slice(0, 0), Slice::plus);
    boolean counted = flushesKnown && setting.method().durable();
    return ProbePoint.measured(
        label,
        setting.sizeBytes(),
        setting.queueDepth(),
        all.opsPerSecond(),
        latencies.latency(),
        counted ? (double) flushes / all.operations() : null);
  }
}
