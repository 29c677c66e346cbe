package org.ackmark.results.files;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads the regular files of a tar archive in order: {@link #next} advances to a file, and reading
 * stops at its end. Supports the long names of GNU tar and POSIX pax. Not thread-safe.
 */
final class TarStream extends InputStream {
  private static final int BLOCK = 512;
  private static final int SIZE = 124;
  private static final int CHECKSUM = 148;
  private static final int TYPE = 156;
  private static final int MAGIC = 257;
  private static final int PREFIX = 345;
  private static final int NAME_BYTES = 100;
  private static final int PREFIX_BYTES = 155;
  private static final int MAX_NAME_BYTES = 1 << 20; // a corrupt length must not exhaust the heap

  private final InputStream in;
  private long left;
  private int padding;

  TarStream(InputStream archive) {
    this.in = archive;
  }

  /**
   * Advances to the next regular file and returns its name; null at the end of the archive.
   *
   * @throws IOException if the next block is not a tar header
   */
  String next() throws IOException {
    String longName = null;
    while (true) {
      in.skipNBytes(left + padding);
      left = 0;
      byte[] header = in.readNBytes(BLOCK);
      if (header.length == 0 || Arrays.equals(header, new byte[BLOCK])) {
        return null;
      }
      requireValid(header);
      left = number(header, SIZE, 12);
      padding = (int) (-left & (BLOCK - 1));
      switch (header[TYPE]) {
        case 'L' -> longName = text(content(), 0, MAX_NAME_BYTES);
        case 'x' -> longName = path(content());
        case '0', 0 -> {
          return longName == null ? name(header) : longName;
        }
        default -> longName = null;
      }
    }
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    if (left == 0) {
      return -1;
    }
    int count = in.read(bytes, offset, (int) Math.min(length, left));
    if (count < 0) {
      throw new EOFException("the archive is truncated in the middle of an entry");
    }
    left -= count;
    return count;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }

  private byte[] content() throws IOException {
    if (left > MAX_NAME_BYTES) {
      throw notTar();
    }
    return readAllBytes();
  }

  /**
   * Verifies the checksum: the sum of all header bytes, with the checksum field taken as spaces.
   */
  private static void requireValid(byte[] header) throws IOException {
    if (header.length < BLOCK) {
      throw notTar();
    }
    long sum = 8 * ' ';
    for (int i = 0; i < BLOCK; i++) {
      sum += i >= CHECKSUM && i < CHECKSUM + 8 ? 0 : header[i] & 0xff;
    }
    if (sum != number(header, CHECKSUM, 8)) {
      throw notTar();
    }
  }

  private static IOException notTar() {
    return new IOException("it is damaged, or not a tar or zip archive");
  }

  private static long number(byte[] header, int offset, int length) throws IOException {
    try {
      return Long.parseLong(text(header, offset, length).strip(), 8);
    } catch (NumberFormatException e) {
      throw notTar();
    }
  }

  /** Only POSIX archives keep the beginning of a long name in the prefix. */
  private static String name(byte[] header) {
    String name = text(header, 0, NAME_BYTES);
    boolean posix = text(header, MAGIC, 6).equals("ustar");
    String prefix = posix ? text(header, PREFIX, PREFIX_BYTES) : "";
    return prefix.isEmpty() ? name : prefix + "/" + name;
  }

  /**
   * Returns the name in a pax header, whose lines are {@code <length> <key>=<value>}; null if none.
   */
  private static String path(byte[] records) {
    return text(records, 0, records.length)
        .lines()
        .map(line -> line.substring(line.indexOf(' ') + 1))
        .filter(record -> record.startsWith("path="))
        .map(record -> record.substring("path=".length()))
        .findFirst()
        .orElse(null);
  }

  /** Returns the text up to the first zero byte. */
  private static String text(byte[] bytes, int offset, int length) {
    int end = offset;
    while (end < Math.min(bytes.length, offset + length) && bytes[end] != 0) {
      end++;
    }
    return new String(bytes, offset, end - offset, StandardCharsets.UTF_8);
  }
}
