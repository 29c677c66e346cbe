package org.ackmark.wal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A file with one setting per line, {@code key: value}. This is flat YAML, which can be read
 * without a library. Empty lines and comments, which begin with {@code #}, are ignored. Not
 * thread-safe.
 */
final class SettingsFile {
  private static final int MAX_BYTES = 1 << 16;
  private static final int MAX_SHOWN = 40;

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
      settings.add(++number, line.replaceFirst("(^|\\s)#.*", "").strip());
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
      return new String(bytes, StandardCharsets.UTF_8);
    }
  }

  private void add(int number, String line) {
    int colon = line.indexOf(':');
    if (line.isEmpty()) {
      return;
    }
    if (colon < 1) {
      String shown = line.substring(0, Math.min(line.length(), MAX_SHOWN));
      throw wrong(number, "'" + shown + "' is not of the form 'variant: group'", null);
    }
    String key = line.substring(0, colon).strip();
    if (given.put(key, line.substring(colon + 1).strip()) != null) {
      throw wrong(number, key + " is in line " + lines.get(key) + " already", null);
    }
    lines.put(key, number);
  }

  private WalOptions options() {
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
