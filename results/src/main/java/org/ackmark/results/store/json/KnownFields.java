package org.ackmark.results.store.json;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonPointer;
import tools.jackson.core.JsonToken;

/**
 * The valid JSON field names of a record and its nested records. They are used to report an unknown
 * field with its exact place. Jackson's own check is not sufficient: it reports only the line where
 * the object ends, and it skips records that use {@code @JsonUnwrapped}.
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
    if (type instanceof Class<?> array && array.isArray()) {
      return of(array.componentType());
    }
    boolean list = type instanceof ParameterizedType generic && generic.getRawType() != Map.class;
    return list ? of(((ParameterizedType) type).getActualTypeArguments()[0]) : ANY;
  }

  /** Returns the first unknown field of an object or a list of objects, and closes the parser. */
  Optional<JsonPointer> firstUnknown(JsonParser parser) {
    try (parser) {
      parser.nextToken();
      return knowsValue(parser)
          ? Optional.empty()
          : Optional.of(parser.streamReadContext().pathAsPointer());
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

  /** Leaves the parser at the first unknown field, if there is one. */
  private boolean knowsValue(JsonParser parser) {
    if (this == ANY) {
      parser.skipChildren();
    } else if (parser.hasToken(JsonToken.START_OBJECT)) {
      return knowsObject(parser);
    } else if (parser.hasToken(JsonToken.START_ARRAY)) {
      while (parser.nextToken() != JsonToken.END_ARRAY && parser.currentToken() != null) {
        if (!knowsValue(parser)) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean knowsObject(JsonParser parser) {
    for (String name = parser.nextName(); name != null; name = parser.nextName()) {
      KnownFields known = fields.get(name);
      if (known == null) {
        return false;
      }
      parser.nextToken();
      if (!known.knowsValue(parser)) {
        return false;
      }
    }
    return true;
  }
}
