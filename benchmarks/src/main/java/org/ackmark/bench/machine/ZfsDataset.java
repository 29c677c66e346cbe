package org.ackmark.bench.machine;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.ackmark.bench.process.Tool;

/** Follows a sync into ZFS, which shows neither its settings nor its disks in the mount table. */
final class ZfsDataset {
  static final String TYPE = "zfs";

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private ZfsDataset() {}

  static SyncPath follow(String dataset) {
    List<String> command = List.of("zfs", "get", "-H", "-o", "value", "--", "sync", dataset);
    try {
      return follow(dataset, Tool.of(command, TIMEOUT).runAsIo().strip());
    } catch (IOException e) {
      return follow(dataset, "unknown");
    }
  }

  static SyncPath follow(String dataset, String sync) {
    return sync.equals("disabled")
        ? SyncPath.droppedBy(
            TYPE,
            "the ZFS dataset " + dataset + " has sync=disabled",
            "run zfs set sync=standard " + dataset)
        : SyncPath.lostAt(
            TYPE,
            "/sys lists no disks for the ZFS dataset " + dataset,
            "check its property 'sync', and run ackmark doctor while the pool is idle");
  }
}
