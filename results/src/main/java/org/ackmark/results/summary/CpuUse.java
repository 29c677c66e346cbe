package org.ackmark.results.summary;

import java.util.Optional;
import org.ackmark.results.HostUse;
import org.ackmark.results.Limit;
import org.ackmark.results.Limit.Cause;
import org.ackmark.results.Quantities;

/**
 * How one machine's CPUs were used during a measurement. All amounts are mean numbers of cores, and
 * 0 if they were not measured. Immutable.
 *
 * @param host null without hosts
 * @param used by the log's processes
 * @param busy by them, the kernel's threads and other processes
 * @param throttled withheld by a quota
 */
record CpuUse(
    String host, double allowed, double used, double busy, double busiestThread, double throttled) {

  /** A quota that withholds so much is used up: a faster disk would only wait for it longer. */
  private static final double MIN_THROTTLED = 0.1;

  static CpuUse of(HostUse host) {
    double used = HostBottleneck.known(host.usedCpus());
    return new CpuUse(
        host.host(),
        HostBottleneck.known(host.cpus()),
        used,
        used,
        0,
        HostBottleneck.known(host.throttledPercent()) / 100);
  }

  Optional<Limit> quota() {
    String evidence =
        "A quota throttled %s for %s of the time."
            .formatted(host == null ? "the process" : host, Share.percent(Math.min(1, throttled)));
    return Optional.of(new Limit(Cause.CPU_QUOTA, evidence, "Raise the CPU quota.", host))
        .filter(_ -> throttled >= MIN_THROTTLED);
  }

  Share all(String advice) {
    double share = allowed == 0 ? 0 : Math.min(1, Math.max(used, busy) / allowed);
    String evidence =
        "%s %s %s busy."
            .formatted(
                (allowed == 1 ? "The only CPU" : "The " + Quantities.plain(allowed) + " CPUs")
                    + (host == null ? "" : " of " + host),
                allowed == 1 ? "was" : "were",
                Share.percent(share));
    return new Share(share, new Limit(Cause.PROCESSOR, evidence, advice, host));
  }

  Share thread(String advice) {
    String evidence =
        "One thread ran for %s of the time; the log used %s of %s CPUs."
            .formatted(
                Share.percent(Math.min(1, busiestThread)),
                Quantities.ratio(used),
                Quantities.plain(allowed));
    return new Share(busiestThread, new Limit(Cause.ONE_CORE, evidence, advice));
  }

  double spare() {
    return allowed - used;
  }
}
