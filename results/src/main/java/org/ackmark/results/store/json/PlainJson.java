package org.ackmark.results.store.json;

import java.io.IOException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * JSON that is not a result file: messages between processes, saved states, and the output of other
 * programs. Nothing is redacted. Thread-safe.
 */
public final class PlainJson {
  /**
   * Keeps the defaults of Jackson 2, because saved crash states were written with them. For
   * example, a missing number is 0, and fields are not sorted.
   */
  public static final JsonMapper MAPPER = JsonMapper.builderWithJackson2Defaults().build();

  private PlainJson() {}

  /**
   * Parses a text in UTF-8.
   *
   * @throws IOException if it is not JSON of that type
   */
  public static <T> T read(byte[] text, Class<T> type) throws IOException {
    try {
      return MAPPER.readValue(text, type);
    } catch (JacksonException e) {
      throw new IOException(e.getOriginalMessage(), e);
    }
  }
}
