package org.ackmark.quorum.log;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.ackmark.wal.sim.SimDisk;

/** Faults after Ganesan and others, "Redundancy does not imply fault tolerance" (FAST 2017). */
enum SimDamage {
  REMOVED,
  EMPTIED,
  SHORTENED,
  FLIPPED;

  /** Damages a file durably, within the bytes that are in use, and often near their end. */
  void apply(SimDisk disk, String name, SplittableRandom random) throws IOException {
    byte[] content = disk.contents(name);
    int used = content.length;
    while (used > 0 && content[used - 1] == 0) {
      used--;
    }
    if (this == REMOVED || used == 0) {
      disk.delete(name);
      disk.sync();
      return;
    }
    int offset = used - 1 - random.nextInt(random.nextBoolean() ? used : Math.min(used, 200));
    if (this == FLIPPED) {
      disk.corrupt(name, offset, random.nextInt(Byte.SIZE));
    } else {
      disk.truncate(name, this == EMPTIED ? 0 : offset);
    }
  }

  static List<String> files(SimDisk disk, String prefix) throws IOException {
    return disk.list().stream().filter(name -> name.startsWith(prefix)).sorted().toList();
  }

  static String snapshotName(long lsn) {
    return String.format(Locale.ROOT, "snapshot-%020d", lsn);
  }
}
