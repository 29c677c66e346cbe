package org.ackmark.bench.machine.probe;

import java.util.Arrays;
import java.util.Optional;
import org.ackmark.wal.io.FileMethod;

/** The I/O methods that the disk probe measures, such as a write followed by {@code fdatasync}. */
public enum ProbeMethod {
  FDATASYNC("fdatasync", "write + fdatasync", FileMethod.FDATASYNC, Layout.ZEROED, true),
  FSYNC("fsync", "write + fsync", FileMethod.FSYNC, Layout.ZEROED, true),
  DSYNC("dsync", "write O_DSYNC", FileMethod.DSYNC, Layout.ZEROED, true),
  DIRECT_DSYNC(
      "direct-dsync", "write O_DIRECT|O_DSYNC", FileMethod.DIRECT_DSYNC, Layout.ZEROED, true),
  DIRECT_FDATASYNC(
      "direct-fdatasync", "write O_DIRECT + fdatasync", FileMethod.DIRECT, Layout.ZEROED, true),
  MMAP_MSYNC("mmap-msync", "store + msync", FileMethod.MAPPED, Layout.ZEROED, true),
  APPEND_FDATASYNC(
      "append-fdatasync", "growing file + fdatasync", FileMethod.FDATASYNC, Layout.GROWING, true),
  FALLOCATED_FDATASYNC(
      "fallocated-fdatasync",
      "unwritten blocks + fdatasync",
      FileMethod.FDATASYNC,
      Layout.UNWRITTEN,
      true),
  WRITE_ONLY("write-only", "write, not synced", FileMethod.FDATASYNC, Layout.ZEROED, false),
  DIRECT_UNSYNCED(
      "direct-unsynced", "write O_DIRECT, not synced", FileMethod.DIRECT, Layout.ZEROED, false);

  /** The state of a file's blocks before the measured writes. */
  enum Layout {
    /** Zero-filled and synced; overwritten cyclically. */
    ZEROED,
    /** Not allocated: every write extends the file. */
    GROWING,
    /** Reserved with {@code fallocate}, never written: every write changes the file's metadata. */
    UNWRITTEN
  }

  private final String label;
  private final String words;
  private final FileMethod fileMethod;
  private final Layout layout;
  private final boolean durable;

  ProbeMethod(String label, String words, FileMethod fileMethod, Layout layout, boolean durable) {
    this.label = label;
    this.words = words;
    this.fileMethod = fileMethod;
    this.layout = layout;
    this.durable = durable;
  }

  public String label() {
    return label;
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
    return Arrays.stream(values()).filter(m -> m.label.equals(label)).findFirst();
  }

  Layout layout() {
    return layout;
  }

  /** Returns whether an operation ends with a call that syncs; {@code O_DSYNC} writes need none. */
  boolean callsSync() {
    return durable && !fileMethod.syncsOnWrite();
  }
}
