package org.ackmark.results.model;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A map of settings, sorted by name. Each value is a string, an integer, a finite floating-point
 * number or a boolean. Names are lowerCamelCase and include their unit, as in {@code intervalMs}.
 * Integers are stored as {@code Long} and other numbers as {@code Double}, so that the map is
 * unchanged by a round trip through JSON.
 *
 * @param values the settings, unmodifiable
 */
public record Parameters(SortedMap<String, Object> values) {
  private static final Parameters NONE = new Parameters(new TreeMap<>());

  public Parameters {
    SortedMap<String, Object> copy = new TreeMap<>(values);
    copy.replaceAll(Parameters::scalar);
    values = Collections.unmodifiableSortedMap(copy);
  }

  public static Parameters none() {
    return NONE;
  }

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public static Parameters of(Map<String, ?> values) {
    return new Parameters(new TreeMap<>(values));
  }

  public Parameters without(Collection<String> names) {
    Map<String, Object> fewer = new TreeMap<>(values);
    fewer.keySet().removeAll(names);
    return of(fewer);
  }

  public Optional<Object> value(String name) {
    return Optional.ofNullable(values.get(name));
  }

  /** Returns a value of any type as text. */
  public Optional<String> text(String name) {
    return value(name).map(Object::toString);
  }

  /** Returns a whole number; empty if it is absent or of another type. */
  public Optional<Long> number(String name) {
    return values.get(name) instanceof Long number ? Optional.of(number) : Optional.empty();
  }

  @JsonValue
  @Override
  public SortedMap<String, Object> values() {
    return values;
  }

  @Override
  public String toString() {
    return values.toString();
  }

  private static Object scalar(String name, Object value) {
    Checks.fieldName(name);
    if (value instanceof Double number) {
      Checks.finite(name, number);
    }
    return switch (value) {
      case null -> throw new IllegalArgumentException(name + " is missing");
      case Integer number -> number.longValue();
      case String _, Boolean _, Long _, Double _ -> value;
      default ->
          throw new IllegalArgumentException(
              name + "=" + value + ", must be text, a number, true or false");
    };
  }
}
