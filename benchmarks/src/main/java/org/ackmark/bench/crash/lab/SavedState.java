package org.ackmark.bench.crash.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.results.store.json.PlainJson;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.wal.sim.SimDisk;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * A log's files after a crash, saved with the settings needed to rerun recovery. Stored as a
 * directory that contains {@code state.json} and a {@code files} subdirectory, which only its owner
 * can read. Immutable.
 *
 * @param neededLsn the LSN up to which recovery must find every record
 */
public record SavedState(TestedLog subject, RecordScript script, long neededLsn, String found) {
  private static final JsonMapper JSON =
      PlainJson.MAPPER.rebuild().enable(SerializationFeature.INDENT_OUTPUT).build();
  private static final String DESCRIPTION = "state.json";
  private static final String FILES = "files";

  public void save(Path folder, Map<String, byte[]> files) throws IOException {
    Path data = Files.createDirectories(folder.resolve(FILES));
    Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwx------"));
    new Contents(files).writeTo(data);
    String said = Redactor.patternsOnly().hidingWordsOf(List.of(), List.of()).redact(found);
    Files.write(
        folder.resolve(DESCRIPTION),
        JSON.writeValueAsBytes(new SavedState(subject, script, neededLsn, said)));
  }

  public static boolean isAt(Path folder) {
    return Files.isRegularFile(folder.resolve(DESCRIPTION));
  }

  /**
   * Reads a state from {@link #save}, without its files.
   *
   * @throws IOException if it can't be read; the message is for the user
   */
  public static SavedState read(Path folder) throws IOException {
    Path file = folder.resolve(DESCRIPTION);
    try {
      return JSON.readValue(Files.readAllBytes(file), SavedState.class);
    } catch (JacksonException e) {
      throw new IOException(
          file + " is not a valid crash state file: " + e.getOriginalMessage(), e);
    }
  }

  /**
   * Repeats the recovery with a copy of the files.
   *
   * @param scratch empty directory for the copy
   */
  public RecoveryFinding again(Path folder, Path scratch) throws IOException {
    Contents.of(folder.resolve(FILES)).writeTo(scratch);
    RecoveryFinding again = subject.inspect(scratch, script);
    return again.reaching(
        neededLsn,
        () ->
            "the recovered log ends at lsn=%s, but must reach lsn=%s"
                .formatted(again.lsn(), neededLsn));
  }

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
      for (Path file : DirectoryTrees.files(directory)) {
        files.put(directory.relativize(file).toString(), Files.readAllBytes(file));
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

    private void writeTo(Path directory) throws IOException {
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        Path target = directory.resolve(file.getKey());
        Files.createDirectories(target.getParent());
        Files.write(target, file.getValue());
      }
    }

    private static long sum(Checksum checksum, byte[] bytes) {
      checksum.update(bytes);
      return checksum.getValue();
    }
  }
}
