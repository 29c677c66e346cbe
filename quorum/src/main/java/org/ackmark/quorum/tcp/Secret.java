package org.ackmark.quorum.tcp;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The secret that all nodes of a cluster share. It is never sent, printed or written; nodes only
 * prove to each other that they know it. Immutable.
 */
public final class Secret {
  /** The shortest secret in bytes. A shorter one could be guessed from a recorded handshake. */
  public static final int LEAST_BYTES = 16;

  private static final int MAX_BYTES = 4096;
  private static final String ALGORITHM = "HmacSHA256";

  private final byte[] key;

  private Secret(byte[] key) {
    this.key = key;
  }

  /**
   * Creates a secret from a text, without surrounding white space.
   *
   * @throws IllegalArgumentException when the text has fewer than {@link #LEAST_BYTES} bytes
   */
  public static Secret of(String text) {
    byte[] key = text.strip().getBytes(StandardCharsets.UTF_8);
    if (key.length < LEAST_BYTES) {
      throw new IllegalArgumentException(
          "secretBytes=" + key.length + ", must be at least " + LEAST_BYTES);
    }
    return new Secret(key);
  }

  /**
   * Reads the secret from a file.
   *
   * @throws IOException when the file can't be read
   * @throws IllegalArgumentException when its text is too short or too long for a secret
   */
  public static Secret in(Path file) throws IOException {
    if (Files.size(file) > MAX_BYTES) {
      throw new IllegalArgumentException(
          "secretBytes=" + Files.size(file) + ", must be at most " + MAX_BYTES);
    }
    return of(Files.readString(file));
  }

  /** A publicly known value, for nodes that only this machine can reach. */
  static Secret none() {
    return new Secret("no secret: loopback only".getBytes(StandardCharsets.UTF_8));
  }

  /** Returns a proof of knowing the secret, valid only for this purpose and these bytes. */
  byte[] proof(String purpose, byte[]... parts) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key, ALGORITHM));
      add(mac, purpose.getBytes(StandardCharsets.UTF_8));
      Arrays.stream(parts).forEach(part -> add(mac, part));
      return mac.doFinal();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + ALGORITHM, e);
    }
  }

  /** Adds a part with its length, so that different lists of parts never give the same bytes. */
  private static void add(Mac mac, byte[] part) {
    mac.update((byte) (part.length >>> Byte.SIZE));
    mac.update((byte) part.length);
    mac.update(part);
  }

  @Override
  public String toString() {
    return "a secret";
  }
}
