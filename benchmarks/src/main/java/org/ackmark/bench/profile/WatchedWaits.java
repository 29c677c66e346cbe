package org.ackmark.bench.profile;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.ackmark.results.judge.watch.BlindSpot;
import org.ackmark.results.judge.watch.FileFamily;
import org.ackmark.results.judge.watch.SyncMethod;
import org.ackmark.results.judge.watch.WatchResult;

/**
 * Finds waits for the disk that a workload can't express, so that a check must not pass. Has no
 * side effects.
 */
final class WatchedWaits {
  /** Databases start some write-back in the background, which keeps no commit waiting. */
  private static final double MIN_SHARE = 0.1;

  private WatchedWaits() {}

  /** Returns a phrase for each kind of such waits on the disk of the log. */
  static List<String> notImitated(WatchResult watched, FileFamily log) {
    List<String> phrases = new ArrayList<>();
    List<FileFamily> beside =
        watched.families().stream().filter(f -> Objects.equals(f.disk(), log.disk())).toList();
    if (waitsForWriteBack(List.of(log)) || waitsForWriteBack(beside)) {
      phrases.add("waits in sync_file_range, which are not imitated");
    }
    if (log.syncs().count() == 0) {
      if (log.syncedBy(SyncMethod.SYNCFS) || log.syncedBy(SyncMethod.SYNC)) {
        phrases.add("waits in sync or syncfs, which are not imitated");
      } else if (!log.methods().isEmpty()) {
        phrases.add("syncs of " + log.name() + " under another name, which are not imitated");
      }
      if (watched.has(BlindSpot.Cause.OPEN_FLAGS)) {
        phrases.add("the flags of openat2, which may make writes synchronous");
      }
    }
    return phrases;
  }

  private static boolean waitsForWriteBack(List<FileFamily> families) {
    long writeBackNs =
        families.stream().mapToLong(f -> Objects.requireNonNullElse(f.writeBackNs(), 0L)).sum();
    long otherNs =
        families.stream().mapToLong(f -> f.writes().totalNs() + f.syncs().totalNs()).sum();
    return writeBackNs > MIN_SHARE * (writeBackNs + otherNs);
  }
}
