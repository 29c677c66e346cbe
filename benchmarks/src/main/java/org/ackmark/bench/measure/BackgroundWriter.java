package org.ackmark.bench.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.ackmark.bench.machine.DiskIdentity;
import org.ackmark.bench.process.HelperThread;
import org.ackmark.bench.scenario.BackgroundIo;
import org.ackmark.results.model.BackgroundUse;
import org.ackmark.results.model.Latency;

/**
 * Makes {@link BackgroundIo} on a thread of its own: bursts for the length of a window, or steady
 * writes. Not thread-safe.
 */
public final class BackgroundWriter implements AutoCloseable {
  private static final long SECOND_NS = 1_000_000_000;
  private static final long STEADY_WRITE_BYTES = 64 << 10;
  private static final long STEADY_FILE_BYTES = 256L << 20;
  private static final long POLL_INTERVAL_NS = 2_000_000;
  private static final int MAX_LISTED_BURSTS = 200;

  /** A window shows the log before the first burst and after the last for at most this long. */
  private static final long MAX_MARGIN_NS = 200_000_000;

  private final BackgroundIo io;
  private final Path folder;
  private final BackgroundFile file;
  private final BackgroundUse.Disks disks;
  private final BooleanSupplier busy; // null for bursts, which never wait for the log
  private HelperThread thread; // null while it rests
  private long startNs;
  private BurstClock clock;

  // written by the thread
  private final List<BackgroundUse.Burst> bursts = new ArrayList<>();
  private long writtenBytes;
  private long readBytes;
  private long pausedNs;
  private volatile boolean whole;
  private volatile IOException failure;

  private BackgroundWriter(
      BackgroundIo io, Path folder, long fileBytes, Path log, BooleanSupplier busy)
      throws IOException {
    this.io = io;
    this.folder = folder;
    this.file = new BackgroundFile(io, folder, fileBytes);
    this.disks = DiskIdentity.relation(log, folder);
    this.busy = busy;
  }

  /**
   * Prepares bursts in a directory that holds nothing else. Blocks while it writes their file.
   *
   * @param log a directory on the log's disk
   */
  public static BackgroundWriter ofBursts(BackgroundIo io, Path folder, Path log)
      throws IOException {
    BackgroundRehearsal.once(io);
    return prepared(io, folder, log);
  }

  static BackgroundWriter prepared(BackgroundIo io, Path folder, Path log) throws IOException {
    BackgroundWriter writer = new BackgroundWriter(io, folder, io.bytes(), log, null);
    try {
      writer.file.prepare();
    } catch (IOException e) {
      throw writer.named(e);
    }
    return writer;
  }

  /**
   * Prepares steady writes with a sync in each second. They pause while the log is not {@code
   * busy}.
   */
  static BackgroundWriter steady(long bytesPerSecond, Path log, BooleanSupplier busy)
      throws IOException {
    BackgroundIo io =
        new BackgroundIo(
            bytesPerSecond,
            SECOND_NS,
            SECOND_NS,
            Math.min(STEADY_WRITE_BYTES, bytesPerSecond),
            0,
            0,
            false,
            false);
    Path folder = Files.createDirectories(log.resolve("background"));
    return new BackgroundWriter(io, folder, STEADY_FILE_BYTES, log, busy);
  }

  private IOException named(IOException cause) {
    return new IOException(
        "the background I/O in " + folder + " failed: " + cause.getMessage(), cause);
  }

  boolean isSteady() {
    return busy != null;
  }

  /**
   * Starts a burst in each period of a window, or steady writes until {@link #finish}. Returns at
   * once.
   *
   * @param failed is told at once if a read, write or sync fails
   */
  public void start(long windowNs, BurstClock shown, Consumer<IOException> failed) {
    bursts.clear();
    writtenBytes = 0;
    readBytes = 0;
    pausedNs = 0;
    whole = false;
    startNs = System.nanoTime();
    clock = shown;
    clock.windowEndsAt(isSteady() ? startNs : startNs + windowNs + Trial.MAX_EXTENSION_NS);
    thread = new HelperThread("ackmark-background", self -> work(self, windowNs, failed)).start();
  }

  private void work(HelperThread self, long windowNs, Consumer<IOException> failed) {
    long marginNs = Math.min(MAX_MARGIN_NS, (io.periodNs() - io.withinNs()) / 10);
    try {
      boolean complete = true;
      for (long atNs = 0;
          complete && (isSteady() || atNs == 0 || Math.max(atNs, elapsedNs()) < windowNs);
          atNs += io.periodNs()) {
        complete = burst(self, atNs + marginNs);
      }
      whole = complete;
    } catch (IOException | RuntimeException e) {
      failure = named(e instanceof IOException known ? known : new IOException(e.toString(), e));
      failed.accept(failure);
    } finally {
      clock.burstEnded();
      clock.windowEndsAt(Math.min(clock.windowEndNs(), System.nanoTime() + marginNs));
    }
  }

  /** Returns false if it was stopped. */
  private boolean burst(HelperThread self, long dueNs) throws IOException {
    if (!await(self, dueNs)) {
      return false;
    }
    long beganNs = elapsedNs();
    if (!isSteady()) {
      file.rewind();
      clock.burstBegan();
    }
    long done = 0;
    // Steady writes that fall behind are still synced each second.
    while (done < io.bytes()
        && await(self, dueNs + (long) ((double) io.withinNs() * done / io.bytes()))
        && !(isSteady() && elapsedNs() > beganNs + io.periodNs())) {
      long bytes = Math.min(io.writeBytes(), io.bytes() - done);
      readBytes += file.step(bytes);
      writtenBytes += bytes;
      done += bytes;
    }
    file.endBurst(!isSteady());
    if (!isSteady()) {
      clock.burstEnded();
      if (bursts.size() < MAX_LISTED_BURSTS) {
        bursts.add(new BackgroundUse.Burst(beganNs, elapsedNs()));
      }
    }
    return isSteady() ? !self.stopped() : done == io.bytes();
  }

  /** Returns false if it was stopped. */
  private boolean await(HelperThread self, long dueNs) {
    while (!self.stopped()) {
      if (isSteady() && !busy.getAsBoolean()) {
        long sinceNs = System.nanoTime();
        LockSupport.parkNanos(POLL_INTERVAL_NS);
        pausedNs += System.nanoTime() - sinceNs;
      } else if (elapsedNs() < dueNs) {
        LockSupport.parkNanos(dueNs - elapsedNs());
      } else {
        return true;
      }
    }
    return false;
  }

  private long elapsedNs() {
    return System.nanoTime() - startNs - pausedNs;
  }

  /**
   * Stops, and blocks until what it wrote is durable.
   *
   * @param duringBursts the times of the commits that overlapped a burst
   * @throws IOException if a read, write or sync has failed
   */
  public BackgroundUse finish(Latency duringBursts) throws IOException {
    boolean ended = whole || isSteady();
    long sinceStartNs = System.nanoTime() - startNs;
    stop();
    if (failure != null) {
      throw failure;
    }
    String problem =
        !ended
            ? "the measurement ended before the last burst of the background I/O; allow it more"
                + " bytes, or choose smaller bursts"
            : file.readsWereCached()
                ? "the background I/O read from a cache; choose another file system, or reads=false"
                : null;
    return new BackgroundUse(
        writtenBytes,
        readBytes,
        writtenBytes * 1e9 / Math.max(1, sinceStartNs - pausedNs),
        io.bytesPerSecond(),
        bursts,
        duringBursts,
        disks,
        problem);
  }

  private void stop() {
    if (thread != null) {
      thread.stop();
      thread = null;
    }
  }

  @Override
  public void close() throws IOException {
    stop();
    file.close();
  }
}
