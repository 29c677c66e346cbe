package org.ackmark.bench.replicas.node;

import java.nio.ByteBuffer;
import org.ackmark.quorum.net.BadMessageException;
import org.ackmark.quorum.net.Codec;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.WireIn;
import org.ackmark.quorum.net.WireOut;
import org.ackmark.results.store.json.PlainJson;
import org.apache.commons.lang3.StringUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.NamedType;

/**
 * Encodes the control messages between the benchmark process and the replica nodes. Most message
 * types are sent only occasionally, and are encoded as JSON. The messages that measure latency have
 * a binary encoding, because their size affects the measurement.
 */
final class ControlCodec implements Codec {
  private static final int PROTOCOL = 3;
  private static final int TEXT = 0;
  private static final int PROBE = 1;
  private static final int PROBE_SYNCED = 2;
  private static final JsonMapper JSON = mapper();

  /** A message's kind is the name of its record, so renaming one changes the protocol. */
  private static JsonMapper mapper() {
    JsonMapper.Builder builder = PlainJson.MAPPER.rebuild();
    for (Class<?> kind : ControlMessage.class.getPermittedSubclasses()) {
      builder.registerSubtypes(new NamedType(kind, StringUtils.uncapitalize(kind.getSimpleName())));
    }
    return builder.build();
  }

  @Override
  public int protocol() {
    return PROTOCOL;
  }

  @Override
  public boolean covers(Message message) {
    return message instanceof ControlMessage;
  }

  @Override
  public void write(Message message, WireOut out) {
    if (message instanceof ControlMessage.Probe probe) {
      out.u8(probe.synced() ? PROBE_SYNCED : PROBE);
      out.sized(probe.payload());
    } else {
      out.u8(TEXT);
      out.text(json(message));
    }
  }

  static String json(Message message) {
    try {
      return JSON.writerFor(ControlMessage.class).writeValueAsString(message);
    } catch (JacksonException e) {
      throw new IllegalArgumentException("message=" + message, e);
    }
  }

  @Override
  public Message read(WireIn in) throws BadMessageException {
    int form = in.u8();
    return switch (form) {
      case TEXT -> parsed(in.text());
      case PROBE, PROBE_SYNCED ->
          new ControlMessage.Probe(ByteBuffer.wrap(in.sized()), form == PROBE_SYNCED);
      default -> throw new BadMessageException("form=" + form);
    };
  }

  private static ControlMessage parsed(String json) throws BadMessageException {
    try {
      return JSON.readValue(json, ControlMessage.class);
    } catch (JacksonException e) {
      throw new BadMessageException(
          "could not parse a control message; the peer may run another version");
    }
  }
}
