package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.process.ClassPath;
import org.ackmark.bench.process.OwnLogSource;
import org.ackmark.bench.process.Plugin;
import org.ackmark.results.judge.crash.CrashClass;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Flaws that need no crash, but a large file or a removal. The logs do not sync, to save time. */
class CleanRestartsIT {
  private static final String HEADER = "int length = in.readInt();";
  @TempDir private Path folder;

  @AfterEach
  void forget() {
    ClassPath.add(List.of());
  }

  private List<String> groups(OwnLogSource source) throws IOException {
    Path classes =
        source
            .with("attempt(() -> file.getFD().sync());", "")
            .compile(Files.createTempDirectory(folder, "classes"));
    ClassPath.add(List.of(new Plugin(List.of(classes), List.of())));
    CrashNotes notes = new CrashNotes(_ -> {}, _ -> {});
    CrashTally row = new CrashTally();
    notes.restarts.test(
        TestedLog.foreign("my-log"),
        folder.resolve("log"),
        folder.resolve("failed"),
        "ext4",
        Map.of(CrashClass.KILL, row));
    assertEquals(notes.failures().size(), row.tried());
    return notes.failures().stream().map(it -> it.group().name()).toList();
  }

  @Test
  void shouldFindAndSaveAHeaderThatCrossesTheEndOfALargeBuffer() throws IOException {
    String crosses = "if (end < 4 << 20 && end + 12 > 4 << 20) break;";
    assertEquals(
        List.of("restart:missing-records"),
        groups(OwnLogSource.template().with(HEADER, crosses + HEADER)));
    Path state = folder.resolve("failed/kill-my-log-1");
    assertFalse(SavedState.read(state).again(state, folder.resolve("again")).valid());
  }

  @Test
  void shouldFindALogThatRemovesOneRecordTooMany() throws IOException {
    assertEquals(List.of("restart:lost-commits"), groups(OwnLogSource.removing(1)));
  }

  @Test
  void shouldPassALogThatRemovesWhatItMay() throws IOException {
    assertEquals(List.of(), groups(OwnLogSource.removing(0)));
  }

  @Test
  void shouldStillReadALogThatRefusesToGrow() throws IOException {
    String copy = "record.get(bytes);";
    OwnLogSource small =
        OwnLogSource.template()
            .with(copy, copy + "if (file.length() > 2 << 20) throw new IOException(\"full\");");
    assertEquals(List.of(), groups(small));
    assertEquals(
        List.of("restart:missing-records"),
        groups(small.with(HEADER, "if (end > 1 << 20) break;" + HEADER)));
  }
}
