package org.ackmark.powerloss;

import java.nio.file.FileStore;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileStoreAttributeView;
import org.ackmark.wal.sim.SimDisk;

/**
 * Reports the total and free space of the simulated disk. Free space is the capacity minus the
 * allocated blocks.
 */
final class DiskStore extends FileStore {
  /** The size reported if no capacity is set; small enough to avoid overflow in callers. */
  private static final long UNLIMITED_BYTES = 1L << 40;

  private final SimDisk disk;

  DiskStore(SimDisk disk) {
    this.disk = disk;
  }

  @Override
  public String name() {
    return PowerLossFileSystem.SCHEME;
  }

  @Override
  public String type() {
    return PowerLossFileSystem.SCHEME;
  }

  @Override
  public boolean isReadOnly() {
    return false;
  }

  @Override
  public long getTotalSpace() {
    long capacityBytes = disk.faults().capacityBytes();
    return capacityBytes == Long.MAX_VALUE
        ? UNLIMITED_BYTES
        : capacityBytes - capacityBytes % getBlockSize();
  }

  @Override
  public long getUsableSpace() {
    return Math.max(0, getTotalSpace() - disk.usedBytes());
  }

  @Override
  public long getUnallocatedSpace() {
    return getUsableSpace();
  }

  @Override
  public long getBlockSize() {
    return disk.blockBytes();
  }

  @Override
  public boolean supportsFileAttributeView(Class<? extends FileAttributeView> type) {
    return DiskAttributeView.NAMES.containsKey(type);
  }

  @Override
  public boolean supportsFileAttributeView(String name) {
    return DiskAttributeView.NAMES.containsValue(name);
  }

  @Override
  public <V extends FileStoreAttributeView> V getFileStoreAttributeView(Class<V> type) {
    return null;
  }

  @Override
  public Object getAttribute(String attribute) {
    return switch (attribute) {
      case "totalSpace" -> getTotalSpace();
      case "usableSpace", "unallocatedSpace" -> getUsableSpace();
      default ->
          throw new UnsupportedOperationException(
              "attribute=%s: only totalSpace, usableSpace and unallocatedSpace are supported"
                  .formatted(attribute));
    };
  }

  @Override
  public String toString() {
    return "/ (" + name() + ")";
  }
}
