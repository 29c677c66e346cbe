package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.ackmark.bench.machine.device.PagedImage;

/**
 * Builds short block traces, and shows a device's content as one letter for each of its first
 * sectors.
 */
final class Traces {
  static final int SECTOR_BYTES = 512;

  private Traces() {}

  static Recording recording() {
    return new Recording(PagedImage.ofSize(1 << 16), 0);
  }

  /** Writes sectors full of a letter each. */
  static void write(Recording device, int sector, String letters) throws IOException {
    byte[] bytes = new byte[letters.length() * SECTOR_BYTES];
    for (int i = 0; i < letters.length(); i++) {
      int from = i * SECTOR_BYTES;
      Arrays.fill(bytes, from, from + SECTOR_BYTES, (byte) letters.charAt(i));
    }
    device.write((long) sector * SECTOR_BYTES, ByteBuffer.wrap(bytes));
  }

  /** Returns a letter for each sector, a dot for zeros, and a question mark for a mixture. */
  static String sectors(PagedImage image, int count) {
    StringBuilder text = new StringBuilder();
    byte[] sector = new byte[SECTOR_BYTES];
    for (int i = 0; i < count; i++) {
      image.read((long) i * SECTOR_BYTES, ByteBuffer.wrap(sector));
      byte[] uniform = new byte[SECTOR_BYTES];
      Arrays.fill(uniform, sector[0]);
      text.append(!Arrays.equals(sector, uniform) ? '?' : sector[0] == 0 ? '.' : (char) sector[0]);
    }
    return text.toString();
  }
}
