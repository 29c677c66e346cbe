package org.ackmark.results.store;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/** An archive or compression format, detected from the file's magic bytes. */
public enum ArchiveFormat {
  ZIP("504b0(304|506)", null),
  GZIP("1f8b", null),
  XZ("fd377a585a", "is packed with xz: unpack it first, with tar -xf"),
  ZSTD("28b52ffd|5.2a4d18", "is packed with zstd: unpack it first, with tar -xf"),
  BZIP2("425a683.3141", "is packed with bzip2: unpack it first, with tar -xf"),
  LZ4("04224d18", "is packed with lz4: unpack it first, with tar -I lz4 -xf"),
  SEVEN_ZIP("377abcaf271c", "is a 7z archive: unpack it first, with 7z x"),
  RAR("526172211a07", "is a rar archive: unpack it first, with unrar x"),
  /** Any other beginning, since a tar archive begins with the name of a file. */
  TAR("", null);

  static final int MAGIC_BYTES = 6;

  private static final Pattern ENDING =
      Pattern.compile("(?i)(\\.(tar|zip|7z|rar|t(gz|xz|zst|bz2?)))+(\\.(gz|xz|zst|bz2|lz4))?$");

  private final Pattern magic;
  private final String refusal;

  ArchiveFormat(String magicInHex, String refusal) {
    this.magic = Pattern.compile(magicInHex);
    this.refusal = refusal;
  }

  static ArchiveFormat of(byte[] beginning) {
    String hex = HexFormat.of().formatHex(beginning);
    return Arrays.stream(values())
        .filter(form -> form.magic.matcher(hex).lookingAt())
        .findFirst()
        .orElseThrow();
  }

  /** Returns what the form is and what to do about it; empty if it can be read. */
  Optional<String> refusal() {
    return Optional.ofNullable(refusal);
  }

  /**
   * Returns whether a file has the name of an archive. Hidden files, such as macOS metadata, are
   * excluded.
   */
  static boolean isNamedSo(String name) {
    return !name.startsWith(".") && ENDING.matcher(name).find();
  }

  /** Returns a name without the ending of an archive, such as db1 for db1.tar.gz. */
  public static String withoutEnding(String name) {
    return ENDING.matcher(name).replaceFirst("");
  }
}
