package org.ackmark.wal.store;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The first 64 bits of the SHA-256 of numbers and bytes. Not thread-safe. */
final class Digest {
  private final MessageDigest sha256;

  Digest() {
    try {
      sha256 = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  Digest add(long number) {
    return add(ByteBuffer.allocate(Long.BYTES).putLong(0, number));
  }

  /** The position of {@code bytes} does not change. */
  Digest add(ByteBuffer bytes) {
    sha256.update(bytes.duplicate());
    return this;
  }

  /** Returns the digest of all that was added, and starts again. */
  long finish() {
    return ByteBuffer.wrap(sha256.digest()).getLong();
  }
}
