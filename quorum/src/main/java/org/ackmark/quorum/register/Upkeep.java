package org.ackmark.quorum.register;

import java.util.List;
import org.ackmark.quorum.net.Message;
import org.ackmark.wal.store.Bytes;

/**
 * The messages by which coordinators identify the replicas' directories and fill an empty one. They
 * may be lost, duplicated or reordered.
 */
sealed interface Upkeep extends Message {
  /**
   * Asks a replica for its identity; the reply is {@link Described}. It has the form of a read,
   * because a replica of 1.4.0 would close the connection at a message that it does not know.
   */
  RegisterMessage.Query DESCRIBE = new RegisterMessage.Query(Identity.KEY);

  /** A replica's identity, which is as durable as its store can make it. */
  record Described(Identity identity) implements Upkeep {}

  /** Tells a directory its node and the roster. The reply is {@link Described}. */
  record Enrol(long directory, int node, Roster roster) implements Upkeep {}

  /**
   * Asks a replica for registers with which to fill {@code seat}. The reply is a {@link Page}, or a
   * refusal if the replica has not stored that seat.
   */
  record Scan(Roster.Seat seat, Bytes from, int maxBytes) implements Upkeep {}

  /**
   * Registers in the order of their keys, with the deleted ones.
   *
   * @param next the key at which the next page begins; empty if this is the last
   */
  record Page(List<RegisterMessage.Store> registers, Bytes next) implements Upkeep {
    static final Page NOTHING = new Page(List.of(), Bytes.EMPTY);

    /** What a register takes in a message, beside its key and value. */
    private static final int REGISTER_BYTES = 17;

    /** Returns the page, cut to about {@code maxBytes}; one register always stays. */
    Page within(int maxBytes) {
      long bytes = 0;
      for (int i = 0; i < registers.size(); i++) {
        RegisterMessage.Store register = registers.get(i);
        bytes += REGISTER_BYTES + register.key().sizeBytes();
        bytes += register.value().orElse(Bytes.EMPTY).sizeBytes();
        if (i > 0 && bytes > maxBytes) {
          return new Page(List.copyOf(registers.subList(0, i)), register.key());
        }
      }
      return this;
    }

    boolean isLast() {
      return next.sizeBytes() == 0;
    }
  }

  /**
   * Gives a directory the page that begins at {@code from}. After the last page it counts. The
   * reply is {@link Filled}, or {@link Described} if the directory needs another page or none.
   */
  record Fill(Enrol enrol, long generation, Bytes from, Page page) implements Upkeep {}

  /** The reply to {@link Fill}: the page and this identity are stored. */
  record Filled(Identity identity) implements Upkeep {}
}
