package org.ackmark.bench.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.input.TextFile;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The library and the commands read a file alike, however an editor has saved it. */
class SavedTunedFileTest {
  private static final String LABEL = "log-3-2-2-synced";
  private static final String SETTING = "variant: async\nlagNs: 30000000\n";

  @TempDir private Path folder;

  private Path saved(String text, String charset) throws IOException {
    return Files.writeString(folder.resolve("tuned.yaml"), text, Charset.forName(charset));
  }

  private static void assertRead(Path file, Optional<Replication> replication) throws IOException {
    assertEquals(
        WalOptions.of(Map.of("variant", "async", "lagNs", "30000000")), WalOptions.read(file));
    assertEquals(replication, TunedFile.replication(file));
  }

  @ParameterizedTest
  @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
  void shouldReadEveryEncodingAndLineEnd(String charset, boolean marked) throws IOException {
    String text = "replication: " + LABEL + "\n# 980 µs, 40 €\n" + SETTING;
    for (String end : new String[] {"\n", "\r\n", "\r"}) {
      Path file = saved((marked ? "\ufeff" : "") + text.replace("\n", end), charset);
      assertRead(file, Replication.labelled(LABEL));
      assertEquals(text, TextFile.read(file, "file"));
    }
  }

  @ParameterizedTest
  @CsvSource({"UTF-16LE, false", "UTF-16BE, false", "UTF-32LE, true", "UTF-32BE, true"})
  void shouldNotBlameALineForTheEncoding(String charset, boolean marked) throws IOException {
    Path file = saved((marked ? "\ufeff" : "") + SETTING, charset);
    for (Exception refusal :
        List.of(
            assertThrows(IllegalArgumentException.class, () -> WalOptions.read(file)),
            assertThrows(UsageException.class, () -> TunedFile.replication(file)))) {
      assertTrue(refusal.getMessage().endsWith("save it as UTF-8"), refusal::getMessage);
    }
  }

  @Test
  void shouldNotStopAnApplicationForACommentInACodePage() throws IOException {
    Path file = saved("# 980 µs\n" + SETTING, "windows-1252");
    assertEquals(30_000_000, WalOptions.read(file).lagNs());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# replication: LABEL",
        "#replication: LABEL",
        "  ##  Replication :LABEL  # three",
        "\"replication\": 'LABEL' # three",
        "replication:\u00a0LABEL",
        "# replication: log-5-3-3-synced\nreplication: LABEL"
      })
  void shouldNotLoseTheReplication(String line) throws IOException {
    String rest = "\n\"variant\": \"async\" # fast\nlagNs: '30000000'\n...\n";
    assertRead(
        saved("---\n" + line.replace("LABEL", LABEL) + rest, "UTF-8"), Replication.labelled(LABEL));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "replication: none", "# Replication: ask the team first"})
  void shouldInventNoReplication(String line) throws IOException {
    assertRead(saved(line + "\n" + SETTING, "UTF-8"), Optional.empty());
  }

  @Test
  void shouldNotMergeTwoDocuments() throws IOException {
    Path file = saved("variant: async\n---\nlagNs: 30000000\n", "UTF-8");
    assertThrows(IllegalArgumentException.class, () -> WalOptions.read(file));
  }
}
