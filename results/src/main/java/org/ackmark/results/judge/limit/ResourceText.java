package org.ackmark.results.judge.limit;

import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Limit.Cause;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;

/** Words the evidence and the advice for each limit that {@link ResourceRule} can find. Pure. */
final class ResourceText {
  static final Limit UNKNOWN =
      new Limit(
          Cause.UNKNOWN,
          "Commits mostly waited for something other than disk, CPU or network, such as a timer.",
          null);

  private ResourceText() {}

  static Limit quota(CpuUse cpu) {
    String evidence =
        "A quota throttled %s for %s of the time."
            .formatted(
                cpu.host() == null ? "the process" : cpu.host(),
                percent(Math.min(1, cpu.throttled())));
    return new Limit(Cause.CPU_QUOTA, evidence, "Raise the CPU quota.", cpu.host());
  }

  static Limit cpus(ResourceUse use, CpuUse cpu) {
    String host = cpu.host() == null ? "" : " of " + cpu.host();
    String subject =
        cpu.allowed() == 1
            ? "The only CPU" + host + " was "
            : "The " + Quantities.plain(cpu.allowed()) + " CPUs" + host + " were ";
    String advice =
        Replication.sharingMachine(use.window().point()) > 1
            ? "Use more CPUs, or give each replica its own host with --ssh."
            : "Use more CPUs.";
    return new Limit(
        Cause.PROCESSOR, subject + percent(cpu.busyShare()) + " busy.", advice, cpu.host());
  }

  static Limit thread(ResourceUse use, CpuUse cpu) {
    return oneCore(
        use,
        "One thread ran for %s of the time; the log used %s of %s CPUs."
            .formatted(
                percent(Math.min(1, cpu.busiestThread())),
                Quantities.ratio(cpu.used()),
                Quantities.plain(cpu.allowed())));
  }

  static Limit work(ResourceUse use, double share) {
    return oneCore(use, "Work on the CPU took %s of a commit's time.".formatted(percent(share)));
  }

  private static Limit oneCore(ResourceUse use, String evidence) {
    int shards = use.window().point().shards();
    int most = use.mostShards();
    String steps = most > 4 * shards ? most / 4 + "," + most : Integer.toString(most);
    String others = most == 0 ? "" : ", or several logs: --shards " + shards + "," + steps;
    return new Limit(Cause.ONE_CORE, evidence, "Use a faster core" + others + ".");
  }

  static Limit link(NetworkUse.Link link) {
    String name = link.host() == null ? "Each link" : "The link to " + link.host();
    String evidence =
        "%s carried %s, %s of its %s."
            .formatted(
                link.ofLeader() ? "The leader's link" : name,
                Quantities.bitRate(link.used()),
                percent(link.share()),
                Quantities.bitRate(link.capacity()));
    String advice = "Use a faster network, or smaller records.";
    return new Limit(Cause.LINK_BANDWIDTH, evidence, advice, link.host());
  }

  static Limit roundTrip(ResourceUse use) {
    String host = use.network().farHost();
    String evidence =
        "A round trip%s takes %s, and a commit %s."
            .formatted(
                host == null ? "" : " to " + host,
                Quantities.time(use.network().roundTripNs()),
                Quantities.time(use.commitNs()));
    String more = ResourceUse.isSaturated(use.window()) ? ", or keep more commits in flight" : "";
    return new Limit(
        Cause.NETWORK, evidence, "Move the replicas closer together" + more + ".", host);
  }

  static Limit sharedDisk(DiskUse disk, String host) {
    String advice = "Give each replica its own disk, or its own host with --ssh.";
    return new Limit(Cause.SHARED_DISK, evidence(disk, host), advice);
  }

  static Limit syncTime(DiskUse disk, String host) {
    String advice = "Use a disk that syncs faster, or more commits per sync.";
    return new Limit(Cause.SYNC_TIME, evidence(disk, host), advice, host);
  }

  static Limit bandwidth(DiskUse disk, String host) {
    String advice = "Use a disk with more bandwidth, or smaller records.";
    return new Limit(Cause.BANDWIDTH, evidence(disk, host), advice, host);
  }

  private static String evidence(DiskUse disk, String host) {
    String busy = "The disk was in use for %s of the time.".formatted(percent(disk.busyShare()));
    if (disk.syncNs() == 0) {
      return busy;
    }
    boolean large = disk.bytesPerSync() > 2 * DiskUse.PAGE_BYTES;
    String size = large ? " of " + Quantities.size(Math.round(disk.bytesPerSync())) : "";
    String probed = "";
    if (disk.smallSyncNs() > 0 && disk.isShared()) {
      probed =
          " with %s replicas on one disk, and about %s alone"
              .formatted(disk.replicas(), Quantities.time(disk.aloneNs()));
    } else if (disk.smallSyncNs() > 0 && host == null && large) {
      probed = ", and a small one " + Quantities.time(disk.smallSyncNs());
    }
    String on = host == null ? "" : " on " + host;
    return "A sync%s took %s%s%s. %s"
        .formatted(size, Quantities.time(disk.syncNs()), on, probed, busy);
  }

  private static String percent(double share) {
    return Math.round(100 * share) + " %";
  }
}
