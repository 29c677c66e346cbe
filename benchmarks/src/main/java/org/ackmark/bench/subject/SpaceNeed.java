package org.ackmark.bench.subject;

import java.util.HashMap;
import java.util.Map;

/** Adds up how many bytes successive measurements need at once in a directory. For one thread. */
public final class SpaceNeed {
  private static final long MARGIN_BYTES = 64L << 20;

  private final Map<String, Long> bytes = new HashMap<>(); // by folder

  /** Adds the files of a measurement. They replace those of earlier ones in the same folder. */
  public void add(String folder, long folderBytes) {
    bytes.merge(folder, folderBytes, Math::max);
  }

  /** Returns the sum, including the probe's files and a margin. */
  public long bytes(long probeBytes) {
    return bytes.values().stream().mapToLong(Long::longValue).sum() + probeBytes + MARGIN_BYTES;
  }
}
