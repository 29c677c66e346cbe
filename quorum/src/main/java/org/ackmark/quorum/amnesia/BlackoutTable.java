package org.ackmark.quorum.amnesia;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.ackmark.wal.Level;

/**
 * Tests whether an acknowledged write survives a simultaneous power loss on all replicas. It covers
 * every replica count N up to a limit, every read quorum R and every write quorum W. It also varies
 * D, the number of acknowledging replicas that have synced the write. For example, D = 1 describes
 * the durable write of Amazon's Dynamo, which W replicas hold in memory and one replica also holds
 * on disk.
 */
public final class BlackoutTable {
  private BlackoutTable() {}

  /**
   * Tries all combinations. Blocks for seconds and uses only the calling thread.
   *
   * @param maxReplicas the highest N
   * @return the cells, ordered by N, W, D and R
   */
  public static List<BlackoutCell> of(int maxReplicas) {
    List<BlackoutCell> cells = new ArrayList<>();
    for (int n = 1; n <= maxReplicas; n++) {
      for (int w = 1; w <= n; w++) {
        for (int synced = 0; synced <= w; synced++) {
          cells.addAll(cells(n, w, synced));
        }
      }
    }
    return cells;
  }

  private static List<BlackoutCell> cells(int n, int w, int synced) {
    int[] tried = new int[n + 1];
    int[] missed = new int[n + 1];
    List<Level> levels =
        IntStream.range(0, w).mapToObj(i -> i < synced ? Level.SYNCED : Level.WRITTEN).toList();
    try (OneWrite write = new OneWrite(n, levels)) {
      write.restart((1 << n) - 1);
      for (int answering = 1; answering < 1 << n; answering++) {
        int r = Integer.bitCount(answering);
        tried[r]++;
        missed[r] += write.isMissedBy(answering) ? 1 : 0;
      }
    }
    return IntStream.rangeClosed(1, n)
        .mapToObj(r -> new BlackoutCell(n, r, w, synced, tried[r], missed[r]))
        .toList();
  }
}
