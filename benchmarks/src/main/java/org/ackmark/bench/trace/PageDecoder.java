package org.ackmark.bench.trace;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.trace.EventFormat.Field;

/**
 * Decodes binary kernel trace pages from {@code trace_pipe_raw}, using the layout documented in
 * {@code events/header_page} and {@code events/header_event}. Unlike the text format, the binary
 * format has nanosecond timestamps and is unambiguous for file names that contain quotes.
 * Immutable.
 */
final class PageDecoder {
  private static final int LENGTH_OFFSET = 8; // after the time of the page
  private static final int DATA_OFFSET = 16;
  private static final int LENGTH_MASK = (1 << 30) - 1; // the higher bits are flags
  private static final int THREAD_OFFSET = 4; // within an event

  // An entry begins with a word: 5 bits of type or length, and 27 bits of time since the last one.
  private static final int WORD = Integer.BYTES;
  private static final int TYPE_BITS = 5;
  private static final int DELTA_BITS = 27;
  private static final int LONG_EVENT = 0;
  private static final int PADDING = 29;
  private static final int TIME_EXTEND = 30;
  private static final int TIME_STAMP = 31;

  private static final String ENTER = "sys_enter_";
  private static final String EXIT = "sys_exit_";
  private static final int REGISTERS = 6;

  private interface Decoding {
    TraceEvent of(long ns, int thread, ByteBuffer event);
  }

  private final Map<Integer, Decoding> decodings = new HashMap<>();

  PageDecoder(Collection<EventFormat> formats, Architecture architecture) {
    formats.forEach(format -> decodings.put(format.id(), decoding(format, architecture)));
  }

  /** Returns the events of a page in their order. */
  List<TraceEvent> decode(byte[] bytes) {
    ByteBuffer page = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    List<TraceEvent> events = new ArrayList<>();
    long ns = page.getLong(0);
    page.limit(DATA_OFFSET + (page.getInt(LENGTH_OFFSET) & LENGTH_MASK)).position(DATA_OFFSET);
    while (page.hasRemaining()) {
      int head = page.getInt();
      int type = head & ((1 << TYPE_BITS) - 1);
      long delta = Integer.toUnsignedLong(head) >>> TYPE_BITS;
      ns += delta;
      switch (type) {
        case TIME_EXTEND -> ns += Integer.toUnsignedLong(page.getInt()) << DELTA_BITS;
        case TIME_STAMP -> ns = (Integer.toUnsignedLong(page.getInt()) << DELTA_BITS) + delta;
        case PADDING -> take(page, delta == 0 ? page.remaining() : page.getInt() - WORD);
        case LONG_EVENT -> events.add(event(ns, take(page, page.getInt() - WORD)));
        default -> events.add(event(ns, take(page, type * WORD)));
      }
    }
    return events;
  }

  private static ByteBuffer take(ByteBuffer page, int lengthBytes) {
    ByteBuffer part = page.slice(page.position(), lengthBytes).order(page.order());
    page.position(page.position() + lengthBytes);
    return part;
  }

  private TraceEvent event(long ns, ByteBuffer event) {
    int id = Short.toUnsignedInt(event.getShort(0));
    Decoding decoding = decodings.get(id);
    if (decoding == null) {
      throw new IllegalArgumentException(
          "received a trace event that was not enabled: event=%s".formatted(id));
    }
    return decoding.of(ns, event.getInt(THREAD_OFFSET), event);
  }

  private static Decoding decoding(EventFormat format, Architecture architecture) {
    return switch (format.name()) {
      case "print" -> (ns, thread, event) -> new TraceEvent.Marker(ns, thread);
      case "sched_process_exit" -> (ns, thread, event) -> new TraceEvent.End(ns, thread);
      case "sched_process_exec" -> exec(format.field("old_pid"));
      case "task_newtask" -> fork(format.field("pid"), format.field("clone_flags"));
      case "sys_enter" -> registers(format.field("id"), format.field("args"), architecture);
      default ->
          format.name().startsWith(ENTER)
              ? enter(format.name().substring(ENTER.length()), format.fields())
              : exit(format.name().substring(EXIT.length()), format.field("ret"));
    };
  }

  private static Decoding exec(Field former) {
    return (ns, thread, event) -> new TraceEvent.Exec(ns, thread, (int) former.number(event));
  }

  private static Decoding fork(Field child, Field flags) {
    return (ns, thread, event) ->
        new TraceEvent.Fork(ns, thread, (int) child.number(event), flags.number(event));
  }

  private static Decoding registers(Field id, Field registers, Architecture architecture) {
    return (ns, thread, event) -> {
      List<Long> arguments = new ArrayList<>(REGISTERS);
      for (int i = 0; i < REGISTERS; i++) {
        arguments.add(event.getLong(registers.offset() + i * Long.BYTES));
      }
      String call = architecture.callsWithBytes().get(id.number(event));
      return new TraceEvent.Enter(ns, thread, call, arguments, List.of());
    };
  }

  private static Decoding enter(String call, List<Field> fields) {
    return (ns, thread, event) -> {
      List<Long> arguments = new ArrayList<>(fields.size());
      List<String> paths = new ArrayList<>();
      for (Field field : fields) {
        if (field.isString()) {
          paths.add(field.string(event));
        } else {
          arguments.add(field.number(event));
        }
      }
      return new TraceEvent.Enter(ns, thread, call, arguments, paths);
    };
  }

  private static Decoding exit(String call, Field result) {
    return (ns, thread, event) -> new TraceEvent.Exit(ns, thread, call, result.number(event));
  }
}
