package org.ackmark.powerloss;

import java.util.HashMap;
import java.util.Map;
import org.ackmark.wal.sim.SimDisk;

/**
 * Maps simulated file IDs to their permissions, timestamps and link targets. This metadata always
 * survives a simulated power loss. Guarded by the file system lock.
 */
final class MetadataTable {
  private final Map<Long, Metadata> byId = new HashMap<>();

  MetadataTable copy() {
    MetadataTable copy = new MetadataTable();
    copy.byId.putAll(byId);
    return copy;
  }

  Metadata get(SimDisk.Entry entry) {
    return byId.computeIfAbsent(entry.id(), id -> Metadata.ofUnknown(entry.isDirectory()));
  }

  void put(SimDisk.Entry entry, Metadata metadata) {
    byId.put(entry.id(), metadata);
  }

  /** Notes that a file's contents, or the names in a directory, changed now. */
  void touch(SimDisk.Entry entry) {
    put(entry, get(entry).withTimes(Metadata.now(), null));
  }
}
