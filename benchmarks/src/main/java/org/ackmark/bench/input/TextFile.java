package org.ackmark.bench.input;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ackmark.results.text.Unicode;

/** Reads a user-written text file: UTF-8, or UTF-16 with a byte order mark. */
public final class TextFile {
  /** Larger than any such file; the limit rejects files named by mistake, such as segments. */
  private static final int MAX_BYTES = 1 << 20;

  private TextFile() {}

  /**
   * Returns the text without a byte order mark, and with {@code \n} for each line end. Blocks while
   * it reads.
   *
   * @param noun the kind of file, for error messages
   * @throws UsageException if the file is missing, unreadable, too large, or not text
   */
  public static String read(Path file, String noun) {
    SourceLocation place = SourceLocation.of(file.toString());
    if (!Files.exists(file) || Files.isDirectory(file)) {
      throw new UsageException(
          place, Files.exists(file) ? "is a directory, not a " + noun : "there is no such " + noun);
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw new UsageException(place, "the file is larger than 1MiB and can't be a " + noun);
      }
      String text = Unicode.text(bytes, CodingErrorAction.REPORT);
      if (text.contains("\0")) { // valid UTF-8, but no text: UTF-16 without its mark, or UTF-32
        throw notText(place, noun);
      }
      return text.replaceAll("\r\n?", "\n");
    } catch (CharacterCodingException e) {
      throw notText(place, noun);
    } catch (IOException e) {
      throw new UsageException(place, "the file can't be read");
    }
  }

  private static UsageException notText(SourceLocation place, String noun) {
    return new UsageException(place, "the " + noun + " is not UTF-8 text; save it as UTF-8");
  }
}
