package org.ackmark.results.text;

import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_8;

import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import org.apache.commons.io.input.BOMInputStream;

/** Decodes the files that users supply: UTF-8, or UTF-16 with a byte order mark. */
public final class Unicode {
  private Unicode() {}

  /**
   * Returns the text without its mark.
   *
   * @throws java.nio.charset.CharacterCodingException if malformed bytes are to be reported
   */
  public static String text(byte[] bytes, CodingErrorAction onMalformed) throws IOException {
    try (BOMInputStream in =
        BOMInputStream.builder()
            .setByteArray(bytes)
            .setByteOrderMarks(UTF_8, UTF_16LE, UTF_16BE)
            .get()) {
      Charset charset = Charset.forName(in.hasBOM() ? in.getBOMCharsetName() : "UTF-8");
      return new InputStreamReader(in, charset.newDecoder().onMalformedInput(onMalformed))
          .readAllAsString();
    }
  }
}
