package org.ackmark.results.store.json;

import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.model.ResultsException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonPointer;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.ValueInstantiationException;

/** Translates Jackson's exceptions into messages for the user. */
final class Problem {
  private Problem() {}

  /**
   * Returns the exception for text that starts at {@code firstLine}, counted from 0. If a record
   * rejects a field as {@code name=value}, the line of that field is reported; Jackson only knows
   * where the record ends.
   */
  static ResultsException in(Path file, int firstLine, byte[] text, JacksonException cause) {
    String path =
        cause.getPath().stream()
            .map(step -> step.getPropertyName() == null ? step.getIndex() : step.getPropertyName())
            .map(step -> "/" + step)
            .collect(Collectors.joining());
    TokenStreamLocation location = cause.getLocation();
    boolean located = location != null && location.getLineNr() > 0; // an upgraded tree has no lines
    int line = located ? location.getLineNr() : nearestLine(text, JsonPointer.compile(path));
    if (cause instanceof ValueInstantiationException refused) {
      line = lineOf(text, path + "/" + refusal(refused).split("=", 2)[0], line);
    }
    return new ResultsException(file, firstLine + line, words(cause), cause);
  }

  static ResultsException unknownField(Path file, int firstLine, byte[] text, JsonPointer field) {
    String name = field.last().getMatchingProperty();
    return new ResultsException(
        file, firstLine + nearestLine(text, field), "unknown field " + name);
  }

  /** Returns the line of a value or, if the text lacks it, of the one that should contain it. */
  private static int nearestLine(byte[] text, JsonPointer value) {
    return value.matches() ? 1 : lineOf(text, value.toString(), nearestLine(text, value.head()));
  }

  private static int lineOf(byte[] text, String pointer, int otherwise) {
    try (JsonParser parser = Mapping.JSON.createParser(text)) {
      while (parser.nextToken() != null) {
        if (parser.streamReadContext().pathAsPointer().toString().equals(pointer)) {
          return parser.currentTokenLocation().getLineNr();
        }
      }
      return otherwise;
    } catch (JacksonException _) {
      return otherwise; // the text after the record need not be valid JSON
    }
  }

  private static String words(JacksonException cause) {
    return switch (cause) {
      case UnexpectedEndOfInputException _ -> "truncated: the text ends inside a value";
      case StreamReadException syntax -> "not JSON: " + firstLine(syntax.getOriginalMessage());
      case ValueInstantiationException refused -> at(refused) + refusal(refused);
      case InvalidFormatException format ->
          at(format) + expected(format.getTargetType()) + ", found " + format.getValue();
      case MismatchedInputException mismatch -> mismatch(mismatch);
      case DatabindException mapping when mapping.getCause() instanceof StreamReadException e ->
          words(e);
      case DatabindException mapping -> at(mapping) + firstLine(mapping.getOriginalMessage());
      default -> firstLine(cause.getOriginalMessage());
    };
  }

  /** Returns the message of the record's constructor, which Jackson wraps. */
  private static String refusal(ValueInstantiationException refused) {
    return switch (refused.getCause()) {
      case null -> firstLine(refused.getOriginalMessage());
      case Throwable cause
          when cause instanceof NullPointerException || cause.getMessage() == null ->
          "a value is missing or null";
      case Throwable cause -> cause.getMessage();
    };
  }

  private static String mismatch(MismatchedInputException mismatch) {
    String message = firstLine(mismatch.getOriginalMessage());
    if (message.startsWith("No content to map")) {
      return "empty";
    }
    if (message.startsWith("Cannot map `null`") || message.startsWith("Missing required")) {
      return fieldPath(mismatch) + " is missing";
    }
    if (message.startsWith("Trailing token")) {
      return "unexpected text after the JSON value";
    }
    return at(mismatch) + expected(mismatch.getTargetType());
  }

  private static String expected(Class<?> type) {
    if (type == null) {
      return "of the wrong type";
    }
    if (type.isEnum()) {
      return "expected one of "
          + Stream.of(type.getEnumConstants())
              .map(constant -> Mapping.JSON.convertValue(constant, String.class))
              .collect(Collectors.joining(", "));
    }
    return "expected "
        + switch (type.getSimpleName()) {
          case "int", "Integer", "long", "Long" -> "a whole number";
          case "double", "Double" -> "a number";
          case "boolean", "Boolean" -> "true or false";
          case "String" -> "text";
          case "Instant" -> "a time such as 2026-01-31T12:00:00Z";
          default ->
              type.isArray() || Iterable.class.isAssignableFrom(type) ? "a list" : "an object";
        };
  }

  private static String at(DatabindException problem) {
    String path = fieldPath(problem);
    return path.isEmpty() ? "" : path + ": ";
  }

  private static String fieldPath(DatabindException problem) {
    return problem.getPath().stream()
        .map(step ->
            step.getPropertyName() == null ? "[" + step.getIndex() + "]" : step.getPropertyName())
        .collect(Collectors.joining("."))
        .replace(".[", "[");
  }

  private static String firstLine(String message) {
    return message.lines().findFirst().orElse("unreadable");
  }
}
