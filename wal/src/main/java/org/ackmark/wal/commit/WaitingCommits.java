package org.ackmark.wal.commit;

import java.util.Arrays;

/**
 * The LSNs of the commits that wait for a sync. Several waits for one record count once. Commits
 * arrive almost in order, so a sorted array is cheap to keep. Not thread-safe.
 */
public final class WaitingCommits {
  private long[] lsns = new long[16];
  private int size;

  public void add(long lsn) {
    int index = countUpTo(lsn);
    if (index > 0 && lsns[index - 1] == lsn) {
      return;
    }
    if (size == lsns.length) {
      lsns = Arrays.copyOf(lsns, 2 * size);
    }
    System.arraycopy(lsns, index, lsns, index + 1, size - index);
    lsns[index] = lsn;
    size++;
  }

  public void removeUpTo(long lsn) {
    int removed = countUpTo(lsn);
    if (removed > 0) {
      size -= removed;
      System.arraycopy(lsns, removed, lsns, 0, size);
    }
  }

  int countAbove(long lsn) {
    return size - countUpTo(lsn);
  }

  /** Returns those above {@code afterLsn} and below {@code beforeLsn}, in order. */
  public long[] between(long afterLsn, long beforeLsn) {
    int from = countUpTo(afterLsn);
    return Arrays.copyOfRange(lsns, from, Math.max(from, countUpTo(beforeLsn - 1)));
  }

  private int countUpTo(long lsn) {
    int found = Arrays.binarySearch(lsns, 0, size, lsn);
    return found >= 0 ? found + 1 : -found - 1;
  }
}
