package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsFileTest {
  private static final WalOptions OTHER =
      new WalOptions(
          Variant.MMAP_ASYNC,
          1 << 20,
          Preallocation.ZERO_FILLED,
          7,
          1 << 16,
          1 << 15,
          1_000,
          3,
          9,
          2_000,
          3_000,
          4_000,
          5_000,
          0);

  @TempDir private Path folder;

  private Path file(String text) throws IOException {
    return Files.writeString(folder.resolve("tuned.yaml"), text);
  }

  @Test
  void shouldNotRefuseANameForItsCapitalLetters() throws IOException {
    WalOptions read = WalOptions.read(file("variant: ASYNC\npreallocation: Append\n"));
    assertEquals(Variant.ASYNC, read.variant());
    assertEquals(Preallocation.APPEND, read.preallocation());
  }

  @Test
  void shouldReadEverySettingThatItWrites() throws IOException {
    assertEquals(OTHER, WalOptions.of(OTHER.settings()));
    String text =
        OTHER.settings().entrySet().stream()
            .map(entry -> entry.getKey() + ": " + entry.getValue() + "\r\n")
            .collect(Collectors.joining());
    assertEquals(OTHER, WalOptions.read(file(text)));
  }

  @Test
  void shouldForgetNoKnob() {
    Set<String> fields =
        Arrays.stream(WalOptions.class.getRecordComponents())
            .map(RecordComponent::getName)
            .collect(Collectors.toCollection(TreeSet::new));
    fields.remove("knownDurableLsn"); // a fact about the data, not a setting
    assertEquals(fields, new TreeSet<>(OTHER.settings().keySet()));
    WalOptions defaults = WalOptions.of(Variant.MMAP_ASYNC);
    OTHER
        .settings()
        .forEach((key, value) -> {
          if (!key.equals("variant")) { // each differs, so that none can stand for another
            assertNotEquals(defaults.settings().get(key), value);
          }
        });
  }

  @Test
  void shouldTakeDefaultsForWhatIsNotThere() throws IOException {
    Path file = file("# for the orders\n\nvariant: async # with a bound\n lagNs :30000000\n");
    WalOptions defaults = WalOptions.of(Variant.ASYNC);
    assertEquals(
        defaults.withInterval(defaults.intervalNs(), 30_000_000, defaults.lagBytes()),
        WalOptions.read(file));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "lagNs: 20ms         | , line 2: lagNs=20ms, must be a whole number",
        "lagNs: 5            | , line 2: lagNs=5, must be at least intervalNs=10000000",
        "lagMs: 5            | , line 2: lagMs is not a setting; the settings are variant,"
            + " segmentBytes",
        "spareSegments: -1   | , line 2: spareSegments=-1, must be at least 0",
        "groupSiblings: 3000000000 | , line 2: groupSiblings=3000000000, must be at most",
        "preallocation: none | , line 2: preallocation=none, must be one of append, sparse",
        "variant: sync       | , line 2: variant is already set in line 1",
        "group               | , line 2: 'group' is not of the form 'key: value'",
        ": group             | , line 2: ': group' is not of the form 'key: value'",
        "knownDurableLsn: 1  | , line 2: knownDurableLsn is not a setting",
      })
  void shouldNameFileLineAndKey(String line, String sentence) throws IOException {
    Path file = file("variant: group\n" + line + "\n");
    IllegalArgumentException e =
        assertThrows(IllegalArgumentException.class, () -> WalOptions.read(file));
    assertEquals(
        file + sentence.strip(),
        e.getMessage().substring(0, (file + sentence.strip()).length()),
        e.getMessage());
  }

  @Test
  void shouldDemandAVariant() throws IOException {
    Path empty = file("");
    IllegalArgumentException e =
        assertThrows(IllegalArgumentException.class, () -> WalOptions.read(empty));
    assertTrue(e.getMessage().startsWith(empty + ": variant is missing"), e.getMessage());
    IllegalArgumentException unknown =
        assertThrows(
            IllegalArgumentException.class, () -> WalOptions.of(Map.of("variant", "groop")));
    assertTrue(unknown.getMessage().startsWith("variant=groop, must be one of memory"));
  }

  @Test
  void shouldRefuseWhatIsNoSettingsFile() throws IOException {
    assertThrows(NoSuchFileException.class, () -> WalOptions.read(folder.resolve("missing.yaml")));
    Path zeros = Path.of("/dev/zero");
    IllegalArgumentException e =
        assertThrows(IllegalArgumentException.class, () -> WalOptions.read(zeros));
    assertEquals(
        "/dev/zero has more than 65536 bytes, so it is not a settings file", e.getMessage());
  }
}
