package org.ackmark.bench.machine.doctor;

import java.util.Optional;
import org.ackmark.bench.machine.Mount;

/**
 * Checks that the benchmark directory's file system makes synced data durable, and that its type
 * and mount options are typical for a database server.
 */
final class FileSystemChecks {
  private FileSystemChecks() {}

  private static boolean is(ExaminedMachine s, String type) {
    return s.directory().fileSystem().equals(type);
  }

  private static String type(ExaminedMachine s) {
    return "file system type " + s.directory().fileSystem();
  }

  /** Checks the type, because {@code O_DIRECT} and syncs succeed on tmpfs too. */
  static Symptom memory(ExaminedMachine s) {
    return s.directory().mount().map(Mount::memory).orElse(false)
        ? Symptom.refusal(
            "the directory is in memory: no write reaches a disk",
            type(s),
            "use --dir to choose a directory on the disk that you want to measure")
        : Symptom.fine("not an in-memory file system", type(s));
  }

  static Symptom overlay(ExaminedMachine s) {
    boolean overlay = is(s, "overlay") || is(s, "aufs");
    return overlay
        ? Symptom.warning(
            "the directory is on an overlay file system, as is common in containers",
            type(s),
            "mount a host volume and pass its path to --dir")
        : Symptom.fine("not an overlay file system", type(s));
  }

  static Symptom remote(ExaminedMachine s) {
    return s.directory().mount().map(Mount::remote).orElse(false)
        ? Symptom.warning(
            "the directory is on a network or FUSE file system",
            type(s),
            "choose a local disk, unless you want to measure this file system")
        : Symptom.fine("a local file system", type(s));
  }

  static Symptom journal(ExaminedMachine s) {
    Optional<Boolean> journal = s.directory().journal();
    if (journal.isEmpty()) {
      return is(s, "ext4") ? Symptom.unknown("ext4 journal") : Symptom.fine("not ext4", type(s));
    }
    return journal.get()
        ? Symptom.fine("ext4 has a journal", "journal_task names a process")
        : Symptom.warning(
            "ext4 has no journal",
            "journal_task=<none>",
            "unmount the file system and add a journal with tune2fs -j, unless your production"
                + " servers also run without a journal");
  }

  static Symptom dataJournal(ExaminedMachine s) {
    return s.mountedWith("data=journal")
        ? Symptom.warning(
            "all data goes through the journal",
            "data=journal is set",
            "unmount it, and mount it with data=ordered, unless you want to measure data"
                + " journalling")
        : Symptom.fine("file data is not journalled", "data=journal is not set");
  }

  static Symptom barriers(ExaminedMachine s) {
    boolean off = s.mountedWith("nobarrier") || s.mountedWith("barrier=0");
    if (off && s.syncPath().verdict().passed()) {
      return Symptom.fine("write barriers are not needed", "the device has no volatile cache");
    }
    return off
        ? Symptom.warning(
            "syncs do not flush the disk cache: a power loss can lose acknowledged writes",
            "nobarrier or barrier=0 is set",
            "mount with the option barrier; for ext4, tune2fs -l shows whether the superblock"
                + " disables it")
        : Symptom.fine(
            "this mount does not disable write barriers", "neither nobarrier nor barrier=0 is set");
  }

  static Symptom discard(ExaminedMachine s) {
    if (s.mountedWith("discard=async")) {
      return Symptom.note(
          "deleting a file sends discard requests later, in the background",
          "mount option discard=async is set",
          "no sync waits for them; to rule out their effect on the device, mount with nodiscard");
    }
    return s.mountedWith("discard") || s.mountedWith("discard=sync")
        ? Symptom.warning(
            "deleting a file sends discard requests to the device",
            "mount option discard is set",
            "unmount it, mount it with nodiscard, and run fstrim between runs")
        : Symptom.fine(
            "deleting a file sends no discard requests", "mount option discard is not set");
  }

  static Symptom direct(ExaminedMachine s) {
    if (s.trials().directRefusal().isPresent()) {
      return Symptom.warning(
          "O_DIRECT is not supported: direct I/O methods will be skipped",
          s.trials().directRefusal().get(),
          "use ext4 or xfs on Linux to measure direct I/O");
    }
    return s.trials().directCached()
        ? Symptom.warning(
            "O_DIRECT is accepted, but writes still go through the page cache",
            "a page remained cached after an O_DIRECT write",
            "choose ext4 (without data=journal) or xfs to measure direct I/O")
        : Symptom.fine("O_DIRECT", "not rejected by the file system");
  }

  static Symptom preparation(ExaminedMachine s) {
    return s.directory().mount().map(Mount::copiesOnWrite).orElse(false)
        ? Symptom.note(
            "the file system is copy-on-write, so zero-filling log files in advance only wastes"
                + " time",
            type(s),
            "Ackmark preallocates log files instead; expect each sync to write block metadata too")
        : Symptom.fine("log files can be zero-filled in advance", type(s));
  }
}
