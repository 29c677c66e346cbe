package org.ackmark.bench.trace;

import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Models the file descriptor table of a traced process, excluding pipes and sockets. Not
 * thread-safe.
 */
final class DescriptorTable {
  private static final int STANDARD_ERROR = 2;
  private static final long SHELL_DESCRIPTORS = 32;

  private record Slot(OpenFile file, boolean closesOnExec) {}

  private final NavigableMap<Long, Slot> slots = new TreeMap<>();

  /** Returns the file of a descriptor; null if it has none that is known. */
  OpenFile get(long descriptor) {
    Slot slot = slots.get(descriptor);
    return slot == null ? null : slot.file();
  }

  /**
   * Returns a descriptor of the same file that is likely to stay open. A shell redirects a standard
   * stream only for the moment of a write.
   */
  int lasting(int descriptor) {
    OpenFile file = descriptor > STANDARD_ERROR ? null : get(descriptor);
    return file == null
        ? descriptor
        : slots.headMap(SHELL_DESCRIPTORS, false).descendingKeySet().stream()
            .filter(each -> file.equals(get(each)))
            .findFirst()
            .orElseThrow()
            .intValue();
  }

  /** Gives a descriptor a file, or null for one that is not known. */
  void put(long descriptor, OpenFile file, boolean closesOnExec) {
    if (file == null) {
      slots.remove(descriptor);
    } else {
      slots.put(descriptor, new Slot(file, closesOnExec));
    }
  }

  /** Closes a range of descriptors, including both ends. */
  void close(long first, long last) {
    slots.subMap(first, true, last, true).clear();
  }

  /** Sets whether a range of descriptors is closed when another program starts. */
  void closeOnExec(long first, long last, boolean closes) {
    slots.subMap(first, true, last, true).replaceAll((_, slot) -> new Slot(slot.file(), closes));
  }

  DescriptorTable copy() {
    DescriptorTable copy = new DescriptorTable();
    copy.slots.putAll(slots);
    return copy;
  }

  /** Returns the table after {@code execve}, which is not shared with any other process. */
  DescriptorTable afterExec() {
    DescriptorTable next = copy();
    next.slots.values().removeIf(Slot::closesOnExec);
    return next;
  }
}
