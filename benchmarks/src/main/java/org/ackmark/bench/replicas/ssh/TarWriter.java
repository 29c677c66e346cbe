package org.ackmark.bench.replicas.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;

/** Writes files in the ustar format of POSIX. Blocks while the stream does. Not thread-safe. */
final class TarWriter {
  private static final int BLOCK_BYTES = 512;
  private static final int NAME_BYTES = 100;
  private static final int MODE = 100;
  private static final int OWNER = 108;
  private static final int GROUP = 116;
  private static final int SIZE = 124;
  private static final int TIME = 136;
  private static final int CHECKSUM = 148;
  private static final int TYPE = 156;
  private static final int MAGIC = 257;
  private static final int PREFIX = 345;

  /** A fixed time in the past, because tar warns of times that are ahead of the host's clock. */
  private static final long TIME_S = 1_000_000_000;

  private final OutputStream out;

  TarWriter(OutputStream out) {
    this.out = out;
  }

  /** Adds the content of a file, following links. The name must contain a directory. */
  void add(String name, Path file) throws IOException {
    long size = Files.size(file);
    out.write(header(name, Files.isExecutable(file) ? "0000755" : "0000644", size));
    Files.copy(file, out);
    out.write(new byte[Math.floorMod(-size, BLOCK_BYTES)]);
  }

  void addEmpty(String name) throws IOException {
    out.write(header(name, "0000644", 0));
  }

  void finish() throws IOException {
    out.write(new byte[2 * BLOCK_BYTES]);
    out.flush();
  }

  private static byte[] header(String name, String mode, long size) {
    int slash = name.lastIndexOf('/');
    if (name.length() - slash > NAME_BYTES) {
      throw new IllegalArgumentException("name=" + name + " is too long");
    }
    byte[] header = new byte[BLOCK_BYTES];
    put(header, 0, name.substring(slash + 1));
    put(header, MODE, mode);
    put(header, OWNER, "0000000");
    put(header, GROUP, "0000000");
    put(header, SIZE, String.format(Locale.ROOT, "%011o", size));
    put(header, TIME, String.format(Locale.ROOT, "%011o", TIME_S));
    Arrays.fill(header, CHECKSUM, TYPE, (byte) ' ');
    put(header, TYPE, "0");
    put(header, MAGIC, "ustar\0" + "00");
    put(header, PREFIX, name.substring(0, slash));
    int sum = 0;
    for (byte each : header) {
      sum += Byte.toUnsignedInt(each);
    }
    put(header, CHECKSUM, String.format(Locale.ROOT, "%06o\0", sum));
    return header;
  }

  private static void put(byte[] header, int offset, String text) {
    byte[] bytes = text.getBytes(UTF_8);
    System.arraycopy(bytes, 0, header, offset, bytes.length);
  }
}
