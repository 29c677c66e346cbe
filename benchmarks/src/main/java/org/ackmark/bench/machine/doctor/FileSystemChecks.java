package org.ackmark.bench.machine.doctor;

import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.ackmark.bench.machine.Mount;

/** Checks whether the file system keeps synced data, and is one that storage systems run on. */
final class FileSystemChecks {
  private FileSystemChecks() {}

  static Map<String, Function<ExaminedMachine, Symptom>> all() {
    return Map.of(
        "D02", FileSystemChecks::memory,
        "D05", FileSystemChecks::overlay,
        "D06", FileSystemChecks::remote,
        "D08", FileSystemChecks::journal,
        "D09", FileSystemChecks::dataJournal,
        "D10", FileSystemChecks::barriers,
        "D17", FileSystemChecks::discard,
        "D19", FileSystemChecks::direct,
        "D38", FileSystemChecks::preparation);
  }

  private static boolean is(ExaminedMachine s, String type) {
    return s.directory().fileSystem().equals(type);
  }

  /** Checks the type, because {@code O_DIRECT} and syncs succeed on tmpfs too. */
  private static Symptom memory(ExaminedMachine s) {
    String evidence = "file system type " + s.directory().fileSystem();
    return s.directory().mount().map(Mount::memory).orElse(false)
        ? Symptom.refusal(
            "the directory is in memory: no write reaches a disk",
            evidence,
            "choose a directory on the disk to measure with --dir")
        : Symptom.fine("not in memory", evidence);
  }

  private static Symptom overlay(ExaminedMachine s) {
    boolean overlay = is(s, "overlay") || is(s, "aufs");
    String evidence = "file system type " + s.directory().fileSystem();
    return overlay
        ? Symptom.warning(
            "an overlay file system, as containers have, lies above the disk",
            evidence,
            "mount a volume of the host and give it with --dir")
        : Symptom.fine("no overlay", evidence);
  }

  private static Symptom remote(ExaminedMachine s) {
    String evidence = "file system type " + s.directory().fileSystem();
    return s.directory().mount().map(Mount::remote).orElse(false)
        ? Symptom.warning(
            "the files are on a network, or served by a user process",
            evidence,
            "choose a local disk, unless you want to measure this one")
        : Symptom.fine("a local file system", evidence);
  }

  private static Symptom journal(ExaminedMachine s) {
    Optional<Boolean> journal = s.directory().journal();
    if (journal.isEmpty()) {
      return is(s, "ext4")
          ? Symptom.unknown("journal of ext4")
          : Symptom.fine("not ext4", "file system type " + s.directory().fileSystem());
    }
    return journal.get()
        ? Symptom.fine("ext4 keeps a journal", "journal_task names a process")
        : Symptom.warning(
            "ext4 keeps no journal",
            "journal_task=<none>",
            "unmount it and add one with tune2fs -j, unless the servers that you measure for have"
                + " none either");
  }

  private static Symptom dataJournal(ExaminedMachine s) {
    return s.mountedWith("data=journal")
        ? Symptom.warning(
            "all data goes through the journal",
            "data=journal is in force",
            "mount with data=ordered, unless you want to measure this")
        : Symptom.fine("data is written once", "data=journal is not in force");
  }

  private static Symptom barriers(ExaminedMachine s) {
    boolean off = s.mountedWith("nobarrier") || s.mountedWith("barrier=0");
    return off
        ? Symptom.warning(
            "syncs send no flush: a power failure loses what was acknowledged",
            "nobarrier or barrier=0 is in force",
            "mount with barrier=1; tune2fs -l shows whether the superblock says otherwise")
        : Symptom.fine("barriers are on", "neither nobarrier nor barrier=0 is in force");
  }

  private static Symptom discard(ExaminedMachine s) {
    return s.mountedWith("discard")
        ? Symptom.warning(
            "deleting a file causes work on the device",
            "discard is in force",
            "mount with nodiscard and run fstrim between runs")
        : Symptom.fine("no discard while files are deleted", "discard is not in force");
  }

  private static Symptom direct(ExaminedMachine s) {
    if (s.trials().directRefusal().isPresent()) {
      return Symptom.warning(
          "O_DIRECT is refused: direct methods will be skipped",
          s.trials().directRefusal().get(),
          "measure them on Linux, on ext4 or xfs");
    }
    return s.trials().directCached()
        ? Symptom.warning(
            "O_DIRECT is taken, but goes through the page cache: direct methods are buffered ones",
            "a page stayed in the cache while it was written directly",
            "choose ext4 (without data=journal) or xfs to measure them")
        : Symptom.fine("O_DIRECT", "not refused");
  }

  private static Symptom preparation(ExaminedMachine s) {
    String evidence = "file system type " + s.directory().fileSystem();
    return s.directory().mount().map(Mount::copiesOnWrite).orElse(false)
        ? Symptom.note(
            "each write goes to new blocks: filling a file with zeros takes time and brings"
                + " nothing",
            evidence,
            "the log reserves blocks instead; each sync has to record where they are")
        : Symptom.fine("blocks can be prepared", evidence);
  }
}
