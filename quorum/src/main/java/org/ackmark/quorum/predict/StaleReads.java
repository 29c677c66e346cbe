package org.ackmark.quorum.predict;

import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.ackmark.quorum.Quorum;

/**
 * Predicts how often a read misses the newest acknowledged write when read and write quorums need
 * not overlap (R + W ≤ N). The prediction is a function of the time between the acknowledgement and
 * the read. This is the WARS model of Bailis and others, "Probabilistically bounded staleness for
 * practical partial quorums" (VLDB 5(8), 2012), applied to measured one-way message latencies. The
 * model does not include read repair or overlapping writes. Immutable.
 *
 * @param quorum N, R and W
 * @param links the measured one-way latencies to and from each replica
 */
public record StaleReads(Quorum quorum, List<Link> links) {

  /**
   * The measured times of one replica.
   *
   * @param write until a write has arrived and is visible there (W)
   * @param acknowledge until its acknowledgement is back (A)
   * @param request until a read's request has arrived (R)
   * @param response until its response is back (S)
   */
  public record Link(Times write, Times acknowledge, Times request, Times response) {
    private Way draw(SplittableRandom random) {
      return new Way(
          write.draw(random),
          acknowledge.draw(random),
          request.draw(random),
          response.draw(random));
    }
  }

  /**
   * The times of one replica for one write and one read.
   *
   * @param writeNs until the write had arrived and was visible there
   * @param acknowledgeNs until its acknowledgement was back
   * @param requestNs until the read's request had arrived
   * @param responseNs until its response was back
   */
  public record Way(long writeNs, long acknowledgeNs, long requestNs, long responseNs) {}

  /** Validates the arguments. */
  public StaleReads {
    links = List.copyOf(links);
    if (links.size() != quorum.n()) {
      throw new IllegalArgumentException("links=" + links.size() + " n=" + quorum.n());
    }
  }

  /**
   * Returns the fraction of reads that miss the write.
   *
   * @param afterNs time between the acknowledgement and the beginning of the read
   * @param draws number of simulated reads; the error of the result is about 1 / √draws
   */
  public double share(long afterNs, int draws, long seed) {
    return share(Times.of(afterNs), draws, seed);
  }

  /**
   * Returns the fraction of reads that miss the write.
   *
   * @param after measured times between the acknowledgement and the beginning of a read
   * @param draws number of simulated reads; the error of the result is about 1 / √draws
   */
  public double share(Times after, int draws, long seed) {
    return share(
        draws,
        seed,
        random -> {
          long afterNs = after.draw(random);
          return misses(quorum, afterNs, links.stream().map(link -> link.draw(random)).toList());
        });
  }

  /** Returns how often {@code misses} is true. */
  static double share(int draws, long seed, Predicate<SplittableRandom> misses) {
    SplittableRandom random = new SplittableRandom(seed);
    return (double) IntStream.range(0, draws).filter(_ -> misses.test(random)).count() / draws;
  }

  /** Whether a read misses a write, given the times of each replica. */
  static boolean misses(Quorum quorum, long afterNs, List<Way> ways) {
    long[] acknowledgedNs =
        ways.stream().mapToLong(way -> way.writeNs + way.acknowledgeNs).sorted().toArray();
    long beginsNs = acknowledgedNs[quorum.w() - 1] + afterNs;
    // The first R answers count. One is fresh if the write had arrived when the request did.
    return ways.stream()
        .sorted(Comparator.comparingLong(way -> beginsNs + way.requestNs + way.responseNs))
        .limit(quorum.r())
        .noneMatch(way -> way.writeNs <= beginsNs + way.requestNs);
  }
}
