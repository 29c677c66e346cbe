package org.ackmark.results.judge.limit;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Limit.Cause;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Slo;
import org.ackmark.results.model.Slo.Statistic;

/** The part of the {@link Bottleneck} rule for a load that sustained its rate. Immutable. */
record TailRule(MachineUse machine, LogUse log) {
  /** Without an objective that asks for less, shorter response times count as quick. */
  private static final long QUICK_NS = 2_000_000;

  /** A percentile nearer to the median is set by what every commit waits for, plus chance. */
  private static final int MIN_TAIL_FACTOR = 3;

  /** A quota that withholds this share of the time reaches the p99. */
  private static final double MIN_THROTTLED_SHARE = 0.01;

  /**
   * Analyses the lowest percentile that violates the objective, otherwise the p99, or the median if
   * there are too few samples for a p99.
   */
  Limit ofResponse(Map<Statistic, SlowCommits> slow, Latency response, Slo slo) {
    Optional<Statistic> broken =
        slo.terms().stream()
            .filter(term -> term.outcome(response) == Outcome.NOT_MET)
            .map(Slo.Term::statistic)
            .min(Comparator.naturalOrder());
    Statistic metric =
        broken
            .filter(slow::containsKey)
            .orElse(slow.containsKey(Statistic.P99) ? Statistic.P99 : Statistic.P50);
    SlowCommits commits = slow.get(metric);
    if (commits == null || commits.count() == 0) {
      return TailText.TOO_FEW;
    }
    if (broken.isEmpty() && commits.fromNs() < QUICK_NS) {
      return TailText.quick(metric, response);
    }
    SlowCommits slowerHalf = slow.getOrDefault(Statistic.P50, commits);
    boolean hasTail = commits.fromNs() >= MIN_TAIL_FACTOR * slowerHalf.fromNs();
    Limit limit = ofSlowCommits(hasTail ? commits : slowerHalf);
    // A group commit delay makes commits queue, and may be the reason why the objective is met.
    boolean met = !slo.terms().isEmpty() && slo.outcome(response) == Outcome.MET;
    return met && limit.cause() == Cause.QUEUE
        ? new Limit(limit.cause(), limit.evidence(), null)
        : limit;
  }

  Limit ofSlowCommits(SlowCommits slow) {
    // Records in front of a commit prove no queue while it also waits for what was not measured.
    SlowCommits known = log.seenWhole() ? slow : slow.withoutQueue();
    return new MachineText(machine).withStalls(cause(slow).withMoreEvidence(TailText.waits(known)));
  }

  private Limit cause(SlowCommits slow) {
    // A host that stops a machine also stops the threads that do its I/O, and not always together.
    // So some of the commits that it holds up seem to wait for the device.
    boolean mostlyPaused = machine.stalls() && 2 * slow.count(Wait.PAUSED_MACHINE) > slow.count();
    Wait wait = mostlyPaused ? Wait.PAUSED_MACHINE : slow.majority();
    boolean throttled = machine.throttledShare() >= MIN_THROTTLED_SHARE;
    MachineText text = new MachineText(machine);
    if (ResourceRule.isQuotaUsedUp(machine.throttledShare())
        || (throttled && wait == Wait.PAUSED_MACHINE)) {
      return text.quota();
    }
    DeviceRule device = new DeviceRule(machine.device(), log);
    return switch (wait) {
      case JVM_PAUSE -> text.collections();
      case PAUSED_MACHINE ->
          machine.pauses().containsKey(wait) ? text.pausedMachine() : TailText.UNKNOWN;
      case PROCESSOR -> text.processor();
      case ROLL -> TailText.ROLL;
      case DEVICE -> device.limit();
      case SENDER -> TailText.SENDER;
      case QUEUE -> log.seenWhole() ? TailText.QUEUE : TailText.UNSEEN;
      case UNKNOWN -> device.declaredCap().or(device::otherWriters).orElse(TailText.UNKNOWN);
    };
  }
}
