package org.ackmark.wal.io;

import java.io.IOException;

/**
 * Protects the directory of a replica. A record that is appended there without the replicated log
 * could take the place of an acknowledged one, so a log in such a directory can only be read,
 * unless its replica has opened it.
 */
public final class ReplicaDirectory {
  /** The file that only a replica's directory holds. */
  public static final String TERMS = "terms";

  private static final ScopedValue<Boolean> BY_REPLICA = ScopedValue.newInstance();

  private ReplicaDirectory() {}

  /** For the replicated log only: logs that {@code opening} opens on this thread can be changed. */
  public static <T> T asReplica(ScopedValue.CallableOp<T, IOException> opening) throws IOException {
    return ScopedValue.where(BY_REPLICA, true).call(opening);
  }

  /**
   * Whether a log that this thread opens in {@code disk} must refuse changes. Blocks to list it.
   */
  public static boolean isReadOnly(Disk disk) throws IOException {
    return !BY_REPLICA.isBound() && disk.list().contains(TERMS);
  }
}
