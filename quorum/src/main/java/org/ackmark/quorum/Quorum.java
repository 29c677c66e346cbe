package org.ackmark.quorum;

import org.ackmark.wal.Level;

/**
 * A quorum configuration: the number of replicas, the read and write quorum sizes, and the
 * durability level at which a replica acknowledges a write. The results of a replication experiment
 * depend on this configuration and on the log variant that the replicas use. Immutable.
 *
 * @param n number of replicas
 * @param r number of replicas that must answer a read
 * @param w number of replicas that must acknowledge a write
 * @param level the durability level that a write must reach on each of the W replicas
 */
public record Quorum(int n, int r, int w, Level level) {
  /** The largest number of replicas. */
  public static final int MOST_REPLICAS = 7;

  /**
   * Validates the arguments.
   *
   * @throws IllegalArgumentException unless 1 &lt;= n &lt;= 7, 1 &lt;= r &lt;= n, 1 &lt;= w &lt;= n
   */
  public Quorum {
    require(n >= 1 && n <= MOST_REPLICAS, "n", n);
    require(r >= 1 && r <= n, "r", r);
    require(w >= 1 && w <= n, "w", w);
    if (level == null) {
      throw new IllegalArgumentException("level=null");
    }
  }

  private static void require(boolean valid, String name, int value) {
    if (!valid) {
      throw new IllegalArgumentException(name + "=" + value);
    }
  }

  /** Returns a quorum with majorities for reads and writes, acknowledged when synced. */
  public static Quorum majority(int n) {
    return new Quorum(n, n / 2 + 1, n / 2 + 1, Level.SYNCED);
  }

  /** Whether every read quorum shares a replica with every write quorum: R + W &gt; N. */
  public boolean meets() {
    return r + w > n;
  }

  /**
   * Whether every read quorum still includes a replica with the acknowledged write after {@code k}
   * replicas restarted at once and lost what they had not synced. This holds if R + W − k′ &gt; N,
   * where k′ is 0 at {@link Level#SYNCED} and k below it.
   *
   * @param k number of replicas, from 0 to N; more than W make no difference
   * @throws IllegalArgumentException when {@code k} is outside that range
   */
  public boolean meetsAfterAmnesia(int k) {
    if (k < 0 || k > n) {
      throw new IllegalArgumentException("k=" + k);
    }
    int forgotten = level == Level.SYNCED ? 0 : k;
    return r + w - forgotten > n;
  }
}
