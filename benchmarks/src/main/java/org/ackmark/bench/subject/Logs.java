package org.ackmark.bench.subject;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.ackmark.bench.process.ClassPath;
import org.ackmark.bench.replicas.Disks;
import org.ackmark.wal.Wal;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.spi.ForeignWal;
import org.ackmark.wal.spi.LogProvider;

/** Opens the log of an assignment: a variant, or a foreign log. */
public final class Logs {
  /**
   * The system property for logs that make their files beforehand; see {@link LogProvider#open}.
   */
  public static final String LIKELY_BYTES = "ackmark.likelyBytes";

  private Logs() {}

  /** Returns the foreign logs whose classes this program can load, in all their settings. */
  public static List<LogProvider> foreign() {
    return providers()
        .flatMap(log -> Stream.of(List.of(log), log.otherSettings(), log.tunings()))
        .flatMap(List::stream)
        .toList();
  }

  private static Stream<LogProvider> providers() {
    return ServiceLoader.load(LogProvider.class, ClassPath.loader()).stream()
        .map(ServiceLoader.Provider::get);
  }

  /**
   * Returns the foreign logs in the jars and folders that were added to the class path, without
   * their other settings and without controls.
   */
  public static List<LogProvider> added() {
    return providers()
        .filter(log -> ClassPath.isAdded(log.getClass()) && !log.isControl())
        .toList();
  }

  public static Optional<LogProvider> foreign(String name) {
    return foreign().stream().filter(p -> p.name().equals(name)).findFirst();
  }

  /** Returns the disk of a folder, slowed if this JVM has a handicap. */
  public static Disk disk(Path directory) throws IOException {
    Disk disk = new PosixDisk(directory);
    return Handicap.GIVEN.slowed(disk).orElse(disk);
  }

  /** Opens a single log in a folder; a foreign one does not use {@code disks}. */
  public static Wal open(MeasuredLog measured, Path folder, Disks disks) throws IOException {
    String name = measured.foreignLog();
    if (name == null) {
      return Wal.open(disks.in(folder), measured.options());
    }
    LogProvider provider =
        foreign(name).orElseThrow(() -> new IllegalArgumentException("no provider of log=" + name));
    return new ForeignWal(provider, provider.open(Files.createDirectories(folder)));
  }
}
