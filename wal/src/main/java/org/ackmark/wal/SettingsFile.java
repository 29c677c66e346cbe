package org.ackmark.wal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Parses a log settings file with one {@code key: value} pair per line. The format is flat YAML, so
 * no library is needed. Blank lines, {@code #} comments, quotes and YAML document markers are
 * ignored. Not thread-safe.
 */
final class SettingsFile {
  private static final int MAX_BYTES = 1 << 16;
  private static final int MAX_SHOWN = 40;

  /** This key is for the program that starts the replicas; the log of each has the same options. */
  private static final String REPLICATION = "replication";

  private final Path file;
  private final Map<String, String> given = new LinkedHashMap<>();
  private final Map<String, Integer> lines = new LinkedHashMap<>();

  private SettingsFile(Path file) {
    this.file = file;
  }

  static WalOptions read(Path file) throws IOException {
    SettingsFile settings = new SettingsFile(file);
    int number = 0;
    for (String line : settings.text().split("\\R", -1)) {
      settings.add(++number, line.replaceAll("\\h", " ").replaceFirst("(^| )#.*", "").strip());
    }
    return settings.options();
  }

  private String text() throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw new IllegalArgumentException(
            file + " has more than " + MAX_BYTES + " bytes, so it is not a settings file");
      }
      return new String(bytes, charset(bytes)).replace("\ufeff", "");
    }
  }

  /**
   * Detects the encoding from the byte order mark or the zeros of the first letter, as YAML does.
   * Keys and values are ASCII, so UTF-8 also serves for the code pages of Windows.
   */
  private static Charset charset(byte[] bytes) {
    String first = HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, 4));
    if (first.matches("0000(feff|00[0-7].)")) {
      return StandardCharsets.UTF_32BE;
    }
    if (first.matches("(fffe|[0-7].00)0000")) {
      return StandardCharsets.UTF_32LE;
    }
    if (first.matches("(feff|00[0-7].).*")) {
      return StandardCharsets.UTF_16BE;
    }
    return first.matches("(fffe|[0-7].00).*") ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8;
  }

  private static String unquoted(String text) {
    return text.strip().replaceFirst("^([\"'])(.*)\\1$", "$2");
  }

  private void add(int number, String line) {
    int colon = line.indexOf(':');
    if (line.isEmpty() || line.equals("...") || (line.equals("---") && given.isEmpty())) {
      return;
    }
    if (colon < 1) {
      String shown = line.substring(0, Math.min(line.length(), MAX_SHOWN));
      throw wrong(number, "'" + shown + "' is not of the form 'key: value'", null);
    }
    String key = unquoted(line.substring(0, colon));
    if (given.put(key, unquoted(line.substring(colon + 1))) != null) {
      throw wrong(number, key + " is already set in line " + lines.get(key), null);
    }
    lines.put(key, number);
  }

  private WalOptions options() {
    given.remove(REPLICATION);
    try {
      return WalOptions.of(given);
    } catch (IllegalArgumentException e) {
      String key = e.getMessage().replaceFirst("[= ].*", "");
      throw lines.containsKey(key)
          ? wrong(lines.get(key), e.getMessage(), e)
          : new IllegalArgumentException(file + ": " + e.getMessage(), e);
    }
  }

  private IllegalArgumentException wrong(int line, String sentence, Throwable cause) {
    return new IllegalArgumentException(file + ", line " + line + ": " + sentence, cause);
  }
}
