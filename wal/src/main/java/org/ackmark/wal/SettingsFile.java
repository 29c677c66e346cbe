package org.ackmark.wal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
      // This library has no dependencies, and the JDK reads a byte order mark only within UTF-16.
      // Keys and values are ASCII, so UTF-8 also serves for the code pages of Windows.
      boolean marked = bytes.length > 0 && Byte.toUnsignedInt(bytes[0]) >= 0xfe;
      String text = new String(bytes, marked ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
      if (text.contains("\0")) {
        throw new IllegalArgumentException(file + " is not UTF-8 text; save it as UTF-8");
      }
      return text.replace("\ufeff", "");
    }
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
