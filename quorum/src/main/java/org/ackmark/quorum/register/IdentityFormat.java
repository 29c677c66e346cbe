package org.ackmark.quorum.register;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.BadMessageException;
import org.ackmark.quorum.net.WireIn;
import org.ackmark.quorum.net.WireOut;
import org.ackmark.wal.store.Bytes;

/**
 * The bytes of an {@link Identity}, in a replica's store and on the wire. Numbers are big-endian,
 * and a count or a length has 4 bytes.
 *
 * <pre>
 *   identity  | format, 1 (1 byte) | directory (8) | revision (8) | node (4) | generation (8) |
 *             | accepts loss (1) | length and bytes of the next key to fill | roster |
 *   roster    | inherited (1) | lowest W (1) | count and numbers of the members (4 each) |
 *             | count and seats |
 *   seat      | node (4) | generation (8) | directory (8) |
 * </pre>
 */
final class IdentityFormat {
  private static final int FORMAT = 1;
  private static final int SEAT_BYTES = Integer.BYTES + 2 * Long.BYTES;

  /** Far more than seven nodes can have, and few enough to compare each with each. */
  private static final int MAX_SEATS = 256;

  private IdentityFormat() {}

  static Bytes bytes(Identity identity) {
    WireOut counted = WireOut.counting();
    write(identity, counted);
    ByteBuffer buffer = ByteBuffer.allocate(counted.bytes());
    write(identity, WireOut.to(buffer));
    return Bytes.of(buffer.flip());
  }

  static void write(Identity identity, WireOut out) {
    out.u8(FORMAT);
    out.i64(identity.directory());
    out.i64(identity.revision());
    out.i32(identity.node());
    out.i64(identity.generation());
    out.u8(identity.acceptsLoss() ? 1 : 0);
    out.sized(identity.fillFrom().toBuffer());
    write(identity.roster(), out);
  }

  static void write(Roster roster, WireOut out) {
    out.u8(roster.inherited() ? 1 : 0);
    out.u8(roster.leastW());
    out.i32(roster.members().size());
    roster.members().stream().sorted().forEach(out::i32);
    out.i32(roster.seats().size());
    roster.seats().forEach(seat -> write(seat, out));
  }

  static void write(Roster.Seat seat, WireOut out) {
    out.i32(seat.node());
    out.i64(seat.generation());
    out.i64(seat.directory());
  }

  static Roster.Seat seat(WireIn in) throws BadMessageException {
    return new Roster.Seat(in.i32(), in.i64(), in.i64());
  }

  static Identity identity(WireIn in) throws BadMessageException {
    int format = in.u8();
    if (format != FORMAT) {
      throw new BadMessageException("format=" + format + " of a replica's identity is unknown");
    }
    return new Identity(
        in.i64(), in.i64(), in.i32(), in.i64(), in.u8() == 1, Bytes.of(in.sized()), roster(in));
  }

  static Roster roster(WireIn in) throws BadMessageException {
    boolean inherited = in.u8() == 1;
    int leastW = in.u8();
    Set<Integer> members = new HashSet<>();
    for (int left = count(in, Integer.BYTES, Quorum.MOST_REPLICAS); left > 0; left--) {
      members.add(in.i32());
    }
    Set<Roster.Seat> seats = new HashSet<>();
    for (int left = count(in, SEAT_BYTES, MAX_SEATS); left > 0; left--) {
      seats.add(seat(in));
    }
    return new Roster(members, seats, inherited, leastW);
  }

  private static int count(WireIn in, int bytesEach, int most) throws BadMessageException {
    int count = in.count(bytesEach);
    if (count > most) {
      throw new BadMessageException("count=" + count + " exceeds " + most);
    }
    return count;
  }
}
