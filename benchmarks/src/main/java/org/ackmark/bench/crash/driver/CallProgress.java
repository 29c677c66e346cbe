package org.ackmark.bench.crash.driver;

import java.nio.file.Path;
import java.util.BitSet;
import org.ackmark.bench.crash.lab.ProcessTree;

/**
 * Counts the signs that a driver's call advances: storage I/O, a new offset in one of its files, or
 * a new line of output. A repeated sign does not count, because an endless loop gives those too.
 * Thread-safe.
 */
final class CallProgress {
  /** Bounds the memory to 128 KiB. Colliding signs count as one. */
  private static final int HASHES = 1 << 20;

  private final BitSet seen = new BitSet();
  private int count;

  synchronized void add(String sign) {
    int hash = Math.floorMod(sign.hashCode(), HASHES);
    if (!seen.get(hash)) {
      if (++count % (HASHES / 2) == 0) {
        seen.clear(); // a full set would hide all further progress
      }
      seen.set(hash);
    }
  }

  /** Adds the signs that the processes show now, and returns the number of all signs so far. */
  synchronized long count(ProcessTree processes, Path directory) {
    add("storage " + processes.storageBytes());
    processes.offsetsIn(directory).forEach(this::add);
    return count;
  }
}
