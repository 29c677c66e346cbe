package org.ackmark.results.judge.limit;

import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Limit.Cause;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Slo;
import org.ackmark.results.model.Status;

/**
 * The one rule that names the limit of a measurement, from the evidence that a worker has gathered.
 * Immutable.
 *
 * <p>A saturated log is limited by one of its own resources ({@link ResourceRule}), unless pauses
 * or the device's neighbours and throttles ({@link DeviceRule}) override that. A log that sustains
 * an offered rate is limited by what its slow commits wait for ({@link TailRule}).
 */
public record Bottleneck(MachineUse machine, LogUse log) {
  /** Pauses that take this share of the time matter to a rate. */
  private static final double LARGE_SHARE = 0.10;

  /** Steal also counts the wake-ups of a machine that often waits for its disk. */
  private static final double LARGE_LOST_PERCENT = 25;

  /**
   * A log that mostly waits for its disk is not slowed by losing a share of its little CPU time.
   */
  private static final double MIN_LOST_CORES = 0.2;

  private static final Set<Cause> MAY_BE_THROTTLED =
      EnumSet.of(Cause.SYNC_TIME, Cause.BANDWIDTH, Cause.SHARED_DISK, Cause.UNKNOWN);

  /** These settle what the slow commits waited for, whatever explains the median. */
  private static final Set<Cause> OF_SLOW_COMMITS =
      EnumSet.of(Cause.NONE, Cause.PAUSED_MACHINE, Cause.JVM_PAUSE, Cause.SENDER);

  /** Returns the limit of a measurement with commits, as far as its stored values show it. */
  public static Limit of(Observation window) {
    return ResourceRule.of(window);
  }

  /** Returns the limit of a closed loop. */
  public Limit ofClosedLoop(Observation window) {
    return ofRate(of(window));
  }

  /** Returns the limit of a writer that does nothing but wait for its disk. */
  public Limit ofDisk() {
    return ofRate(ResourceRule.ofDisk(log.disk()));
  }

  /**
   * Returns the limit of an open-loop load.
   *
   * @param slow the commits beyond each statistic for which there are enough of them
   */
  public Limit ofLoad(Observation window, Map<Slo.Statistic, SlowCommits> slow, Slo slo) {
    Limit found = of(window);
    if (window.status() == Status.MISSED) {
      boolean saturated = window.metrics().getOrDefault("blockedSends", 0.0) > 0;
      return saturated ? ofRate(found) : ofLateSender(found);
    }
    // Only the leader's commits are traced. What they wait for elsewhere, its resources must show.
    Limit tail = new TailRule(machine, log).ofResponse(slow, window.response(), slo);
    boolean elsewhere =
        !log.seenWhole()
            && found.cause() != Cause.UNKNOWN
            && (tail.cause() == Cause.UNKNOWN
                || HostBottleneck.of(window).map(Limit::host).isPresent()
                || found.cause() == Cause.NETWORK);
    return elsewhere && !OF_SLOW_COMMITS.contains(tail.cause()) ? found : tail;
  }

  /** Returns the limit that the log's own use of resources gives, unless something overrides it. */
  Limit ofRate(Limit found) {
    if (found.cause() == Cause.LINK_BANDWIDTH) { // a link that is full can't have rested much
      return text().withStalls(found);
    }
    return text()
        .withStalls(
            pausedRate()
                .or(() ->
                    device()
                        .outside()
                        .filter(it -> MAY_BE_THROTTLED.contains(found.cause()))
                        .filter(it -> it.cause() != Cause.UNKNOWN))
                .orElse(found));
  }

  /** Returns the limit of a load that missed its rate although the log took every record. */
  Limit ofLateSender(Limit found) {
    Limit limit = ofRate(found);
    return limit.cause() == Cause.ONE_CORE ? MachineText.singleSender(limit) : limit;
  }

  private Optional<Limit> pausedRate() {
    double lostPercent = Objects.requireNonNullElse(machine.lostCpuPercent(), 0.0);
    boolean lost =
        lostPercent >= LARGE_LOST_PERCENT
            && (machine.usedCpus() == null
                || machine.usedCpus() * lostPercent >= MIN_LOST_CORES * (100 - lostPercent));
    if (ResourceRule.isQuotaUsedUp(machine.throttledShare())) {
      return Optional.of(text().quota());
    }
    if (machine.share(Wait.JVM_PAUSE) >= LARGE_SHARE) {
      return Optional.of(text().collections());
    }
    if (machine.share(Wait.PAUSED_MACHINE) < LARGE_SHARE && !lost) {
      return Optional.empty();
    }
    // Heavy writers also make a host pause the machine, but cost the log more at the device.
    boolean mostlyAtDevice = log.disk().busyShare() >= 2 * machine.share(Wait.PAUSED_MACHINE);
    return device()
        .otherWriters()
        .filter(_ -> mostlyAtDevice)
        .or(() -> Optional.of(text().pausedMachine()));
  }

  private DeviceRule device() {
    return new DeviceRule(machine.device(), log);
  }

  private MachineText text() {
    return new MachineText(machine);
  }
}
