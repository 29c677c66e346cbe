package org.ackmark.quorum.register;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.ackmark.wal.store.Bytes;

/**
 * The storage format of a hint, which is a write saved for an unavailable replica. Numbers are
 * big-endian, so that the hints for one replica are adjacent and sorted by version tag.
 *
 * <pre>
 *   key    | replica number (4 bytes) | version tag (8 bytes) | register key |
 *   value  | 1 for a put or 0 for a delete (1 byte) | register value |
 * </pre>
 */
final class HintFormat {
  /** How many bytes longer a hint's key is than the register's. */
  static final int KEY_BYTES = Integer.BYTES + Long.BYTES;

  /** How many bytes longer a hint's value is than the register's. */
  static final int VALUE_BYTES = 1;

  private HintFormat() {}

  static Bytes key(RegisterMessage.StoreHint hint) {
    Bytes key = hint.store().key();
    return Bytes.of(
        ByteBuffer.allocate(KEY_BYTES + key.sizeBytes())
            .putInt(hint.target().number())
            .putLong(hint.store().tag().version())
            .put(key.toBuffer())
            .flip());
  }

  static Bytes value(RegisterMessage.Store store) {
    Bytes value = store.value().orElse(Bytes.EMPTY);
    return Bytes.of(
        ByteBuffer.allocate(VALUE_BYTES + value.sizeBytes())
            .put((byte) (store.value().isPresent() ? 1 : 0))
            .put(value.toBuffer())
            .flip());
  }

  /** The prefix of all keys for that replica. */
  static Bytes prefix(int number) {
    return Bytes.of(ByteBuffer.allocate(Integer.BYTES).putInt(0, number));
  }

  static RegisterMessage.Store store(Bytes hintKey, Bytes hintValue) {
    ByteBuffer key = hintKey.toBuffer().position(Integer.BYTES);
    Tag tag = new Tag(key.getLong());
    ByteBuffer value = hintValue.toBuffer();
    boolean present = value.get() == 1;
    return new RegisterMessage.Store(
        Bytes.of(key), tag, present ? Optional.of(Bytes.of(value)) : Optional.empty());
  }
}
