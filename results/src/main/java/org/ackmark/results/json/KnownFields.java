package org.ackmark.results.json;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.ackmark.results.ResultsException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * The valid JSON field names of a record and its nested records. They are used to report an unknown
 * field with its exact line number. Jackson's own check is not sufficient: it reports only the line
 * where the object ends, and it skips records that use {@code @JsonUnwrapped}.
 */
final class KnownFields {
  private static final KnownFields ANY = new KnownFields();

  /** Looking into the records takes longer than reading a small file. */
  private static final ClassValue<KnownFields> OF_RECORD =
      new ClassValue<>() {
        @Override
        protected KnownFields computeValue(Class<?> record) {
          if (scalar(record)) {
            return ANY;
          }
          KnownFields known = new KnownFields();
          known.addFields(record);
          return known;
        }
      };

  private final Map<String, KnownFields> fields = new HashMap<>();

  private KnownFields() {}

  static KnownFields of(Type type) {
    if (type instanceof Class<?> record && record.isRecord()) {
      return OF_RECORD.get(record);
    }
    boolean list = type instanceof ParameterizedType generic && generic.getRawType() != Map.class;
    return list ? of(((ParameterizedType) type).getActualTypeArguments()[0]) : ANY;
  }

  /**
   * Checks an object or a list of objects whose text starts at {@code firstLine}, counted from 0.
   */
  void check(Path file, int firstLine, byte[] text) {
    try (JsonParser parser = Mapping.JSON.createParser(text)) {
      parser.nextToken();
      checkValue(file, firstLine, parser);
    }
  }

  /** Returns whether the record is written as a single value, and so has no fields. */
  private static boolean scalar(Class<?> record) {
    return Stream.of(record.getDeclaredMethods())
        .anyMatch(it -> it.isAnnotationPresent(JsonValue.class));
  }

  private void addFields(Class<?> record) {
    for (RecordComponent component : record.getRecordComponents()) {
      if (component.getAccessor().isAnnotationPresent(JsonUnwrapped.class)) {
        addFields(component.getType());
      } else {
        fields.put(component.getName(), of(component.getGenericType()));
      }
    }
  }

  private void checkValue(Path file, int firstLine, JsonParser parser) {
    if (this == ANY) {
      parser.skipChildren();
    } else if (parser.hasToken(JsonToken.START_OBJECT)) {
      checkObject(file, firstLine, parser);
    } else if (parser.hasToken(JsonToken.START_ARRAY)) {
      while (parser.nextToken() != JsonToken.END_ARRAY && parser.currentToken() != null) {
        checkValue(file, firstLine, parser);
      }
    }
  }

  private void checkObject(Path file, int firstLine, JsonParser parser) {
    for (String name = parser.nextName(); name != null; name = parser.nextName()) {
      KnownFields known = fields.get(name);
      if (known == null) {
        int line = firstLine + parser.currentLocation().getLineNr();
        throw new ResultsException(file, line, "unknown field " + name);
      }
      parser.nextToken();
      known.checkValue(file, firstLine, parser);
    }
  }
}
