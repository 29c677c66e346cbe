package org.ackmark.bench.quorum;

import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.predict.StaleReads;
import org.ackmark.quorum.predict.StaleRounds;
import org.ackmark.quorum.predict.Times;
import org.ackmark.results.stats.BinomialShare;

/**
 * The measured and predicted fraction of stale reads, for one delay between a write's
 * acknowledgement and the following read. Immutable.
 *
 * @param afterNs the requested delay
 * @param beganAfterP50Ns median of the actual delay
 * @param independent the fraction of stale reads predicted by a model in which all message delays
 *     are independent
 * @param predicted the fraction of stale reads predicted from the timings measured at the next
 *     shorter and the next longer delay. The reads at this delay are not used for their own
 *     prediction. Empty if only one delay was tested
 */
record StaleStep(
    long afterNs,
    long beganAfterP50Ns,
    double independent,
    Optional<BinomialShare> predicted,
    BinomialShare measured) {
  private static final int DRAWS = 100_000;

  /** One write and the read after it. */
  record Trial(long beganAfterNs, boolean stale, List<StaleReads.Way> replicas) {

    /** Creates a trial from the exchanges with each replica, by the clock here. */
    static Trial of(int w, List<TimedExchange> writes, List<TimedExchange> reads, boolean stale) {
      long writeNs = writes.stream().mapToLong(TimedExchange::sentNs).min().orElseThrow();
      long readNs = reads.stream().mapToLong(TimedExchange::sentNs).min().orElseThrow();
      long[] acknowledgedNs = writes.stream().mapToLong(TimedExchange::backNs).sorted().toArray();
      List<StaleReads.Way> ways =
          IntStream.range(0, writes.size())
              .mapToObj(i -> way(writes.get(i), writeNs, reads.get(i), readNs))
              .toList();
      return new Trial(readNs - acknowledgedNs[w - 1], stale, ways);
    }

    private static StaleReads.Way way(
        TimedExchange write, long writeNs, TimedExchange read, long readNs) {
      return new StaleReads.Way(
          write.atNs() - writeNs,
          write.backNs() - write.atNs(),
          read.atNs() - readNs,
          read.backNs() - read.atNs());
    }
  }

  /**
   * Computes the result for one delay. The others are the trials with the next shorter and longer
   * one.
   */
  static StaleStep of(
      Quorum quorum, long afterNs, List<Trial> trials, List<Trial> others, long seed) {
    Times began = times(trials, Trial::beganAfterNs);
    int stale = (int) trials.stream().filter(Trial::stale).count();
    return new StaleStep(
        afterNs,
        began.at(began.count() / 2),
        new StaleReads(quorum, links(quorum.n(), rounds(trials))).share(began, DRAWS, seed),
        others.isEmpty() ? Optional.empty() : Optional.of(predicted(quorum, began, others, seed)),
        new BinomialShare(stale, trials.size()));
  }

  private static BinomialShare predicted(
      Quorum quorum, Times began, List<Trial> others, long seed) {
    double share = new StaleRounds(quorum, rounds(others)).share(began, DRAWS, seed);
    return new BinomialShare((int) Math.round(share * others.size()), others.size());
  }

  private static List<List<StaleReads.Way>> rounds(List<Trial> trials) {
    return trials.stream().map(Trial::replicas).toList();
  }

  private static List<StaleReads.Link> links(int n, List<List<StaleReads.Way>> rounds) {
    return IntStream.range(0, n)
        .mapToObj(replica -> link(rounds.stream().map(round -> round.get(replica)).toList()))
        .toList();
  }

  private static StaleReads.Link link(List<StaleReads.Way> ways) {
    return new StaleReads.Link(
        times(ways, StaleReads.Way::writeNs),
        times(ways, StaleReads.Way::acknowledgeNs),
        times(ways, StaleReads.Way::requestNs),
        times(ways, StaleReads.Way::responseNs));
  }

  private static <T> Times times(List<T> all, ToLongFunction<T> time) {
    return Times.of(all.stream().mapToLong(time).toArray());
  }
}
