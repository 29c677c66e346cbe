package org.ackmark.bench.measure;

/**
 * One of the independent logs among which a trial divides its load. Immutable.
 *
 * @param index counted from 0
 */
public record Shard(int index, int count) {
  public static final Shard ONLY = new Shard(0, 1);

  /** Returns its part of the writers or keys, but at least 1. Parts differ by at most 1. */
  public int share(int total) {
    return Math.max(1, total / count + (index < total % count ? 1 : 0));
  }
}
