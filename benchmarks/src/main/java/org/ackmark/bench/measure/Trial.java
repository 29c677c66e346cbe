package org.ackmark.bench.measure;

import java.io.IOException;
import java.util.List;
import org.ackmark.bench.replicas.Forecast;
import org.ackmark.bench.replicas.Outage;
import org.ackmark.bench.replicas.Replicas;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.bench.subject.OpenedLog;

/**
 * Measures one log under one workload, from opening the log to closing it. All benchmark commands
 * use this class. An iteration lasts from {@link #begin} to {@link #finish}. Within an iteration,
 * only the periods from a call to {@link #resume} to the next call to {@link #pause} are measured.
 * If the log hangs, a {@link Watchdog} terminates the JVM. Not thread-safe.
 */
public final class Trial implements AutoCloseable {
  /** A window is extended by at most this time, which gives a p99 for syncs of up to 30 ms. */
  public static final long MAX_EXTENSION_NS = 30_000_000_000L;

  private static final long MAX_COMPILER_WAIT_NS = 2_000_000_000;
  private static final long EXTRA_ITERATION_NS = 2_000_000_000;
  private static final int MAX_EXTRA_ITERATIONS = 5;
  private static final int MAX_PROBED_BYTES = 1 << 20;

  private final Assignment assignment;
  private final TrialRules rules;
  private final Watchdog watchdog;
  private final Warmer warmer;
  private final LoadedLog log;
  private final Replicas replicas; // null for a single log
  private final Meter meter;
  private final TrialBackground background;
  private long windowNs; // of this iteration; 0 once its writers have worked
  private boolean warmingUp;
  private WarmUpStats warmth;
  private Outage outage; // of this iteration; null if no fault is planned
  private Forecast forecast; // null where there is none

  /** Opens a log or a store. A trial may also call it for a small log in another directory. */
  public interface Opener {
    OpenedLog open(MeasuredLog log) throws IOException, InterruptedException;
  }

  private Trial(Assignment assignment, Watchdog watchdog, Warmer warmer)
      throws IOException, InterruptedException {
    this.assignment = assignment;
    this.rules = assignment.rules();
    this.watchdog = watchdog;
    this.warmer = warmer;
    BackgroundWriter bursts = TrialBackground.prepare(assignment); // holds no open file yet
    this.log = warmer.open();
    this.replicas = log.target().opened().replicas();

    this.meter = new Meter(log, bursts != null);
    this.background = TrialBackground.of(assignment, log.group(), bursts);
  }

  /**
   * Opens the log, and blocks while it warms up. The caller then runs the warm-up's {@link
   * WarmUp#lastIterationNs last iteration} in the same way as its windows.
   */
  public static Trial open(Assignment assignment, Opener opener, Load.Kind kind)
      throws IOException, InterruptedException {
    Watchdog watchdog = new Watchdog(assignment.log(), assignment.rules().stuckAfterNs());
    try {
      return new Trial(assignment, watchdog, new Warmer(assignment, opener, kind, watchdog));
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      watchdog.close();
      throw e;
    }
  }

  /** Returns whether this JVM has run a trial of this kind before. */
  public static boolean hasRun(Assignment assignment, Load.Kind kind) {
    return Warmer.commits(assignment, kind).get() > 0;
  }

  /** Returns whether this is the first trial of its kind in this JVM. */
  public boolean isCold() {
    return warmer.isCold();
  }

  public List<Target> shards() {
    return log.shards().all();
  }

  /** Returns the log, or its first shard. */
  public Target target() {
    return log.target();
  }

  public WriterGroup group() {
    return log.group();
  }

  /** See {@link Assignment#leaveRemark}. */
  public void leaveRemark(String sentence) {
    assignment.leaveRemark(sentence);
  }

  /** Returns the watchdog, for steps that the caller performs on the log. */
  public Watchdog watchdog() {
    return watchdog;
  }

  /** Returns the load with which the log was warmed up. */
  public ShardLoads load() {
    return log.load();
  }

  /** Runs a whole iteration of a load on this log, and blocks meanwhile. */
  public Sample measure(Load load, long durationNs, boolean warmUp)
      throws IOException, InterruptedException {
    begin(durationNs, warmUp);
    if (!rules.warmUp().automatic() && !warmer.isCold()) {
      // Opening the log and the meter gives the compiler work, which outlasts a brief warm-up.
      log.awaitCompiler(System.nanoTime() + MAX_COMPILER_WAIT_NS);
    }
    resume(load, durationNs);
    log.await(durationNs, () -> false);
    log.await(MAX_EXTENSION_NS, () -> !background.isUnfinished());
    restore();
    pause(load);
    return finish();
  }

  /**
   * Runs metered iterations while the compilers of fresh replicas work, and blocks meanwhile. The
   * meter's first messages make them discard compiled network code, which takes seconds to return.
   */
  public void warmUpReplicas(Load load) throws IOException, InterruptedException {
    boolean cold = replicas != null && rules.warmUp().automatic() && warmer.isCold();
    for (int i = 0;
        cold && i < MAX_EXTRA_ITERATIONS && !log.hasWritten(1 - 2 * warmer.lastByteShare());
        i++) {
      cold = measure(load, EXTRA_ITERATION_NS, true).warmth().compilerWorked();
    }
  }

  /** Begins an iteration. The writers must be idle. */
  public void begin(long durationNs, boolean warmUp) throws InterruptedException {
    ByteLimit limit = ByteLimit.of(assignment, target().spec(), warmUp);
    if (!warmUp && rules.cleans()) {
      limit = limit.outlastingAFastDisk();
    }
    warmingUp = warmUp;
    windowNs = durationNs;
    warmth = warmer.warmth();
    outage = replicas == null || warmUp ? null : replicas.outage(durationNs).orElse(null);
    meter.begin(warmUp ? limit.times(warmer.lastByteShare()) : limit, durationNs, outage != null);
    if (rules.rehearsed()
        || (rules.warmUp().automatic() && (warmUp || assignment.turns() == null))) {
      log.awaitCompiler(System.nanoTime() + MAX_COMPILER_WAIT_NS); // for the meter's own code
    }
    if (outage != null) {
      outage.begin(meter.phases());
    }
  }

  /** Starts a load, unless the iteration has reached its byte limit. Does not wait for it. */
  public void resume(Load load, long durationNs) throws IOException, InterruptedException {
    if (meter.resume()) {
      if (windowNs > 0) {
        background.begin(windowNs, warmingUp);
        windowNs = 0;
      }
      log.start(load, durationNs);
    }
  }

  /** Stops a load, and blocks until the writers are idle. */
  public void pause(Load load) throws IOException, InterruptedException {
    meter.pause(log.stop(load));
  }

  /**
   * Stops the writers, and restores a replica that had a fault. Call it before an iteration's last
   * pause, whose operations may wait for that replica.
   */
  public void restore() throws IOException, InterruptedException {
    group().setOpen(false);
    if (outage != null) {
      meter.phases().stop();
      outage.end();
    }
  }

  /** Ends the iteration. Blocks while a window is extended, for more operations or for a burst. */
  public Sample finish() throws IOException, InterruptedException {
    if (!warmingUp && outage == null) {
      extend();
    }
    Sample sample = meter.finish(warmth, forecast, outage, background.finish());
    if (warmingUp) {
      warmer.add(sample);
    }
    return sample;
  }

  /** A window that could not get enough operations in time stays as it is. */
  private void extend() throws IOException, InterruptedException {
    if (background.isUnfinished() && !meter.isFull()) { // JMH's clock does not wait for a burst
      resume(load(), MAX_EXTENSION_NS);
      log.await(MAX_EXTENSION_NS, () -> !background.isUnfinished());
      pause(load());
    }
    long endNs = System.nanoTime() + MAX_EXTENSION_NS;
    for (WorkInterval work = meter.work();
        work.timed() < rules.minOperations() && !meter.isFull();
        work = meter.work()) {
      long neededNs =
          (rules.minOperations() - work.timed()) * work.activeNs() / Math.max(1, work.timed());
      if (work.timed() == 0 || neededNs > endNs - System.nanoTime()) {
        return;
      }
      resume(load(), neededNs);
      log.await(neededNs, () -> false);
      pause(load());
    }
  }

  /**
   * Lets the replicas of a log predict the time of a commit, for all bytes in flight in a single
   * write. The writers must be idle.
   */
  public void forecast() throws IOException, InterruptedException {
    if (replicas != null && target().log() != null) {
      long bytes = (long) assignment.log().recordBytes() * assignment.writers();
      forecast = replicas.forecast((int) Math.min(bytes, MAX_PROBED_BYTES)).orElse(null);
    }
  }

  @Override
  public void close() throws IOException {
    try (watchdog;
        log;
        background) {
      meter.abandon();
    }
  }
}
