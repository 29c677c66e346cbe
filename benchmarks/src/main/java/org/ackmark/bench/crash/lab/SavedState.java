package org.ackmark.bench.crash.lab;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The files of a log after a crash, and what is needed to repeat its recovery. Stored as a folder
 * with {@code state.json}, and the files in {@code files}. Immutable.
 *
 * @param neededLsn last record that must not be missing
 */
public record SavedState(TestedLog subject, RecordScript script, long neededLsn, String found) {
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();
  private static final String DESCRIPTION = "state.json";
  private static final String FILES = "files";

  public void save(Path folder, Map<String, byte[]> files) throws IOException {
    Files.createDirectories(folder.resolve(FILES));
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      Path target = folder.resolve(FILES).resolve(file.getKey());
      Files.createDirectories(target.getParent());
      Files.write(target, file.getValue());
    }
    Files.write(folder.resolve(DESCRIPTION), JSON.writeValueAsBytes(this));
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
      throw new IOException(file + " holds no crash state: " + e.getOriginalMessage(), e);
    }
  }

  /**
   * Repeats the recovery with a copy of the files.
   *
   * @param scratch empty folder for the copy
   */
  public RecoveryFinding again(Path folder, Path scratch) throws IOException {
    for (Map.Entry<String, byte[]> file : Contents.of(folder.resolve(FILES)).files().entrySet()) {
      Path target = scratch.resolve(file.getKey());
      Files.createDirectories(target.getParent());
      Files.write(target, file.getValue());
    }
    RecoveryFinding again = Inspection.of(() -> subject.open(scratch), script);
    return again.reaching(
        neededLsn, () -> "it ends at lsn=%s, but must hold %s".formatted(again.lsn(), neededLsn));
  }
}
