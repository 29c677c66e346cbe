package org.ackmark.bench.trace;

import java.util.OptionalInt;

/**
 * Checks in {@code /proc} whether the files that a program writes still have a name. The trace
 * shows neither deletions by other programs nor older hard links.
 *
 * <p>Events are read late, so the descriptor may belong to another file by the time of the check.
 * An answer therefore counts only when a later call finds the descriptor unchanged. Not
 * thread-safe.
 */
record DeletedFiles(RunningProcess program, NameTree names, ProgramListener listener) {
  private static final long INTERVAL_NS = 50_000_000;

  /** The answer of {@link RunningProcess#linksIfDeleted} at a time. */
  record Check(DescriptorTable table, long descriptor, OptionalInt links, long ns) {}

  /** Takes a write or a sync that began at this time, on a descriptor that is known. */
  void used(int thread, DescriptorTable table, int descriptor, long ns) {
    OpenFile file = table.get(descriptor);
    Check last = file.lastCheck;
    if (file.name.inode.special || (last != null && ns - last.ns() < INTERVAL_NS)) {
      return;
    }
    if (last != null
        && last.links().isPresent()
        && file.equals(last.table().get(last.descriptor()))) {
      names.detach(file.name);
      listener.linksCounted(file.name.inode.number, last.links().getAsInt(), last.ns());
    }
    int lasting = table.lasting(descriptor);
    OptionalInt links = program.linksIfDeleted(thread, lasting);
    file.lastCheck = new Check(table, lasting, links, System.nanoTime());
  }
}
