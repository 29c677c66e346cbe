package org.ackmark.bench.crash.power;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.results.model.Phrases;

/**
 * Finds files whose old content is replaced by unsynced data, by a rename or after a truncation. By
 * default ext4 writes such data early, which hides a missing sync that other file systems expose.
 * The replacement alone is no fault, because the file may not matter. Pure.
 */
final class HiddenReplacements {
  private static final String OPTION = "noauto_da_alloc";

  /** The file system that hides nothing, in words. */
  static final String WHERE = "ext4 mounted with " + OPTION;

  private HiddenReplacements() {}

  static boolean areShownBy(TestedFileSystem testedFs) {
    return testedFs.mountOptions().contains(OPTION);
  }

  /** Returns mount options that show the replacements of a run; empty if none may be hidden. */
  static Optional<String> optionsToShow(CrashableRun run) {
    TestedFileSystem testedFs = run.testedFs();
    return Optional.of(Phrases.joined(",", testedFs.mountOptions(), OPTION))
        .filter(_ -> testedFs.type() == FileSystemType.EXT4 && !areShownBy(testedFs))
        .filter(_ -> !run.calls().gaps().isEmpty() || areAmong(run.calls().list()));
  }

  private static boolean areAmong(List<FileCall> calls) {
    Set<Long> unsynced = new HashSet<>();
    Set<Long> truncated = new HashSet<>();
    for (FileCall call : calls.stream().filter(it -> !it.failed()).toList()) {
      switch (call.kind()) {
        // Writes through io_uring or a mapping are not seen.
        case CREATE, WRITE, MAP -> unsynced.add(call.file());
        case TRUNCATE -> {
          if (call.length() == 0) {
            unsynced.add(call.file());
            truncated.add(call.file());
          }
        }
        case SYNC -> {
          unsynced.remove(call.file());
          truncated.remove(call.file());
        }
        case SYNC_ALL -> {
          unsynced.clear();
          truncated.clear();
        }
        default -> {}
      }
      if ((call.has(FileCall.Flag.REPLACES) && unsynced.contains(call.file()))
          || (call.kind() == FileCall.Kind.SYNC && !truncated.isEmpty())) {
        return true;
      }
    }
    return !truncated.isEmpty();
  }
}
