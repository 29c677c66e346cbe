package org.ackmark.bench.machine.limit;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.LostCpu;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.Usage;
import org.ackmark.bench.machine.UsageCounter;
import org.ackmark.bench.machine.WriteCaps;
import org.ackmark.results.judge.limit.DeviceUse;
import org.ackmark.results.judge.limit.MachineUse;
import org.ackmark.results.judge.limit.Pauses;
import org.ackmark.results.judge.limit.SlowCommits;
import org.ackmark.results.judge.limit.Wait;
import org.ackmark.results.model.Quartiles;
import org.ackmark.wal.io.PosixDisk;

/**
 * Monitors process pauses, CPU usage and disk activity during a measurement, using a background
 * thread that wakes every millisecond. Not thread-safe; single use.
 */
public final class MachineWatch implements AutoCloseable {
  private static final long SAMPLE_NS = 500_000_000;
  private static final int MIN_SAMPLES = 4;
  private static final int MAX_SAMPLES = 10_000;

  /**
   * The largest interquartile range of a steady rate, as a share of the median. It is not 0,
   * because a sample rarely covers a whole number of a throttle's periods.
   */
  private static final double MAX_STEADY_SPREAD = 0.15;

  private final MeasuredDirectory directory;
  private final LongSupplier clock;
  private final LostCpu lostCpu = new LostCpu(KernelFiles.live());
  private final UsageCounter usage;

  private final List<Double> writesPerSecond = new ArrayList<>(); // only for the watching thread
  private final CompletableFuture<Void> started = new CompletableFuture<>();
  private final CompletableFuture<Seen> seen = new CompletableFuture<>();
  private volatile boolean stopped;

  /**
   * The result of a watch.
   *
   * @param pauses the longest pauses of each kind, by the watch's clock
   */
  public record Seen(MachineUse use, Map<Wait, List<Span>> pauses) {
    /**
     * Finds out what the commits that took at least {@code fromNs} waited for.
     *
     * @param rolls the segment switches
     * @param calls the longest calls to the device
     */
    public SlowCommits slowCommits(
        List<Span> commits, long fromNs, List<Span> rolls, List<Span> calls) {
      return new Attribution(pauses, rolls, calls).of(commits, fromNs);
    }
  }

  private record Reading(
      long atNs,
      Usage usage,
      Optional<LostCpu.Reading> cpu,
      long throttledNs,
      Optional<Long> writes,
      OptionalLong flushes) {}

  private MachineWatch(MeasuredDirectory directory, LongSupplier clock) {
    this.directory = directory;
    this.clock = clock;
    this.usage = UsageCounter.of(directory);
  }

  /** Starts a watch, and returns when it has read the counters. */
  public static MachineWatch start(MeasuredDirectory directory, LongSupplier clockNs) {
    MachineWatch watch = new MachineWatch(directory, clockNs);
    Thread.ofPlatform().daemon().name("ackmark-pauses").start(watch::work);
    watch.started.join();
    return watch;
  }

  /** Ends the watch, and returns its result. Blocks for a moment, even if interrupted. */
  public Seen stop() {
    stopped = true;
    return seen.join();
  }

  @Override
  public void close() {
    stopped = true;
  }

  private void work() {
    try (SystemClocks clocks = new SystemClocks(clock, lostCpu)) {
      seen.complete(watch(clocks));
    } catch (IOException | RuntimeException | Error e) {
      started.completeExceptionally(e);
      seen.completeExceptionally(e);
    }
  }

  private Seen watch(SystemClocks clocks) {
    Reading first = read();
    PauseMeter meter = new PauseMeter(clocks);
    started.complete(null);
    long sampledNs = first.atNs;
    Optional<Long> sampled = first.writes;
    while (!stopped) {
      meter.poll();
      long nowNs = clock.getAsLong();
      if (nowNs - sampledNs >= SAMPLE_NS && writesPerSecond.size() < MAX_SAMPLES) {
        Optional<Long> writes = directory.writes();
        perSecond(sampled, writes, nowNs - sampledNs).ifPresent(writesPerSecond::add);
        sampledNs = nowNs;
        sampled = writes;
      }
    }
    Reading last = read();
    Map<Wait, List<Span>> spans = new EnumMap<>(Wait.class);
    Wait.PAUSES.forEach(kind -> spans.put(kind, meter.spans(kind)));
    Map<Wait, Pauses> totals = new EnumMap<>(meter.totals());
    if (!clocks.seesRunQueue()) { // a busy CPU then looks like a paused machine
      totals.keySet().retainAll(List.of(Wait.JVM_PAUSE));
    }
    Usage used = last.usage.since(first.usage);
    return new Seen(use(first, last, used, totals), spans);
  }

  private Reading read() {
    return new Reading(
        clock.getAsLong(),
        usage.read(),
        lostCpu.read(),
        lostCpu.withheldNs(),
        directory.writes(),
        directory.flushesPerDisk());
  }

  private static Optional<Double> perSecond(Optional<Long> from, Optional<Long> to, long ns) {
    return from.flatMap(before -> to.map(after -> (after - before) * 1e9 / ns));
  }

  private MachineUse use(Reading first, Reading last, Usage used, Map<Wait, Pauses> pauses) {
    long ns = Math.max(1, last.atNs - first.atNs);
    DeviceUse device = null;
    if (used.deviceBytes().isPresent()) {
      WriteCaps caps = WriteCaps.of(directory, KernelFiles.live());
      boolean flushesKnown = first.flushes.isPresent() && last.flushes.isPresent();
      device =
          new DeviceUse(
              perSecond(first.writes, last.writes, ns).orElse(null),
              used.deviceBytes().getAsLong() * 1e9 / ns,
              flushesKnown
                  ? (last.flushes.getAsLong() - first.flushes.getAsLong()) * 1e9 / ns
                  : null,
              isSteady(writesPerSecond),
              caps.writesPerSecond(),
              caps.bytesPerSecond(),
              PosixDisk.copiesOnWrite(directory.fileSystem()));
    }
    return new MachineUse(
        ns,
        pauses,
        last.throttledNs - first.throttledNs,
        lostCpu.percentSince(first.cpu),
        used.cpuNs().isPresent() ? (double) used.cpuNs().getAsLong() / ns : null,
        Runtime.getRuntime().availableProcessors(),
        lostCpu.quota().orElse(null),
        device);
  }

  static boolean isSteady(List<Double> perSecond) {
    if (perSecond.size() < MIN_SAMPLES) {
      return false;
    }
    Quartiles rates = Quartiles.of(perSecond.stream().mapToDouble(Double::doubleValue).toArray());
    return rates.upper() - rates.lower() < MAX_STEADY_SPREAD * rates.median();
  }
}
