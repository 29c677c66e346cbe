package org.ackmark.results.summary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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
        .orElseGet(() -> largest(parts(use)));
  }

  /** A thread that nearly always runs gains nothing from more CPUs, so it comes before them. */
  private static Stream<Share> capacities(ResourceUse use) {
    return Stream.of(
            use.network().links().stream(),
            use.cpus().stream().map(it -> it.thread(use.adviceOnCore())),
            use.cpus().stream().map(it -> it.all(use.adviceOnCpus())))
        .flatMap(some -> some);
  }

  private static List<Share> parts(ResourceUse use) {
    Share trip = use.network().roundTrip(use.commitNs(), use.adviceOnRoundTrip());
    // While a group crosses the network, the disk may be busy with another, at no cost.
    double disk = Math.min(use.diskShare(), 1 - trip.value());
    // A log that sleeps leaves time over, too, but uses no CPU for it.
    double cpu = Math.min(use.usedCpus(), 1 - trip.value() - disk);
    String evidence =
        "Work on the CPU took %s of a commit's time, and CPUs were left."
            .formatted(Share.percent(cpu));
    List<Share> parts = new ArrayList<>(use.disk().shares(disk, use.slowDiskHost()));
    parts.add(trip);
    parts.add(new Share(cpu, new Limit(Cause.ONE_CORE, evidence, use.adviceOnCore())));
    return parts;
  }

  private static Limit largest(List<Share> parts) {
    parts.sort(Comparator.comparingDouble(Share::value).reversed());
    Share first = parts.getFirst();
    if (first.value() < MIN_PART) {
      return new Limit(
          Cause.UNKNOWN,
          "Commits mostly waited for something other than disk, CPU or network, such as a timer.",
          null);
    }
    return Optional.of(parts.get(1))
        .filter(second -> second.value() >= ABOUT_EQUAL * first.value())
        .map(second -> first.limit().and(second.limit()))
        .orElse(first.limit());
  }
}
