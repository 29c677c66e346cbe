package org.ackmark.bench.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class YamlReaderTest {
  @TempDir private Path folder;

  private Path saved(String text, String charset) throws IOException {
    return Files.writeString(folder.resolve("a.yaml"), text, Charset.forName(charset));
  }

  private static void assertRefused(String sentence, Path file) {
    UsageException e = assertThrows(UsageException.class, () -> YamlReader.read(file, "profile"));
    assertEquals(file + ": " + sentence, e.getMessage());
  }

  private static void assertRead(Path file) {
    assertEquals(Set.of("a"), YamlReader.read(file, "profile").entries().keySet());
  }

  @Test
  void shouldNotOverflowTheStackOnDeepNesting() throws IOException {
    assertRead(saved("a: " + "[".repeat(50) + "]".repeat(50), "UTF-8"));
    for (int depth : new int[] {51, 20_000}) {
      assertRefused(
          "lists and mappings are nested more than 50 deep",
          saved("a: " + "[".repeat(depth) + "]".repeat(depth), "UTF-8"));
    }
  }

  @Test
  void shouldNotGuessACodePage() throws IOException {
    String refusal = "the profile is not UTF-8 text; save it as UTF-8";
    assertRead(saved("a: b", "windows-1252"));
    assertRefused(refusal, saved("a: für", "windows-1252"));
    assertRefused(refusal, saved("a: журнал", "windows-1251"));
  }

  @Test
  void shouldRefuseAHugeFile() throws IOException {
    assertRefused(
        "the file is larger than 1MiB and can't be a profile",
        saved("a: b\n" + "\n".repeat(1 << 20), "UTF-8"));
  }
}
