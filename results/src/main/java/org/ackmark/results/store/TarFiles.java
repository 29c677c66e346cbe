package org.ackmark.results.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarUtils;
import org.apache.commons.compress.archivers.zip.ZipEncodingHelper;
import org.apache.commons.io.function.IOBiConsumer;
import org.apache.commons.io.input.BoundedInputStream;

/**
 * Reads the regular files of a tar archive, with the long names of GNU tar and POSIX pax.
 *
 * <p>Commons Compress only parses the headers. Its own stream ignores checksums, takes half a
 * header for the end, and puts no bound on names or sparse files.
 */
final class TarFiles {
  private static final int BLOCK = 512;
  private static final int MAX_NAME_BYTES = 1 << 20; // a corrupt length must not exhaust the heap
  private static final Pattern GNU_NAME = Pattern.compile("([^\0]*)");
  private static final Pattern PAX_NAME = Pattern.compile("(?md)^\\d+ path=(.*)");
  private static final String NOT_TAR = "it is damaged, or not a tar or zip archive";

  private TarFiles() {}

  /**
   * Passes the name and the content of each file to the reader, in order.
   *
   * @throws java.io.EOFException if the archive ends within an entry
   */
  static void forEach(InputStream archive, IOBiConsumer<String, InputStream> reader)
      throws IOException {
    Optional<String> longName = Optional.empty();
    for (TarArchiveEntry entry = next(archive); entry != null; entry = next(archive)) {
      BoundedInputStream content =
          BoundedInputStream.builder().setInputStream(archive).setMaxCount(entry.getSize()).get();
      String name = longName.orElse(entry.getName());
      longName = Optional.empty();
      switch (entry.getLinkFlag()) {
        case 'L' -> longName = name(content, GNU_NAME);
        case 'x' -> longName = name(content, PAX_NAME);
        case '0', 0 -> reader.accept(name, content);
        default -> {}
      }
      archive.skipNBytes(content.getRemaining());
      archive.skipNBytes(Math.floorMod(-entry.getSize(), BLOCK));
    }
  }

  /** Reads a header; null at the end of the archive. */
  private static TarArchiveEntry next(InputStream archive) throws IOException {
    byte[] header = archive.readNBytes(BLOCK);
    if (header.length == 0 || Arrays.equals(header, new byte[BLOCK])) {
      return null;
    }
    try {
      if (header.length < BLOCK || !TarUtils.verifyCheckSum(header)) {
        throw new IOException(NOT_TAR);
      }
      return new TarArchiveEntry(header, ZipEncodingHelper.getZipEncoding(UTF_8), true);
    } catch (IOException | IllegalArgumentException e) {
      throw new IOException(NOT_TAR, e);
    }
  }

  private static Optional<String> name(BoundedInputStream content, Pattern form)
      throws IOException {
    if (content.getRemaining() > MAX_NAME_BYTES) {
      throw new IOException(NOT_TAR);
    }
    String text = new String(content.readAllBytes(), UTF_8);
    return form.matcher(text).results().findFirst().map(found -> found.group(1));
  }
}
