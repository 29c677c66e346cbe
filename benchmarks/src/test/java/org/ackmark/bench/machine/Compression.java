package org.ackmark.bench.machine;

import java.nio.ByteBuffer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.Deflater;

/** Finds what a file system could save on some bytes. */
public final class Compression {
  private static final double MAX_RATIO = 1.1;
  private static final int PIECE_BYTES = 128 << 10;
  private static final int BLOCK_BYTES = 4096;

  private Compression() {}

  /** Returns whether deflate reaches 1.1 : 1, in pieces of 128 KiB. */
  public static boolean shrinks(byte[] bytes) {
    byte[] out = new byte[2 * PIECE_BYTES];
    long packedBytes = 0;
    for (int at = 0; at < bytes.length; at += PIECE_BYTES) {
      try (Deflater deflater = new Deflater()) {
        deflater.setInput(bytes, at, Math.min(PIECE_BYTES, bytes.length - at));
        deflater.finish();
        packedBytes += deflater.deflate(out);
      }
    }
    return bytes.length >= MAX_RATIO * packedBytes;
  }

  /** Returns whether two blocks of 4 KiB are equal. */
  public static boolean hasEqualBlocks(byte[] bytes) {
    int blocks = bytes.length / BLOCK_BYTES;
    Stream<ByteBuffer> all =
        IntStream.range(0, blocks)
            .mapToObj(i -> ByteBuffer.wrap(bytes, i * BLOCK_BYTES, BLOCK_BYTES));
    return all.distinct().count() < blocks;
  }
}
