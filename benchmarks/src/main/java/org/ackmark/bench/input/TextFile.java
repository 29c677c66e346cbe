package org.ackmark.bench.input;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a text file that a user wrote. */
final class TextFile {
  /** Larger than any such file; the limit rejects files named by mistake, such as segments. */
  private static final int MAX_BYTES = 1 << 20;

  private TextFile() {}

  /**
   * Returns the text of a regular file. Blocks while it reads.
   *
   * @param noun what messages call such a file
   * @throws UsageException if the file is missing, unreadable, too large, or not text
   */
  static String read(Path file, String noun) {
    Place place = Place.of(file.toString());
    if (!Files.isRegularFile(file)) {
      throw new UsageException(
          place, Files.exists(file) ? "that is no " + noun : "there is no such " + noun);
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw new UsageException(place, "the file has more than 1MiB and can't be a " + noun);
      }
      return charset(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw new UsageException(place, "the " + noun + " is not UTF-8 text");
    } catch (IOException e) {
      throw new UsageException(place, "the file can't be read");
    }
  }

  /** Returns UTF-8, or UTF-16 if the file begins with its byte order mark. */
  private static Charset charset(byte[] bytes) {
    int mark = bytes.length < 2 ? 0 : (bytes[0] & 0xff) << 8 | bytes[1] & 0xff;
    return mark == 0xfeff || mark == 0xfffe ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
  }
}
