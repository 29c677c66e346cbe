package org.ackmark.bench.subject;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.ackmark.bench.input.UsageException;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.store.StoreOptions;

/**
 * Turns a log into several independent ones. Their segments and buffers shrink as their number
 * grows, so that many fit where one does. Immutable.
 *
 * @param fixed the settings that the user has chosen, by their names in {@link WalOptions}
 */
public record Sharding(int shards, long recordBytes, Set<String> fixed) {
  public static final String NO_REPLICAS =
      "shards can't be combined with replicas; measure the shards and the quorums in separate runs";

  /** The shards divide this size, which is that of a default segment. */
  private static final long SHARED_BYTES = 64L << 20;

  private static final long MIN_BYTES = 1L << 20;
  private static final int MIN_RECORDS = 16;

  /**
   * Returns the sharded log.
   *
   * @throws UsageException if it is replicated, or its provider allows only one instance
   */
  public LogSpec of(LogSpec log) {
    if (shards == 1) {
      return log;
    }
    if (log.replication().isPresent()) {
      throw new UsageException(NO_REPLICAS);
    }
    if (log.provider().filter(it -> !it.allowsSeveralInstances()).isPresent()) {
      throw new UsageException(
          "log '%s' can't be sharded, because it is opened only one instance at a time; if several can be open, return true from allowsSeveralInstances() in its provider"
              .formatted(log.name()));
    }
    return log.options().map(it -> LogSpec.of(log.name(), fitted(it))).orElse(log).onShards(shards);
  }

  /** Returns the refusal of more shards than there are writers. */
  public static UsageException withoutWriters(long shards) {
    return new UsageException(
        "%1$s shards need at least %1$s writers, which are divided among them; use --writers %1$s, or fewer shards"
            .formatted(shards));
  }

  private WalOptions fitted(WalOptions options) {
    long maxBytes =
        Long.highestOneBit(
            Math.max(SHARED_BYTES / shards, Math.max(MIN_BYTES, MIN_RECORDS * recordBytes)));
    Map<String, Long> limits =
        new HashMap<>(Map.of("segmentBytes", maxBytes, "bufferBytes", maxBytes));
    if (options.variant().fileMethod() != null && options.variant().fileMethod().direct()) {
      limits.put("groupCapBytes", maxBytes / 4); // each group in flight has a buffer
    }
    limits.keySet().removeAll(fixed);
    Map<String, String> settings = new HashMap<>(options.settings());
    limits.forEach((name, max) ->
        settings.put(name, Long.toString(Math.min(max, Long.parseLong(settings.get(name))))));
    return WalOptions.of(settings);
  }

  /**
   * Returns options with which all shards together keep as much log as one bounded store does.
   * Writers wait for a snapshot after {@code roomRecords}, so these must start one even if a mix of
   * sizes made them small.
   */
  public static StoreOptions boundedStore(int shards, long storedBytes, long roomRecords) {
    return shards == 1
        ? StoreOptions.BOUNDED
        : StoreOptions.MANUAL
            .withSnapshotEveryBytes(Math.max(SHARED_BYTES, storedBytes) / shards)
            .withSnapshotEveryRecords(roomRecords / shards);
  }
}
