package org.ackmark.results.store.json;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.SchemaVersion;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonPointer;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;

/**
 * Reads JSON result files, each after its {@link RunUpgrade}. Unknown fields are normally rejected.
 * They are ignored if the file has a newer minor version than this release supports. Implausibly
 * large files are also rejected. All errors are reported as a {@link ResultsException} that names
 * the file and line. Thread-safe.
 */
public final class JsonReader {
  /**
   * The size limit of a JSON file or of one line: a hundred times the usual size. The parsed value
   * may take twenty times as much memory.
   */
  public static final long MAX_BYTES = 32L << 20;

  /** The size limit of a file with one value per line: about 250,000 observations. */
  static final long MAX_BYTES_OF_LINES = 256L << 20;

  private final boolean strict;

  public JsonReader(SchemaVersion version) {
    strict = !version.newer();
  }

  /** The lines of a file, and whether the last one was torn. */
  public record Lines<T>(List<T> all, boolean torn) {
    public Lines {
      all = List.copyOf(all);
    }
  }

  public static JsonNode tree(Path file) {
    byte[] text = bytes(file, MAX_BYTES);
    if (text.length == 0) {
      throw new ResultsException(file, "empty");
    }
    return new JsonReader(SchemaVersion.CURRENT).value(file, 0, text, JsonNode.class, null);
  }

  /** Passes on each element of a list, so that the file may be of any size. */
  public static void elements(Path file, String what, Consumer<JsonNode> action) {
    ObjectReader one =
        Mapping.JSON
            .reader()
            .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .with(StreamReadFeature.USE_FAST_DOUBLE_PARSER);
    try (JsonParser parser = one.createParser(Files.newInputStream(file))) {
      if (parser.nextToken() == null) {
        throw new ResultsException(file, "empty");
      }
      boolean list = parser.hasToken(JsonToken.START_ARRAY);
      while (list && parser.nextToken() != JsonToken.END_ARRAY) {
        action.accept(one.readTree(parser));
      }
      if (!list || parser.nextToken() != null) {
        String problem = list ? "unexpected text after the list of " : "not a list of ";
        throw new ResultsException(file, parser.currentLocation().getLineNr(), problem + what);
      }
    } catch (JacksonIOException e) {
      throw ResultsException.unreadable(file, e.getCause());
    } catch (JacksonException e) {
      throw Problem.in(file, 0, new byte[0], e);
    } catch (IOException e) {
      throw ResultsException.unreadable(file, e);
    }
  }

  /**
   * Returns the {@code schemaVersion} that a file declares.
   *
   * @throws ResultsException if it has none, or one that this build can't read
   */
  public static SchemaVersion version(Path file) {
    String text = tree(file).path("schemaVersion").stringValue(null);
    if (text == null) {
      throw new ResultsException(file, "schemaVersion is missing");
    }
    try {
      SchemaVersion version = SchemaVersion.parse(text);
      if (version.readable()) {
        return version;
      }
    } catch (IllegalArgumentException e) {
      throw new ResultsException(file, 0, e.getMessage(), e);
    }
    throw new ResultsException(
        file,
        "schemaVersion %s is not supported; this release reads only %s.x"
            .formatted(text, SchemaVersion.CURRENT.major()));
  }

  public <T> T object(Path file, Class<T> type) {
    return object(file, bytes(file, MAX_BYTES), type);
  }

  /** Parses an object from a text in UTF-8, as if it were the content of {@code file}. */
  public <T> T object(Path file, byte[] text, Class<T> type) {
    return parser(file, type).apply(text);
  }

  /** Returns a parser for any number of objects from one file. */
  <T> Function<byte[], T> parser(Path file, Class<T> type) {
    Consumer<JsonNode> upgrade = RunUpgrade.of(file);
    return text -> value(file, 0, text, type, upgrade);
  }

  public <T> List<T> list(Path file, Class<T> type) {
    return list(file, bytes(file, MAX_BYTES), type);
  }

  /** Parses a list from a text in UTF-8, as if it were the content of {@code file}. */
  public <T> List<T> list(Path file, byte[] text, Class<T> type) {
    Object[] values = (Object[]) value(file, 0, text, type.arrayType(), RunUpgrade.of(file));
    if (Arrays.asList(values).contains(null)) {
      throw new ResultsException(file, "an element of the list is null");
    }
    return Arrays.stream(values).<T>map(type::cast).toList();
  }

  /**
   * Reads a file with one object per line. An incomplete last line without a line end was torn by a
   * crash; it is skipped and reported.
   */
  public <T> Lines<T> lines(Path file, Class<T> type) {
    return lines(file, type, _ -> null);
  }

  /** Takes a faster parser for complete lines, which returns null for those that it leaves out. */
  <T> Lines<T> lines(Path file, Class<T> type, Function<byte[], T> shortcut) {
    byte[] text = bytes(file, MAX_BYTES_OF_LINES);
    Consumer<JsonNode> upgrade = RunUpgrade.of(file);
    List<T> values = new ArrayList<>();
    int line = 0;
    int start = 0;
    for (int end = lineEnd(text, start); end < text.length; end = lineEnd(text, start)) {
      byte[] own = Arrays.copyOfRange(text, start, end);
      T value = shortcut.apply(own);
      values.add(value != null ? value : value(file, line, own, type, upgrade));
      line++;
      start = end + 1;
    }
    if (start == text.length) {
      return new Lines<>(values, false);
    }
    byte[] rest = Arrays.copyOfRange(text, start, text.length);
    boolean torn = !whole(rest);
    if (!torn) {
      values.add(value(file, line, rest, type, upgrade));
    }
    return new Lines<>(values, torn);
  }

  /** Takes null for a text that needs no upgrade. */
  private <T> T value(
      Path file, int firstLine, byte[] text, Class<T> type, Consumer<JsonNode> upgrade) {
    if (text.length > MAX_BYTES) {
      throw tooLarge(file, firstLine + 1, text.length, MAX_BYTES);
    }
    try {
      Supplier<JsonParser> tokens = () -> Mapping.JSON.createParser(text);
      if (upgrade != null) {
        JsonNode tree = Mapping.JSON.readValue(text, JsonNode.class);
        upgrade.accept(tree);
        tokens = () -> Mapping.JSON.treeAsTokens(tree);
      }
      Optional<JsonPointer> unknown =
          strict ? KnownFields.of(type).firstUnknown(tokens.get()) : Optional.empty();
      if (unknown.isPresent()) {
        throw Problem.unknownField(file, firstLine, text, unknown.get());
      }
      T value = Mapping.JSON.readValue(tokens.get(), type);
      if (value == null) {
        throw new ResultsException(file, firstLine + 1, "expected an object, found null");
      }
      return value;
    } catch (JacksonException e) {
      throw Problem.in(file, firstLine, text, e);
    }
  }

  private static int lineEnd(byte[] text, int start) {
    int end = start;
    while (end < text.length && text[end] != '\n') {
      end++;
    }
    return end;
  }

  private static boolean whole(byte[] text) {
    try {
      return Mapping.JSON.readTree(text).isObject();
    } catch (JacksonException _) {
      return false;
    }
  }

  /**
   * Reads a whole text file of a run.
   *
   * @throws ResultsException if it can't be read or exceeds the size limit
   */
  public static byte[] textOf(Path file) {
    return bytes(file, MAX_BYTES_OF_LINES);
  }

  private static ResultsException tooLarge(Path file, int line, long size, long max) {
    return new ResultsException(
        file,
        line,
        String.format(
            Locale.ROOT,
            "%,d MiB is too large for a result file: the limit is %,d MiB",
            size >> 20,
            max >> 20));
  }

  private static byte[] bytes(Path file, long max) {
    try {
      long size = Files.size(file);
      if (size > max) {
        throw tooLarge(file, 0, size, max);
      }
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw ResultsException.unreadable(file, e);
    }
  }
}
