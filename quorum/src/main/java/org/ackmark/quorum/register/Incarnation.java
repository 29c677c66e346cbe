package org.ackmark.quorum.register;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogStore;

/**
 * A durable restart counter (incarnation number) for a coordinator of replicated registers. The
 * number is part of the version tags that the coordinator gives its writes. A coordinator that
 * crashed may have left a write on a few replicas. Without a new incarnation number, the restarted
 * coordinator could reuse that write's version tag for another value, and replicas would disagree
 * permanently.
 */
public final class Incarnation {
  private static final Bytes KEY = Bytes.utf8("incarnation");

  private Incarnation() {}

  /**
   * Returns the next number, which none of the last 65,534 starts received. It is synced when this
   * method returns. Blocks on disk I/O.
   *
   * @param store the coordinator's own store; its log must be able to sync. If it is lost or
   *     restored from a copy, numbers repeat, so the coordinator then needs a new node number
   * @return a number from 1
   * @throws IOException when the number can't be made durable
   * @throws InterruptedException when interrupted; the number may be used up
   */
  public static int next(LogStore store) throws IOException, InterruptedException {
    int next =
        store.get(KEY).map(bytes -> bytes.toBuffer().getInt()).orElse(0) % Tag.MAX_INCARNATION + 1;
    store.put(KEY, Bytes.of(ByteBuffer.allocate(Integer.BYTES).putInt(0, next)));
    store.sync();
    return next;
  }
}
