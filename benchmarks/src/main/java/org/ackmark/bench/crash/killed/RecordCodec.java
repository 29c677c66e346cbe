package org.ackmark.bench.crash.killed;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Serialises Java records for a child JVM of the same build. Supports numbers, booleans, strings,
 * enums, lists of numbers and nested records, all of which may be null. JSON is not used, because
 * loading a JSON library would dominate the child's start-up time.
 */
final class RecordCodec {
  private RecordCodec() {}

  static void write(Record value, DataOutput out) throws IOException {
    try {
      for (RecordComponent component : value.getClass().getRecordComponents()) {
        write(component.getAccessor().invoke(value), component.getType(), out);
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("record=" + value, e);
    }
  }

  private static void write(Object value, Class<?> type, DataOutput out) throws IOException {
    if (!type.isPrimitive()) {
      out.writeBoolean(value != null);
    }
    switch (value) {
      case null -> {}
      case Long number -> out.writeLong(number);
      case Integer number -> out.writeInt(number);
      case Boolean yes -> out.writeBoolean(yes);
      case String text -> out.writeUTF(text);
      case Enum<?> constant -> out.writeInt(List.of(type.getEnumConstants()).indexOf(constant));
      case Record record -> write(record, out);
      case List<?> numbers -> {
        out.writeInt(numbers.size());
        for (Object number : numbers) {
          out.writeLong((Long) number);
        }
      }
      default -> throw new IllegalArgumentException("type=" + type);
    }
  }

  static <T extends Record> T read(Class<T> type, DataInput in) throws IOException {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types =
        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    Object[] values = new Object[types.length];
    for (int i = 0; i < types.length; i++) {
      values[i] = types[i].isPrimitive() || in.readBoolean() ? readValue(types[i], in) : null;
    }
    try {
      Constructor<T> constructor = type.getDeclaredConstructor(types);
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("type=" + type, e);
    }
  }

  private static Object readValue(Class<?> type, DataInput in) throws IOException {
    if (type == long.class || type == Long.class) {
      return in.readLong();
    }
    if (type == int.class) {
      return in.readInt();
    }
    if (type == boolean.class) {
      return in.readBoolean();
    }
    if (type == String.class) {
      return in.readUTF();
    }
    if (type.isEnum()) {
      return type.getEnumConstants()[in.readInt()];
    }
    return type == List.class ? numbers(in) : read(type.asSubclass(Record.class), in);
  }

  private static List<Long> numbers(DataInput in) throws IOException {
    List<Long> numbers = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      numbers.add(in.readLong());
    }
    return numbers;
  }
}
