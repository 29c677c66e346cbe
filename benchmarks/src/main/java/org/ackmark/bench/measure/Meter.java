package org.ackmark.bench.measure;

import com.sun.management.ThreadMXBean;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.lang.management.ManagementFactory;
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
import org.ackmark.bench.replicas.node.TimedDisk;
import org.ackmark.bench.replicas.spec.Fault;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.model.FaultPhase;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Readings;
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

  private final Targets shards;
  private final Target target;
  private final WriterGroup group;
  private final MeasuredLog log;
  private final MeasuredDirectory directory;
  private final Optional<SyncCounter> syncs;
  private final UsageCounter device;
  private final Readings lone;
  private final boolean sharesDisk;
  private final UsageMeter usage;
  private final LostCpu lostCpu = new LostCpu(KernelFiles.live());
  private Iteration iteration; // null between iterations

  /**
   * The device's counts say nothing about a log that {@code sharesDisk} with bursts of other I/O.
   */
  Meter(LoadedLog loaded, boolean sharesDisk) {
    this.sharesDisk = sharesDisk;
    this.shards = loaded.shards();
    this.target = loaded.target();
    this.group = loaded.group();
    this.syncs = loaded.syncs();
    this.lone = loaded.lone();
    this.log = target.assignment().log();
    this.directory = loaded.directory();
    this.device = UsageCounter.of(directory);
    this.usage = UsageMeter.of(target.assignment(), device, sharesDisk);
  }

  /** Begins an iteration; {@code fault} says whether a replica is slowed or stopped in it. */
  void begin(ByteLimit limit, long durationNs, boolean fault) {
    Iteration next = new Iteration();
    boolean client = log.replication() != null && log.replication().protocol() == Protocol.ETCD;
    next.fault = fault;
    next.balance = new ShardBalance(target.shard().count());

    next.series = new TimeSeries(group, log.runDirectory() != null, durationNs, fault);

    next.client = client ? ClientShare.fromNow(UsageCounter.of(directory).withoutDevice()) : null;
    next.hosts =
        Optional.ofNullable(target.opened().replicas()).flatMap(Replicas::hostMeter).orElse(null);
    // Arms that take turns share competition alike.
    if (target.assignment().turns() == null) {
      next.competition = Optional.of(CpuCompetition.fromNow(log.hosts() != null));
    }
    boolean stops = fault && log.replication().losesQuorum();
    next.phases =
        new FaultMeter(
            next.series, stops ? target.assignment().writers() : 0, ns -> conditions(next, ns));
    if (!fault
        || target.assignment().turns() != null) { // the turns of others would count as outages
      next.phases.stop();
    }
    next.watch = new IterationWatch(shards, group, usage, limit, next.series, next.phases::stop);
    next.cpuBefore = lostCpu.read();
    next.atBegin = iterationCounters();
    iteration = next;
  }

  /** Starts counting. Returns false if the iteration has reached its byte limit. */
  boolean resume() throws InterruptedException {
    Iteration now = iteration;
    if (isFull()) {
      return false;
    }
    group.writers().forEach(Writer::begin);
    group.busiest().begin();
    now.atResume = workCounters();
    usage.resume();
    now.allCompilersBefore = now.fault ? target.compilerTime() : Optional.empty();
    now.compilerBefore = compilerTime();
    if (now.hosts != null) {
      now.hosts.resume();
    }
    now.watch.resume();
    now.phases.began(FaultPhase.BEFORE);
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
    now.busiestNs += group.busiest().cpuNs();
    for (Writer writer : group.writers()) {
      now.balance.add(writer.shard().index(), writer.commits() + writer.operations(), 1);
    }

    now.compiler =
        now.compiler.flatMap(
            sum -> compiler.flatMap(after -> now.compilerBefore.map(after::since)).map(sum::plus));
    WorkInterval work = WorkInterval.of(group.writers(), stoppedNs);
    WorkInterval paid = syncedAtNs.isPresent() ? work.until(syncedAtNs.getAsLong()) : work;
    now.writeBack = shards.finalWriteBack(work, paid.activeNs() - work.activeNs());
    long overlapNs = now.writeBack.map(FinalWriteBack::overlapNs).orElse(0L);
    now.work = now.work.plus(work.until(paid.startNs() + paid.activeNs() - overlapNs));
    Readings counted = workCounters().since(now.atResume);
    now.counted = now.counted == null ? counted : now.counted.plus(counted);
  }

  /** Runs on another thread, while the writers work and this meter's own thread waits for them. */
  private Readings conditions(Iteration now, long sinceResumeNs) {
    Readings found =
        new Readings()
            .put(
                Metric.CPU_COMPETITION_PERCENT,
                now.competition.flatMap(CpuCompetition::percent).orElse(null));
    try {
      target
          .compilerTime()
          .flatMap(after -> now.allCompilersBefore.map(after::since))
          .ifPresent(
              time -> found.put(Metric.COMPILER_CORES, (double) time.runningNs() / sinceResumeNs));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return found;
  }

  FaultMeter phases() {
    return iteration.phases;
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
    Readings readings =
        iterationCounters()
            .since(ended.atBegin)
            .put(Metric.LOST_CPU_PERCENT, lostCpu.percentSince(ended.cpuBefore));
    double workedNs = Math.max(1, ended.work.activeNs());
    ended
        .competition
        .flatMap(CpuCompetition::use)
        .ifPresent(it ->
            readings
                .put(Metric.CPU_COMPETITION_PERCENT, it.percent())
                .put(Metric.BUSY_CORES, cores() * it.busyNs() / workedNs));
    if (ended.counted != null) {
      ended.counted.values().forEach(readings::put);
    }
    lone.values().forEach(readings::put);
    if (readings.count(Metric.TIMED_SYNCS) > 0) {
      readings.divide(Metric.SYNC_SHARE, Metric.SYNC_NS, workedNs * target.shard().count());
    }
    ended.compiler.ifPresent(
        time -> readings.put(Metric.COMPILER_CORES, time.runningNs() / workedNs));
    ended.phases.readings().values().forEach(readings::put);
    if (ended.fault
        && log.replication().fault() != Fault.SLOW) { // that replica counts from 0 again
      readings.put(Metric.WRITES, null).put(Metric.SYNCS, null).put(Metric.WRITTEN_BYTES, null);
    }
    long writeBackStartNs = System.nanoTime();
    Usage used = usage.finish();
    // A log that nobody syncs is in the long run no faster than the device takes its pages.
    long minNs = target.spec().syncsOnlyOnRequest() ? System.nanoTime() - writeBackStartNs : 0;
    WorkInterval work = ended.work.until(ended.work.startNs() + minNs);
    long agoMs = (System.nanoTime() - work.startNs()) / 1_000_000;
    readings
        .put(Metric.STARTED_AT_MS, System.currentTimeMillis() - agoMs)
        .put(Metric.JVM_STARTED_AT_MS, ManagementFactory.getRuntimeMXBean().getStartTime())
        .put(Metric.ACTIVE_NS, work.activeNs())
        .put(Metric.WRITE_BACK_RATIO, ended.writeBack.map(FinalWriteBack::ratio).orElse(null))
        .put(Metric.WITHOUT_EPOLL, lacksEpoll() ? 1 : null)
        .put(Metric.COMMITS, work.commits())
        .put(Metric.OPERATIONS, work.operations())
        .put(Metric.ENDED_AT_BYTES, ended.watch.sawEnd() ? 1 : 0)
        .put(Metric.ALLOCATED_BYTES, Math.max(0, ended.allocatedBytes - allocatedByWatch))
        .put(Metric.DEVICE_BYTES_PER_COMMIT, used.deviceBytesPer(work.commits()))
        .put(Metric.CPU_NS_PER_COMMIT, used.cpuNsPer(work.commits()))
        .put(Metric.CLIENT_CPU_PERCENT, ended.client == null ? null : ended.client.percent())
        .put(Metric.GENERATOR_CPU_NS, ended.busiestNs)
        .put(Metric.CORES, cores())
        .put(Metric.SPARE_CORES, spareCores(used, workedNs))
        .put(Metric.SLOWEST_SHARD_SHARE, ended.balance.slowestShare())
        .put(Metric.WARM_UP_NS, warmUp.warmUpNs())
        .put(Metric.WARM_UP_COMMITS, warmUp.warmUpCommits())
        .put(Metric.WARM_UP_CUT_SHORT, warmUp.cutShort() ? 1 : 0);
    addReplicas(readings, forecast, outage);
    return new Sample(
        work,
        readings.withRatios(),
        ended.series.finish(),
        ended.series.perSecond(),
        ended.hosts == null ? List.of() : ended.hosts.finish(ended.work.activeNs(), forecast),
        breakdown);
  }

  private double cores() {
    return Math.min(
        Runtime.getRuntime().availableProcessors(), lostCpu.quota().orElse(Double.MAX_VALUE));
  }

  private Double spareCores(Usage used, double workedNs) {
    return used.cpuNs().isEmpty()
        ? null
        : Math.max(0, cores() - used.cpuNs().getAsLong() / workedNs);
  }

  private boolean lacksEpoll() {
    Replication on = log.replication();
    return on != null
        && !on.onEngine()
        && on.placement() != Placement.ONE_PROCESS
        && !Epoll.isAvailable();
  }

  private static void addReplicas(Readings readings, Forecast forecast, Outage outage) {
    // Traffic that nobody counts reads as 0, and a replica that restarts counts from 0 again.
    for (Metric traffic : List.of(Metric.REQUESTS, Metric.WIRE_BYTES)) {
      readings.put(traffic, readings.count(traffic) > 0 ? readings.get(traffic) : null);
    }
    if (forecast != null) {
      readings
          .put(Metric.PREDICTED_P50_NS, forecast.p50Ns())
          .put(Metric.PREDICTED_P99_NS, forecast.p99Ns())
          .put(Metric.NETWORK_P50_NS, forecast.networkP50Ns())
          .put(Metric.SYNC_P50_NS, forecast.syncP50Ns());
    }
    if (outage != null) {
      outage.faultAtNs().ifPresent(ns -> readings.put(Metric.FAULT_AT_NS, ns));
      outage.backAtNs().ifPresent(ns -> readings.put(Metric.BACK_AT_NS, ns));
    }
  }

  /** Ends an iteration that has failed, if there is one. */
  void abandon() {
    if (iteration != null) {
      iteration.watch.stop();
    }
  }

  /** Reads the counters whose growth counts from the start of an iteration to its end. */
  private Readings iterationCounters() {
    Readings now = new Readings().put(Metric.THROTTLED_NS, lostCpu.withheldNs());
    WalCounters own = shards.counters();
    if (own != null) {
      now.put(Metric.WRITES, own.writes())
          .put(Metric.SYNCS, own.syncs())
          .put(Metric.WRITTEN_BYTES, own.writtenBytes());
    }
    return now.put(Metric.REQUESTS, target.requests()).put(Metric.WIRE_BYTES, target.wireBytes());
  }

  /** Reads the counters whose growth counts only while the writers work. */
  private Readings workCounters() {
    List<TimedDisk.Times> times =
        shards.all().stream().map(it -> it.opened().diskTimes().get()).toList();
    Readings now =
        MemoryCounters.read()
            .put(Metric.TIMED_SYNCS, times.stream().mapToLong(TimedDisk.Times::syncs).sum())
            .put(Metric.SYNC_NS, times.stream().mapToLong(it -> it.syncNs() + it.writeNs()).sum())
            .put(Metric.DEVICE_BUSY_NS, device.deviceBusyNs().orElse(null));
    if (!sharesDisk) {
      syncs.flatMap(SyncCounter::read).ifPresent(it -> now.put(Metric.DEVICE_SYNCS, it.withFua()));
      now.put(Metric.READ_BYTES, ProcessIo.readBytes().orElse(null));
      // The log counts the syncs of all hosts, and the kernel only the flushes of this one.
      if (log.hosts() == null) {
        directory.syncFlushes().ifPresent(count -> now.put(Metric.DEVICE_FLUSHES, count));
      }
    }
    return now;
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
    ShardBalance balance;
    long busiestNs;
    FaultMeter phases;
    TimeSeries series;
    IterationWatch watch;
    ClientShare client; // null unless this process is only a client
    HostMeter hosts; // null on one machine
    Optional<LostCpu.Reading> cpuBefore;
    Optional<CpuCompetition> competition = Optional.empty();
    Readings atBegin;
    Readings atResume;
    Readings counted; // null until the first pause
    Optional<CompilerTime> compilerBefore;
    Optional<CompilerTime> allCompilersBefore;
    long allocatedBytes;
    Optional<FinalWriteBack> writeBack = Optional.empty(); // at the last pause

    Optional<CompilerTime> compiler = Optional.of(CompilerTime.NONE);
    WorkInterval work = WorkInterval.NONE;
  }
}
