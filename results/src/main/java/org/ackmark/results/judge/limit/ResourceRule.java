package org.ackmark.results.judge.limit;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Observation;

/**
 * The part of the {@link Bottleneck} rule that says which of its own resources limits a log. Pure.
 *
 * <p>A resource that is used up is the limit, because it stretches every other time. These are
 * examined in turn: a CPU quota, a link, one core, and all CPUs. If none is used up, the time of a
 * commit is divided among the round trip, the disk and the CPU, and the largest part is the limit.
 */
final class ResourceRule {

  /** From here on, making everything else infinitely fast would gain at most a third. */
  private static final double USED_UP = 0.75;

  /** The second part is named too if it is at least this share of the first. */
  private static final double ABOUT_EQUAL = 0.75;

  /** Halving a part of this size makes a log 1.3 times as fast. */
  private static final double ENOUGH_ALONE = 0.46;

  /** If no part is this large, the time went to something that is not measured. */
  private static final double MIN_PART = 0.25;

  /** A quota that withholds so many cores is used up: a faster disk would only wait longer. */
  private static final double MIN_THROTTLED = 0.1;

  /**
   * How much a log needs one resource.
   *
   * @param value the share of the log's time, or of the resource's capacity, from 0 to about 1
   * @param limit what to say if that resource is the bottleneck
   */
  private record Share(double value, Limit limit) {}

  private ResourceRule() {}

  /** Returns whether a CPU quota that withholds this mean number of cores is the limit. */
  static boolean isQuotaUsedUp(double throttledCores) {
    return throttledCores >= MIN_THROTTLED;
  }

  /** Returns the limit of a log that is known to wait for this disk. */
  static Limit ofDisk(DiskUse disk) {
    return causes(disk, 1, null).getFirst().limit();
  }

  /** Returns the limit of a measurement with commits. */
  static Limit of(Observation window) {
    return of(ResourceUse.of(window));
  }

  static Limit of(ResourceUse use) {
    return use.cpus().stream()
        .filter(it -> isQuotaUsedUp(it.throttled()))
        .map(ResourceText::quota)
        .findFirst()
        .or(() -> capacities(use).filter(it -> it.value() >= USED_UP).map(Share::limit).findFirst())
        .orElseGet(() -> largestPart(use));
  }

  /** A thread that nearly always runs gains nothing from more CPUs, so it comes before them. */
  private static Stream<Share> capacities(ResourceUse use) {
    return Stream.of(
            use.network().links().stream().map(it -> new Share(it.share(), ResourceText.link(it))),
            use.cpus().stream()
                .map(it -> new Share(it.busiestThread(), ResourceText.thread(use, it))),
            use.cpus().stream().map(it -> new Share(it.busyShare(), ResourceText.cpus(use, it))))
        .flatMap(some -> some);
  }

  private static Limit largestPart(ResourceUse use) {
    double onNetwork = Math.min(1, use.network().roundTripNs() / use.commitNs());
    Share trip = new Share(onNetwork, ResourceText.roundTrip(use));
    // While a group crosses the network, the disk may be busy with another, at no cost.
    double waited = Math.min(use.diskShare(), 1 - onNetwork);
    List<Share> ofDisk = causes(use.disk(), waited, use.slowDiskHost());
    Share disk = new Share(waited, ofDisk.getFirst().limit());
    // A log that sleeps leaves time over, too, but uses no CPU for it.
    Share cpu = cpuPart(use, Math.min(use.cpuShare(), 1 - onNetwork - waited));
    List<Share> parts =
        Stream.of(disk, trip, cpu).sorted(Comparator.comparingDouble(it -> -it.value())).toList();
    Share first = parts.getFirst();
    if (first.value() < MIN_PART) {
      return ResourceText.UNKNOWN;
    }
    if (areAboutEqual(parts)) {
      return first.limit().and(parts.get(1).limit());
    }
    boolean bothOfDisk =
        first.equals(disk)
            && ofDisk.size() > 1
            && ofDisk.getLast().value() >= MIN_PART * waited
            && (areAboutEqual(ofDisk) || ofDisk.getFirst().value() < ENOUGH_ALONE);
    return bothOfDisk ? first.limit().and(ofDisk.getLast().limit()) : first.limit();
  }

  private static Share cpuPart(ResourceUse use, double share) {
    CpuUse here = use.cpus().getFirst();
    return new Share(
        share, here.lacksACore() ? ResourceText.cpus(use, here) : ResourceText.work(use, share));
  }

  /** Divides the time for which commits wait for a disk among its causes, the larger first. */
  private static List<Share> causes(DiskUse disk, double waited, String host) {
    if (disk.isShared()) {
      return List.of(new Share(waited, ResourceText.sharedDisk(disk, host)));
    }
    // A disk that is unlike the probed one may have large syncs because they are slow, or the
    // reverse. Both are named then, and if the syncs were not counted.
    boolean open =
        disk.syncNs() == 0 || (host != null && disk.bytesPerSync() >= DiskUse.LARGE_SYNC_BYTES);
    double part = open ? 0.5 : disk.bandwidthPart();
    List<Share> both =
        List.of(
            new Share(waited * (1 - part), ResourceText.syncTime(disk, host)),
            new Share(waited * part, ResourceText.bandwidth(disk, host)));
    return part > 0.5 ? both.reversed() : both;
  }

  private static boolean areAboutEqual(List<Share> largestFirst) {
    return largestFirst.get(1).value() >= ABOUT_EQUAL * largestFirst.getFirst().value();
  }
}
