package org.ackmark.bench.input;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads a user-written text file, detecting its encoding: UTF-8, UTF-16, UTF-32 or Windows-1252.
 */
public final class TextFile {
  /** Larger than any such file; the limit rejects files named by mistake, such as segments. */
  private static final int MAX_BYTES = 1 << 20;

  /** What Windows calls ANSI in Western Europe and America. */
  private static final Charset WESTERN = Charset.forName("windows-1252");

  /** Western text has no such runs, so these bytes are binary or in the code page of a script. */
  private static final Pattern NOT_WESTERN = Pattern.compile("[\\x00-\\x08]|\\P{ASCII}{3}");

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
      return decoded(bytes, unicode(bytes))
          .or(() -> decoded(bytes, WESTERN).filter(TextFile::isWestern))
          .orElseThrow(() -> new UsageException(place, "the " + noun + " is not UTF-8 text"));
    } catch (IOException e) {
      throw new UsageException(place, "the file can't be read");
    }
  }

  /**
   * Detects the encoding from the byte order mark or the zeros of the first letter, as YAML does.
   */
  private static Charset unicode(byte[] bytes) {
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

  private static Optional<String> decoded(byte[] bytes, Charset charset) {
    try {
      String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      return Optional.of(text.replace("\ufeff", "").replaceAll("\r\n?", "\n"));
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
  }

  /** Comments do not count, because nothing depends on how they are decoded. */
  private static boolean isWestern(String text) {
    return !NOT_WESTERN.matcher(text.replaceAll("(?m)(^|\\h)#.*", "")).find();
  }
}
