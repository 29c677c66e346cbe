package org.ackmark.bench.trace;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;

/**
 * The binary layout of one type of kernel trace event, parsed from its tracefs {@code format} file.
 * Immutable.
 *
 * @param id the event type ID, which is stored in the first two bytes of each event
 * @param fields the event's fields in order, excluding the fields common to all event types
 */
record EventFormat(String name, int id, List<Field> fields) {
  private static final Pattern HEAD = Pattern.compile("name: (\\w+)\nID: (\\d+)\n");
  private static final Pattern FIELD =
      Pattern.compile("field:([^;]*?)(\\w+)(?:\\[\\w*])?;\toffset:(\\d+);\tsize:(\\d+);");

  /**
   * A field of an event.
   *
   * @param isString whether it holds the position and length of a string within the event
   */
  record Field(String name, int offset, int sizeBytes, boolean isString) {
    long number(ByteBuffer event) {
      return sizeBytes == Integer.BYTES ? event.getInt(offset) : event.getLong(offset);
    }

    /** Returns its string, with one character for each byte. */
    String string(ByteBuffer event) {
      int start = Short.toUnsignedInt(event.getShort(offset));
      byte[] bytes = new byte[Short.toUnsignedInt(event.getShort(offset + Short.BYTES))];
      event.get(start, bytes);
      return StringUtils.substringBefore(new String(bytes, ISO_8859_1), '\0');
    }
  }

  static EventFormat parse(String text) {
    Matcher head = HEAD.matcher(text);
    if (!head.lookingAt()) {
      throw new IllegalArgumentException("format=" + text.lines().findFirst().orElse(""));
    }
    List<Field> fields = new ArrayList<>();
    for (Matcher m = FIELD.matcher(text); m.find(); ) {
      if (!m.group(2).startsWith("common_") && !m.group(2).equals("__syscall_nr")) {
        fields.add(
            new Field(
                m.group(2),
                Integer.parseInt(m.group(3)),
                Integer.parseInt(m.group(4)),
                m.group(1).startsWith("__data_loc")));
      }
    }
    return new EventFormat(head.group(1), Integer.parseInt(head.group(2)), List.copyOf(fields));
  }

  Field field(String fieldName) {
    for (Field field : fields) {
      if (field.name().equals(fieldName)) {
        return field;
      }
    }
    throw new IllegalArgumentException(
        "field=%s is missing from trace event %s".formatted(fieldName, name));
  }

  boolean hasStrings() {
    return fields.stream().anyMatch(Field::isString);
  }
}
