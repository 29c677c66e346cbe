package org.ackmark.bench.crash.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.ackmark.wal.sim.SimDisk;

/** The bytes of all files of a log after a crash, before recovery. Immutable. */
public record Contents(Map<String, byte[]> files) {
  private static final long MIX = 0x9E3779B97F4A7C15L;

  public static Contents of(SimDisk disk) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    for (String name : disk.list()) {
      files.put(name, disk.contents(name));
    }
    return new Contents(files);
  }

  /** Copies the files in a directory, with their relative paths. */
  public static Contents of(Path directory) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put(directory.relativize(file).toString(), Files.readAllBytes(file));
      }
    }
    return new Contents(files);
  }

  /** Returns a hash of 64 bits over names and bytes. */
  public long hash() {
    long hash = files.size();
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      long bytes =
          sum(new CRC32C(), file.getValue()) << Integer.SIZE ^ sum(new CRC32(), file.getValue());
      hash = (hash ^ file.getKey().hashCode()) * MIX;
      hash = (hash ^ hash >>> Integer.SIZE ^ bytes) * MIX;
    }
    return hash;
  }

  private static long sum(Checksum checksum, byte[] bytes) {
    checksum.update(bytes);
    return checksum.getValue();
  }
}
