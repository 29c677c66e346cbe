package org.ackmark.quorum.predict;

import java.util.List;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.predict.StaleReads.Way;

/**
 * Predicts the fraction of stale reads from correlated latency samples. Each sample holds the
 * latencies of all replicas for one write and the following read. In contrast, {@link StaleReads}
 * assumes that these latencies are independent, which overestimates stale reads for two reasons.
 * First, replicas that share a disk or CPUs are slow at the same time. Second, a replica that is
 * still busy with the write also answers the read late, so another replica answers first.
 * Immutable.
 *
 * @param quorum N, R and W
 * @param rounds for each write and its read, the times of each of the N replicas
 */
public record StaleRounds(Quorum quorum, List<List<Way>> rounds) {

  /** Validates the arguments. */
  public StaleRounds {
    rounds = rounds.stream().map(List::copyOf).toList();
    if (rounds.isEmpty() || rounds.stream().anyMatch(round -> round.size() != quorum.n())) {
      throw new IllegalArgumentException("rounds=" + rounds.size() + " n=" + quorum.n());
    }
  }

  /**
   * Returns the fraction of reads that miss the write.
   *
   * @param after measured times between the acknowledgement and the beginning of a read
   * @param draws number of simulated reads; the error of the result is about 1 / √draws
   */
  public double share(Times after, int draws, long seed) {
    return StaleReads.share(
        draws,
        seed,
        random -> {
          List<Way> round = rounds.get(random.nextInt(rounds.size()));
          return StaleReads.misses(quorum, after.draw(random), round);
        });
  }
}
