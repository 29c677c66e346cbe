package org.ackmark.wal.segment;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;

/**
 * An empty file in a log's directory, whose name says where one backup ends. The {@link Lineage}
 * does not forget the origin of that record. The file proves nothing by itself: if it is lost or
 * wrong, an update may be refused, but none is accepted because of it.
 *
 * @param backup the ID of the backup's own log
 */
record BackupPoint(UUID backup, long lsn) {
  /** Each may take two of the lineage's runs, and nobody reports a backup that was deleted. */
  private static final int MAX_POINTS = 50;

  private static final Pattern NAME =
      Pattern.compile("backup-([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})-(0|[1-9]\\d{0,17})");

  static Optional<BackupPoint> named(String name) {
    return Optional.of(NAME.matcher(name))
        .filter(Matcher::matches)
        .map(it -> new BackupPoint(UUID.fromString(it.group(1)), Long.parseLong(it.group(2))));
  }

  private String name() {
    return "backup-" + backup + "-" + lsn;
  }

  private static Stream<BackupPoint> newestFirst(List<String> names) {
    return names.stream()
        .flatMap(name -> named(name).stream())
        .sorted(Comparator.comparingLong(BackupPoint::lsn).reversed());
  }

  static List<Long> lsns(List<String> names) {
    return newestFirst(names).limit(MAX_POINTS).map(BackupPoint::lsn).toList();
  }

  /**
   * Creates the file, and deletes this backup's others, except that of {@code keptLsn}. It does not
   * sync, because a failed sync of the directory would have to fail the log.
   */
  void store(Disk disk, long keptLsn) throws IOException {
    List<String> names = disk.list();
    if (!names.contains(name())) {
      disk.create(name(), FileMethod.FDATASYNC).close();
    }
    int others = 0;
    for (BackupPoint point : newestFirst(names).toList()) {
      boolean outdated =
          point.backup.equals(backup)
              ? point.lsn != lsn && point.lsn != keptLsn
              : ++others >= MAX_POINTS;
      if (outdated) {
        disk.delete(point.name());
      }
    }
  }
}
