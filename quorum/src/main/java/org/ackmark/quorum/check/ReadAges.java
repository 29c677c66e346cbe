package org.ackmark.quorum.check;

import java.util.Arrays;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Computes the staleness of every read in an operation history, key by key. Not thread-safe. */
final class ReadAges {
  final SortedMap<Integer, Long> readsByVersionsBehind = new TreeMap<>();
  final LongStream.Builder freshSinceNs = LongStream.builder();
  final LongStream.Builder staleSinceNs = LongStream.builder();
  final LongStream.Builder outdatedForNs = LongStream.builder();
  long reads;
  long neverWritten;

  /**
   * Processes the events in the order of time: a write counts from its completion on, and each read
   * is compared with the writes that had completed when it began.
   */
  void add(History history, int[] operations) {
    Clusters clusters = new Clusters(history, operations);
    Write[] writes = acknowledged(history, operations);
    CompletedWrites completed = new CompletedWrites(writes);
    int joined = 0;
    for (Read read : readsByStart(history, operations, clusters)) {
      while (joined < writes.length && writes[joined].endNs() < read.startNs) {
        completed.add(writes[joined++]);
      }
      judge(read, completed);
    }
  }

  private static Write[] acknowledged(History history, int[] operations) {
    return IntStream.of(operations)
        .filter(i -> history.isWrite(i) && history.isOk(i))
        .mapToObj(i -> new Write(history.invokedNs(i), history.endNs(i)))
        .sorted(Comparator.comparingLong(Write::endNs))
        .toArray(Write[]::new);
  }

  private Read[] readsByStart(History history, int[] operations, Clusters clusters) {
    int[] successful =
        IntStream.of(operations).filter(i -> !history.isWrite(i) && history.isOk(i)).toArray();
    Read[] known =
        IntStream.of(successful)
            .filter(i -> clusters.mayHold(history.value(i)))
            .mapToObj(i -> Read.of(history, i, clusters))
            .sorted(Comparator.comparingLong(Read::startNs))
            .toArray(Read[]::new);
    reads += known.length;
    neverWritten += successful.length - known.length;
    return known;
  }

  private void judge(Read read, CompletedWrites completed) {
    int behind = completed.startedAfter(read.valueThereNs);
    readsByVersionsBehind.merge(behind, 1L, Long::sum);
    if (behind > 0) {
      staleSinceNs.accept(read.startNs - completed.newestEndNs);
      outdatedForNs.accept(read.startNs - completed.firstEndAmongStartedAfter(read.valueThereNs));
    } else if (completed.count > 0) {
      freshSinceNs.accept(read.startNs - completed.newestEndNs);
    }
  }

  /** An acknowledged write. */
  private record Write(long startNs, long endNs) {}

  /**
   * A successful read.
   *
   * @param valueThereNs the time from which its value was certainly present
   */
  private record Read(long startNs, long valueThereNs) {
    static Read of(History history, int index, Clusters clusters) {
      int cluster = clusters.of(history.value(index));
      return new Read(history.invokedNs(index), clusters.earliestEndNs[cluster]);
    }
  }

  /**
   * The acknowledged writes of one key that have completed by some time, which only advances.
   * Counts how many of them began after another time, with a tree over their starts (Fenwick,
   * 1994). Not thread-safe.
   */
  private static final class CompletedWrites {
    private final long[] startsNs;

    /** For each write in the order of starts: the first end among it and all later ones. */
    private final long[] firstEndNs;

    private final int[] tree;
    private int count;
    private long newestEndNs; // of the latest completed write

    /** Creates an instance in which no write has completed yet. */
    CompletedWrites(Write[] all) {
      Write[] byStart = all.clone();
      Arrays.sort(byStart, Comparator.comparingLong(Write::startNs));
      startsNs = Arrays.stream(byStart).mapToLong(Write::startNs).toArray();
      firstEndNs = Arrays.stream(byStart).mapToLong(Write::endNs).toArray();
      for (int i = firstEndNs.length - 2; i >= 0; i--) {
        firstEndNs[i] = Math.min(firstEndNs[i], firstEndNs[i + 1]);
      }
      tree = new int[all.length + 1];
    }

    /** Notes that a write has completed. Writes must be added in the order of their ends. */
    void add(Write write) {
      for (int i = Ranks.below(startsNs, write.startNs) + 1; i < tree.length; i += i & -i) {
        tree[i]++;
      }
      count++;
      newestEndNs = write.endNs;
    }

    /** The number of completed writes that began after {@code boundNs}. */
    int startedAfter(long boundNs) {
      int notAfter = 0;
      for (int i = rankAbove(boundNs); i > 0; i -= i & -i) {
        notAfter += tree[i];
      }
      return count - notAfter;
    }

    /**
     * The first end among the completed writes that began after {@code boundNs}; there must be one.
     * Writes that have not completed end later, so they do not change the result.
     */
    long firstEndAmongStartedAfter(long boundNs) {
      return firstEndNs[rankAbove(boundNs)];
    }

    private int rankAbove(long boundNs) {
      return boundNs == Operation.NEVER ? startsNs.length : Ranks.below(startsNs, boundNs + 1);
    }
  }
}
