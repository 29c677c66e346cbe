package org.ackmark.quorum.check;

import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Measures the staleness of the reads in an operation history. Quorums with R + W ≤ N guarantee no
 * bound on staleness. This class counts only provable staleness, and takes O(n log n) time. It uses
 * the two measures defined in "Probabilistically bounded staleness" (Bailis et al., VLDB 2012):
 *
 * <ul>
 *   <li>Versions: a read is k versions behind if it missed k acknowledged writes. A write counts as
 *       missed if it completed before the read began and is provably newer than the value returned.
 *   <li>Time: t is the time from the completion of the newest acknowledged write to the start of
 *       the read. The fraction of up-to-date reads at a given t estimates the probability that a
 *       write is visible after that time.
 * </ul>
 *
 * <p>A write is provably newer than a value v if some read or write of v had already completed when
 * that write began. Concurrent writes therefore never make a read stale. A stale read always
 * violates linearizability, but a history without stale reads may violate it too. Immutable and
 * thread-safe.
 */
public final class Staleness {
  private final long reads;
  private final long neverWritten;
  private final SortedMap<Integer, Long> readsByVersionsBehind;

  /** For reads that began after an acknowledged write of their key; sorted. */
  private final long[] freshSinceNs;

  private final long[] staleSinceNs;

  /** For the stale reads; sorted. */
  private final long[] outdatedForNs;

  private Staleness(ReadAges ages) {
    reads = ages.reads;
    neverWritten = ages.neverWritten;
    readsByVersionsBehind = ages.readsByVersionsBehind;
    freshSinceNs = ages.freshSinceNs.build().sorted().toArray();
    staleSinceNs = ages.staleSinceNs.build().sorted().toArray();
    outdatedForNs = ages.outdatedForNs.build().sorted().toArray();
  }

  /**
   * Measures the successful reads of a history.
   *
   * @throws IllegalArgumentException when two writes of a key have the same value
   */
  public static Staleness of(History history) {
    ReadAges ages = new ReadAges();
    for (int[] operations : history.indexesByKey()) {
      ages.add(history, operations);
    }
    return new Staleness(ages);
  }

  /** The number of successful reads that returned nothing or a value that may have been written. */
  public long reads() {
    return reads;
  }

  /**
   * The number of successful reads of values that were never written. They have no age and are not
   * included in any other number.
   */
  public long neverWritten() {
    return neverWritten;
  }

  /** The number of reads that were at least one version behind. */
  public long stale() {
    return outdatedForNs.length;
  }

  /**
   * The number of reads for each number of versions behind, from 0; without entries for 0 reads.
   */
  public SortedMap<Integer, Long> readsByVersionsBehind() {
    return new TreeMap<>(readsByVersionsBehind);
  }

  /**
   * The fraction of reads that were at most {@code versions} versions behind; empty when there are
   * no reads.
   */
  public OptionalDouble shareWithin(int versions) {
    if (versions < 0) {
      throw new IllegalArgumentException("versions=" + versions);
    }
    long within =
        readsByVersionsBehind.headMap(versions + 1).values().stream().mapToLong(n -> n).sum();
    return share(within, reads);
  }

  /**
   * Considers the reads that began at least {@code atLeastNs} after the newest acknowledged write
   * of their key had completed. Returns the fraction of them that returned this write or a newer or
   * concurrent one; empty when there are none.
   */
  public OptionalDouble visibleAfter(long atLeastNs) {
    long fresh = countFrom(freshSinceNs, atLeastNs);
    return share(fresh, fresh + countFrom(staleSinceNs, atLeastNs));
  }

  /**
   * The longest time between the completion of the newest acknowledged write and a stale read;
   * empty when no read was stale.
   */
  public OptionalLong longestInvisibleNs() {
    return LongStream.of(staleSinceNs).max();
  }

  /**
   * Returns a percentile, by nearest rank, of the age of the stale values: the time between the
   * completion of the first acknowledged write that certainly came after the value and the
   * beginning of the read. Empty when no read was stale.
   *
   * @param percentile above 0, at most 100
   */
  public OptionalLong outdatedForNs(double percentile) {
    if (!(percentile > 0 && percentile <= 100)) {
      throw new IllegalArgumentException("percentile=" + percentile);
    }
    int rank = (int) Math.ceil(percentile / 100 * outdatedForNs.length);
    return rank == 0 ? OptionalLong.empty() : OptionalLong.of(outdatedForNs[rank - 1]);
  }

  private static OptionalDouble share(long part, long whole) {
    return whole == 0 ? OptionalDouble.empty() : OptionalDouble.of((double) part / whole);
  }

  private static int countFrom(long[] sorted, long bound) {
    return sorted.length - Ranks.below(sorted, bound);
  }

  @Override
  public String toString() {
    return stale() + " of " + reads + " reads stale, by versions behind " + readsByVersionsBehind;
  }
}
