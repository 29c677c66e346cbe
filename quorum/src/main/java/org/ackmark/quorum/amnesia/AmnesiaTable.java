package org.ackmark.quorum.amnesia;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.amnesia.AmnesiaCell.Loss;
import org.ackmark.wal.Level;

/**
 * Tests whether a read still returns an acknowledged write after k replicas crash simultaneously
 * and lose their unsynced data. It covers every replica count N up to a limit, every read quorum R,
 * every write quorum W and every k. It tries all subsets of replicas, because random sampling would
 * miss most losses. Only the W replicas that acknowledged the write have a copy to lose, so
 * crashing more than W replicas gives the same result as crashing those W.
 */
public final class AmnesiaTable {
  private AmnesiaTable() {}

  /**
   * Tries all combinations. Blocks for seconds and uses only the calling thread.
   *
   * @param maxReplicas the highest N
   * @param level the level at which the W replicas acknowledge
   * @return the cells, ordered by N, W, k and R
   */
  public static List<AmnesiaCell> of(int maxReplicas, Level level) {
    List<AmnesiaCell> cells = new ArrayList<>();
    for (int n = 1; n <= maxReplicas; n++) {
      for (int w = 1; w <= n; w++) {
        cells.addAll(cells(n, w, level));
      }
    }
    return cells;
  }

  private static List<AmnesiaCell> cells(int n, int w, Level level) {
    int[][] tried = new int[w + 1][n + 1]; // by the numbers of restarted and answering replicas
    int[][] missed = new int[w + 1][n + 1];
    Loss[][] losses = new Loss[w + 1][n + 1]; // the first ones
    for (int restarted = 0; restarted < 1 << w; restarted++) {
      int k = Integer.bitCount(restarted);
      try (OneWrite write = new OneWrite(n, Collections.nCopies(w, level))) {
        write.restart(restarted);
        for (int answering = 1; answering < 1 << n; answering++) {
          int r = Integer.bitCount(answering);
          tried[k][r]++;
          if (write.isMissedBy(answering) && missed[k][r]++ == 0) {
            losses[k][r] = new Loss(restarted, answering);
          }
        }
      }
    }
    List<AmnesiaCell> cells = new ArrayList<>();
    for (int k = 0; k <= n; k++) {
      int lost = Math.min(k, w);
      for (int r = 1; r <= n; r++) {
        Optional<Loss> loss = Optional.ofNullable(losses[lost][r]);
        Quorum quorum = new Quorum(n, r, w, level);
        cells.add(new AmnesiaCell(quorum, k, tried[lost][r], missed[lost][r], loss));
      }
    }
    return cells;
  }
}
