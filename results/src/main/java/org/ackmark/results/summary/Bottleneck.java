package org.ackmark.results.summary;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.results.Limit;
import org.ackmark.results.Limit.Cause;
import org.ackmark.results.Observation;

/**
 * The rule that says which resource limits a log, for every command. Pure.
 *
 * <p>A resource that is used up is the limit, because it stretches every other time. These are
 * examined in turn: a CPU quota, a link, one core, and all CPUs. If none is used up, the time of a
 * commit is divided among the round trip, the disk and the CPU, and the largest part is the limit.
 */
public final class Bottleneck {

  /** From here on, making everything else infinitely fast would gain at most a third. */
  private static final double USED_UP = 0.75;

  /** The second part is named too if it is at least this share of the first. */
  private static final double ABOUT_EQUAL = 0.75;

  /** Halving a part of this size makes a log 1.3 times as fast. */
  private static final double ENOUGH_ALONE = 0.46;

  /** If no part is this large, the time went to something that is not measured. */
  private static final double MIN_PART = 0.25;

  private Bottleneck() {}

  /** Returns the limit of a measurement with commits. */
  public static Limit of(Observation window) {
    return of(ResourceUse.of(window));
  }

  static Limit of(ResourceUse use) {
    return use.cpus().stream()
        .flatMap(it -> it.quota().stream())
        .findFirst()
        .or(() -> capacities(use).filter(it -> it.value() >= USED_UP).map(Share::limit).findFirst())
        .orElseGet(() -> largestPart(use));
  }

  /** A thread that nearly always runs gains nothing from more CPUs, so it comes before them. */
  private static Stream<Share> capacities(ResourceUse use) {
    return Stream.of(
            use.network().links().stream(),
            use.cpus().stream().map(it -> it.thread(use.adviceOnCore())),
            use.cpus().stream().map(it -> it.all(use.adviceOnCpus())))
        .flatMap(some -> some);
  }

  private static Limit largestPart(ResourceUse use) {
    Share trip = use.network().roundTrip(use.commitNs(), use.adviceOnRoundTrip());
    // While a group crosses the network, the disk may be busy with another, at no cost.
    double waited = Math.min(use.diskShare(), 1 - trip.value());
    List<Share> ofDisk = use.disk().causes(waited, use.slowDiskHost());
    Share disk = new Share(waited, ofDisk.getFirst().limit());
    // A log that sleeps leaves time over, too, but uses no CPU for it.
    Share cpu = use.cpuPart(Math.min(use.cpuShare(), 1 - trip.value() - waited));
    List<Share> parts =
        Stream.of(disk, trip, cpu).sorted(Comparator.comparingDouble(it -> -it.value())).toList();
    Share first = parts.getFirst();
    if (first.value() < MIN_PART) {
      return new Limit(
          Cause.UNKNOWN,
          "Commits mostly waited for something other than disk, CPU or network, such as a timer.",
          null);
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

  private static boolean areAboutEqual(List<Share> largestFirst) {
    return largestFirst.get(1).value() >= ABOUT_EQUAL * largestFirst.getFirst().value();
  }
}
