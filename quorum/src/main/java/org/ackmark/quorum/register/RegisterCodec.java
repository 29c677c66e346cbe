package org.ackmark.quorum.register;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.quorum.net.BadMessageException;
import org.ackmark.quorum.net.Codec;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.WireIn;
import org.ackmark.quorum.net.WireOut;
import org.ackmark.wal.Level;
import org.ackmark.wal.store.Bytes;

/**
 * Encodes the messages of the replicated register protocol: a type byte, followed by the message's
 * fields.
 */
public final class RegisterCodec implements Codec {
  private static final int PROTOCOL = 2;

  private static final int QUERY_TAG = 1;
  private static final int QUERY = 2;
  private static final int STORE = 3;
  private static final int STORE_HINT = 4;
  private static final int ADDRESSED = 5;
  private static final int ENROL = 6;
  private static final int SCAN = 7;
  private static final int FILL = 8;
  private static final int TAG_HELD = 17;
  private static final int HELD = 18;
  private static final int STORED = 19;
  private static final int HINT_STORED = 20;
  private static final int REFUSED = 21;
  private static final int HINT_RECEIVED = 22;
  private static final int DESCRIBED = 23;
  private static final int PAGE = 24;
  private static final int FILLED = 25;

  private static final List<Level> LEVELS = List.of(Level.RECEIVED, Level.WRITTEN, Level.SYNCED);

  /** Creates the codec; it has no settings. */
  public RegisterCodec() {}

  @Override
  public int protocol() {
    return PROTOCOL;
  }

  @Override
  public boolean covers(Message message) {
    return message instanceof RegisterMessage || message instanceof Upkeep;
  }

  @Override
  public void write(Message message, WireOut out) {
    if (message instanceof Upkeep upkeep) {
      writeUpkeep(upkeep, out);
      return;
    }
    switch ((RegisterMessage) message) {
      case RegisterMessage.Addressed addressed -> {
        typed(ADDRESSED, out).i64(addressed.stamp());
        out.u8(LEVELS.indexOf(addressed.level()));
        write(addressed.request(), out);
      }
      case RegisterMessage.QueryTag query -> write(query.key(), typed(QUERY_TAG, out));
      case RegisterMessage.Query query -> write(query.key(), typed(QUERY, out));
      case RegisterMessage.Store store -> write(store, typed(STORE, out));
      case RegisterMessage.StoreHint hint -> {
        out.u8(STORE_HINT);
        write(hint.target(), out);
        write(hint.store(), out);
      }
      case RegisterMessage.TagHeld held -> typed(TAG_HELD, out).i64(held.tag().version());
      case RegisterMessage.Held held -> {
        out.u8(HELD);
        out.i64(held.tag().version());
        write(held.value(), out);
      }
      case RegisterMessage.Stored _ -> out.u8(STORED);
      case RegisterMessage.HintStored stored ->
          write(
              stored.target(),
              typed(stored.level() == Level.SYNCED ? HINT_STORED : HINT_RECEIVED, out));
      case RegisterMessage.Refused refused -> typed(REFUSED, out).text(refused.reason());
    }
  }

  private static void writeUpkeep(Upkeep message, WireOut out) {
    switch (message) {
      case Upkeep.Described(Identity its) -> IdentityFormat.write(its, typed(DESCRIBED, out));
      case Upkeep.Filled(Identity its) -> IdentityFormat.write(its, typed(FILLED, out));
      case Upkeep.Enrol enrol -> writeEnrol(enrol, typed(ENROL, out));
      case Upkeep.Page page -> writePage(page, typed(PAGE, out));
      case Upkeep.Scan scan -> {
        IdentityFormat.write(scan.seat(), typed(SCAN, out));
        write(scan.from(), out);
        out.i32(scan.maxBytes());
      }
      case Upkeep.Fill fill -> {
        writeEnrol(fill.enrol(), typed(FILL, out));
        out.i64(fill.generation());
        write(fill.from(), out);
        writePage(fill.page(), out);
      }
    }
  }

  private static void writeEnrol(Upkeep.Enrol enrol, WireOut out) {
    out.i64(enrol.directory());
    out.i32(enrol.node());
    IdentityFormat.write(enrol.roster(), out);
  }

  private static void writePage(Upkeep.Page page, WireOut out) {
    out.i32(page.registers().size());
    page.registers().forEach(register -> write(register, out));
    write(page.next(), out);
  }

  private static WireOut typed(int type, WireOut out) {
    out.u8(type);
    return out;
  }

  private static void write(Bytes bytes, WireOut out) {
    out.sized(bytes.toBuffer());
  }

  private static void write(Optional<Bytes> value, WireOut out) {
    out.u8(value.isPresent() ? 1 : 0);
    value.ifPresent(bytes -> write(bytes, out));
  }

  private static void write(RegisterMessage.Store store, WireOut out) {
    write(store.key(), out);
    out.i64(store.tag().version());
    write(store.value(), out);
  }

  private static void write(NodeId node, WireOut out) {
    out.i32(node.number());
    out.text(node.name());
  }

  @Override
  public Message read(WireIn in) throws BadMessageException {
    try {
      return message(in.u8(), in);
    } catch (IllegalArgumentException e) {
      throw new BadMessageException(e);
    }
  }

  private static Message message(int type, WireIn in) throws BadMessageException {
    return switch (type) {
      case QUERY_TAG -> new RegisterMessage.QueryTag(bytes(in));
      case QUERY -> new RegisterMessage.Query(bytes(in));
      case STORE -> store(in);
      case STORE_HINT -> new RegisterMessage.StoreHint(node(in), store(in));
      case TAG_HELD -> new RegisterMessage.TagHeld(new Tag(in.i64()));
      case HELD -> new RegisterMessage.Held(new Tag(in.i64()), value(in));
      case STORED -> new RegisterMessage.Stored();
      case HINT_STORED -> new RegisterMessage.HintStored(node(in), Level.SYNCED);
      case HINT_RECEIVED -> new RegisterMessage.HintStored(node(in), Level.RECEIVED);
      case ADDRESSED -> new RegisterMessage.Addressed(in.i64(), level(in), addressable(in));
      case ENROL -> enrol(in);
      case SCAN -> new Upkeep.Scan(IdentityFormat.seat(in), bytes(in), in.i32());
      case FILL -> new Upkeep.Fill(enrol(in), in.i64(), bytes(in), page(in));
      case DESCRIBED -> new Upkeep.Described(IdentityFormat.identity(in));
      case PAGE -> page(in);
      case FILLED -> new Upkeep.Filled(IdentityFormat.identity(in));
      case REFUSED -> new RegisterMessage.Refused(in.text());
      default -> throw new BadMessageException("type=" + type);
    };
  }

  private static Message addressable(WireIn in) throws BadMessageException {
    int type = in.u8();
    return switch (type) {
      case QUERY_TAG, QUERY, STORE, SCAN -> message(type, in);
      default -> throw new BadMessageException("type=" + type + " can't be addressed");
    };
  }

  private static Level level(WireIn in) throws BadMessageException {
    int level = in.u8();
    if (level >= LEVELS.size()) {
      throw new BadMessageException("level=" + level);
    }
    return LEVELS.get(level);
  }

  private static Upkeep.Enrol enrol(WireIn in) throws BadMessageException {
    return new Upkeep.Enrol(in.i64(), in.i32(), IdentityFormat.roster(in));
  }

  private static Upkeep.Page page(WireIn in) throws BadMessageException {
    List<RegisterMessage.Store> registers = new ArrayList<>();
    for (int left = in.count(1); left > 0; left--) {
      registers.add(store(in));
    }
    return new Upkeep.Page(registers, bytes(in));
  }

  private static RegisterMessage.Store store(WireIn in) throws BadMessageException {
    return new RegisterMessage.Store(bytes(in), new Tag(in.i64()), value(in));
  }

  private static Bytes bytes(WireIn in) throws BadMessageException {
    return Bytes.of(in.sized());
  }

  private static Optional<Bytes> value(WireIn in) throws BadMessageException {
    return switch (in.u8()) {
      case 0 -> Optional.empty();
      case 1 -> Optional.of(bytes(in));
      default ->
          throw new BadMessageException(
              "the message is invalid: the presence flag of a value must be 0 or 1");
    };
  }

  private static NodeId node(WireIn in) throws BadMessageException {
    return new NodeId(in.i32(), in.text());
  }
}
