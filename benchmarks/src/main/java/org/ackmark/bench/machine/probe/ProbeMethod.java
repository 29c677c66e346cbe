package org.ackmark.bench.machine.probe;

import java.util.Arrays;
import java.util.Optional;
import org.ackmark.bench.input.Label;
import org.ackmark.wal.io.FileMethod;

/** The I/O methods that the disk probe measures, such as a write followed by {@code fdatasync}. */
public enum ProbeMethod implements Label {
  FDATASYNC("write + fdatasync", FileMethod.FDATASYNC, Layout.ZEROED, true),
  FSYNC("write + fsync", FileMethod.FSYNC, Layout.ZEROED, true),
  DSYNC("write O_DSYNC", FileMethod.DSYNC, Layout.ZEROED, true),
  DIRECT_DSYNC("write O_DIRECT|O_DSYNC", FileMethod.DIRECT_DSYNC, Layout.ZEROED, true),
  DIRECT_FDATASYNC("write O_DIRECT + fdatasync", FileMethod.DIRECT, Layout.ZEROED, true),
  MMAP_MSYNC("store + msync", FileMethod.MAPPED, Layout.ZEROED, true),
  APPEND_FDATASYNC("growing file + fdatasync", FileMethod.FDATASYNC, Layout.GROWING, true),
  FALLOCATED_FDATASYNC(
      "unwritten blocks + fdatasync", FileMethod.FDATASYNC, Layout.UNWRITTEN, true),
  WRITE_ONLY("write, not synced", FileMethod.FDATASYNC, Layout.ZEROED, false),
  DIRECT_UNSYNCED("write O_DIRECT, not synced", FileMethod.DIRECT, Layout.ZEROED, false);

  /** The state of a file's blocks before the measured writes. */
  enum Layout {
    /** Zero-filled and synced; overwritten cyclically. */
    ZEROED,
    /** Not allocated: every write extends the file. */
    GROWING,
    /** Reserved with {@code fallocate}, never written: every write changes the file's metadata. */
    UNWRITTEN
  }

  private final String words;
  private final FileMethod fileMethod;
  private final Layout layout;
  private final boolean durable;

  ProbeMethod(String words, FileMethod fileMethod, Layout layout, boolean durable) {
    this.words = words;
    this.fileMethod = fileMethod;
    this.layout = layout;
    this.durable = durable;
  }

  public String words() {
    return words;
  }

  public FileMethod fileMethod() {
    return fileMethod;
  }

  public boolean durable() {
    return durable;
  }

  public static Optional<ProbeMethod> labelled(String label) {
    return Arrays.stream(values()).filter(m -> m.label().equals(label)).findFirst();
  }

  Layout layout() {
    return layout;
  }

  /** Returns whether an operation ends with a call that syncs; {@code O_DSYNC} writes need none. */
  boolean callsSync() {
    return durable && !fileMethod.syncsOnWrite();
  }
}
