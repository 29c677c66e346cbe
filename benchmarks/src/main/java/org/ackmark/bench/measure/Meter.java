package org.ackmark.bench.measure;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ackmark.bench.machine.CompilerTime;
import org.ackmark.bench.machine.CpuCompetition;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.LostCpu;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.SyncCounter;
import org.ackmark.bench.machine.Usage;
import org.ackmark.bench.machine.UsageCounter;
import org.ackmark.bench.replicas.Forecast;
import org.ackmark.bench.replicas.HostMeter;
import org.ackmark.bench.replicas.Outage;
import org.ackmark.bench.replicas.Replicas;
import org.ackmark.bench.replicas.spec.Fault;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.results.Breakdown;
import org.ackmark.wal.WalCounters;

/**
 * Collects counters from the writers, the log, the kernel and the JIT compiler for each benchmark
 * iteration. An iteration may be paused any number of times. The elapsed time, the commit count and
 * the kernel counters do not include the pauses. The methods of this class may be called only while
 * the writers are idle. Not thread-safe.
 */
final class Meter {
  private static final ThreadMXBean THREADS =
      ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

  private final Target target;
  private final WriterGroup group;
  private final MeasuredLog log;
  private final MeasuredDirectory directory;
  private final Optional<SyncCounter> syncs;
  private final Double loneSyncedShare; // null if unknown
  private final boolean sharesDisk;
  private final UsageMeter usage;
  private final LostCpu lostCpu = new LostCpu(KernelFiles.live());
  private Iteration iteration; // null between iterations

  /**
   * The device's counts say nothing about a log that {@code sharesDisk} with bursts of other I/O.
   */
  Meter(LoadedLog loaded, boolean sharesDisk) {
    this.sharesDisk = sharesDisk;
    this.target = loaded.target();
    this.group = loaded.group();
    this.syncs = loaded.syncs().filter(_ -> !sharesDisk);
    this.loneSyncedShare = loaded.loneSyncedShare();
    this.log = target.assignment().log();
    this.directory = MeasuredDirectory.of(Path.of(log.directory()));
    this.usage = UsageMeter.of(target.assignment(), sharesDisk);
  }

  /** Begins an iteration; {@code fault} says whether a replica is slowed or stopped in it. */
  void begin(ByteLimit limit, long durationNs, boolean fault) {
    Iteration next = new Iteration();
    boolean client = log.replication() != null && log.replication().protocol() == Protocol.ETCD;
    next.fault = fault;
    next.readBytes = sharesDisk ? Optional.empty() : next.readBytes;
    next.series = new TimeSeries(group, log.runDirectory() != null, durationNs, fault);
    next.watch = new IterationWatch(target, group, usage, limit, next.series);
    next.client = client ? ClientShare.fromNow(UsageCounter.of(directory).withoutDevice()) : null;
    next.hosts =
        Optional.ofNullable(target.opened().replicas()).flatMap(Replicas::hostMeter).orElse(null);
    // Arms that take turns share competition alike, and a fault ends and starts processes.
    if (target.assignment().turns() == null && !fault) {
      next.competition = Optional.of(CpuCompetition.fromNow(log.hosts() != null));
    }
    next.cpuBefore = lostCpu.read();
    next.throttledBeforeNs = lostCpu.withheldNs();
    next.countersBefore = target.counters();
    next.requestsBefore = target.requests();
    next.wireBytesBefore = target.wireBytes();
    iteration = next;
  }

  /** Starts counting. Returns false if the iteration has reached its byte limit. */
  boolean resume() throws InterruptedException {
    Iteration now = iteration;
    if (isFull()) {
      return false;
    }
    group.writers().forEach(Writer::begin);
    now.flushesBefore = flushes();
    syncs.ifPresent(disk -> now.syncs -= disk.read());
    now.addReadBytes(-1);
    usage.resume();
    now.compilerBefore = compilerTime();
    if (now.hosts != null) {
      now.hosts.resume();
    }
    now.watch.resume();
    now.allocatedBytes -= THREADS.getTotalThreadAllocatedBytes();
    now.working = true;
    return true;
  }

  /**
   * Adds up the work since {@link #resume}.
   *
   * @param syncedAtNs when the last record reached the device, if the time until then counts
   */
  void pause(OptionalLong syncedAtNs) throws InterruptedException {
    Iteration now = iteration;
    if (!now.working) {
      return;
    }
    now.working = false;
    now.allocatedBytes += THREADS.getTotalThreadAllocatedBytes();
    long stoppedNs = System.nanoTime();
    if (now.hosts != null) {
      now.hosts.pause();
    }
    Optional<CompilerTime> compiler = compilerTime();
    usage.pause();
    now.addReadBytes(1);
    now.compiler =
        now.compiler.flatMap(
            sum -> compiler.flatMap(after -> now.compilerBefore.map(after::since)).map(sum::plus));
    WorkInterval work = WorkInterval.of(group.writers(), stoppedNs);
    now.work = now.work.plus(syncedAtNs.isPresent() ? work.until(syncedAtNs.getAsLong()) : work);
    syncs.ifPresent(disk -> now.syncs += disk.read());
    OptionalLong flushes = flushes();
    now.flushes =
        flushes.isPresent() && now.flushesBefore.isPresent() && now.flushes.isPresent()
            ? OptionalLong.of(
                now.flushes.getAsLong() + flushes.getAsLong() - now.flushesBefore.getAsLong())
            : OptionalLong.empty();
  }

  WorkInterval work() {
    return iteration.work;
  }

  boolean isFull() {
    return iteration.watch.sawEnd();
  }

  /** Ends the iteration. Call it before closing the log, whose last sync must not count. */
  Sample finish(WarmUpStats warmUp, Forecast forecast, Outage outage, Breakdown breakdown)
      throws IOException {
    Iteration ended = iteration;
    iteration = null;
    long allocatedByWatch = ended.watch.stop();
    WalCounters after = target.counters();
    Double lostCpuPercent = lostCpu.percentSince(ended.cpuBefore);
    Double competitionPercent = ended.competition.flatMap(CpuCompetition::percent).orElse(null);
    long throttledNs = lostCpu.withheldNs() - ended.throttledBeforeNs;
    Double compilerCores =
        ended
            .compiler
            .map(used -> (double) used.runningNs() / Math.max(1, ended.work.activeNs()))
            .orElse(null);
    long writeBackStartNs = System.nanoTime();
    Usage used = usage.finish();
    // A log that nobody syncs is in the long run no faster than the device takes its pages.
    long minNs = target.spec().syncsOnlyOnRequest() ? System.nanoTime() - writeBackStartNs : 0;
    return new Sample(
        ended.work.until(ended.work.startNs() + minNs),
        after == null || ended.countersBefore == null ? null : after.since(ended.countersBefore),
        target.requests() - ended.requestsBefore,
        target.wireBytes() - ended.wireBytesBefore,
        ended.flushes,
        syncs.isPresent() ? OptionalLong.of(ended.syncs) : OptionalLong.empty(),
        loneSyncedShare,
        used,
        Math.max(0, ended.allocatedBytes - allocatedByWatch),
        ended.watch.sawEnd(),
        ended.series.finish(),
        ended.series.perSecond(),
        new WarmUpStats(
            compilerCores,
            warmUp.warmUpNs(),
            warmUp.warmUpCommits(),
            warmUp.cutShort(),
            ended
                .readBytes
                .map(bytes -> bytes * 1e9 / Math.max(1, ended.work.activeNs()))
                .orElse(null)),
        lostCpuPercent,
        competitionPercent,
        throttledNs,
        forecast,
        outage,
        ended.client == null ? null : ended.client.percent(),
        ended.hosts == null ? List.of() : ended.hosts.finish(ended.work.activeNs(), forecast),
        breakdown);
  }

  /** Ends an iteration that has failed, if there is one. */
  void abandon() {
    if (iteration != null) {
      iteration.watch.stop();
    }
  }

  /** The log counts the syncs of all hosts, and the kernel only the flushes of this one. */
  private OptionalLong flushes() {
    return log.hosts() == null && !sharesDisk ? directory.syncFlushes() : OptionalLong.empty();
  }

  /** A replica that restarts compiles its code again, which is part of the fault. */
  private Optional<CompilerTime> compilerTime() throws InterruptedException {
    return iteration.fault && log.replication().fault() != Fault.SLOW
        ? Optional.of(CompilerTime.ofThisJvm())
        : target.compilerTime();
  }

  /** The counts at the start of an iteration or at its last resume, and the sums since then. */
  private static final class Iteration {
    boolean fault;
    boolean working;
    TimeSeries series;
    IterationWatch watch;
    ClientShare client; // null unless this process is only a client
    HostMeter hosts; // null on one machine
    Optional<LostCpu.Reading> cpuBefore;
    Optional<CpuCompetition> competition = Optional.empty();
    long throttledBeforeNs;
    WalCounters countersBefore; // null if a replica did not report them
    long requestsBefore;
    long wireBytesBefore;
    OptionalLong flushesBefore;
    Optional<CompilerTime> compilerBefore;
    long allocatedBytes;
    long syncs;
    OptionalLong flushes = OptionalLong.of(0);
    Optional<CompilerTime> compiler = Optional.of(CompilerTime.NONE);
    WorkInterval work = WorkInterval.NONE;
    Optional<Long> readBytes = Optional.of(0L);

    void addReadBytes(int sign) {
      readBytes = readBytes.flatMap(sum -> ProcessIo.readBytes().map(now -> sum + sign * now));
    }
  }
}
