package org.ackmark.quorum.check;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes and reads an operation history as JSON for the Porcupine linearizability checker. A Go
 * program can decode each line into Porcupine's {@code Operation} type, and only has to define the
 * input and output types. The conversion is lossless.
 *
 * <pre>
 *   {"clientId":0,"input":{"key":"x","op":"write","value":7},"call":10,"output":{"outcome":"ok"},"return":20}
 *   {"clientId":1,"input":{"key":"x","op":"read"},"call":15,"output":{"outcome":"ok","value":7},"return":30}
 *   {"clientId":0,"input":{"key":"x","op":"write","value":8},"call":40,"output":{"outcome":"info","completed":50},"return":91}
 * </pre>
 *
 * <p>To check the file, give Porcupine the following model. The history is partitioned by key. The
 * state of each key is initially 0, and a read that found no value is recorded as returning 0. A
 * write that did not fail sets the state. A read with the outcome ok must return the state. All
 * other operations are legal and change nothing.
 *
 * <p>An operation with an unknown outcome is given a return time later than all other operations.
 * Porcupine can then place it at any point after its call, including the very end, where no read
 * observes it.
 */
public final class HistoryJson {
  private static final ObjectMapper MAPPER = JsonMapper.builderWithJackson2Defaults().build();
  private static final ObjectWriter WRITER = MAPPER.writerFor(OperationJson.class);
  private static final ObjectReader READER = MAPPER.readerFor(OperationJson.class);

  private HistoryJson() {}

  /** Writes the file and replaces its contents. Blocks; the file is not synced. */
  public static void write(History history, Path file) throws IOException {
    long overNs = lastNs(history) + 1;
    try (BufferedWriter out = Files.newBufferedWriter(file)) {
      String before = "[\n";
      for (Operation operation : history) {
        out.write(before);
        out.write(WRITER.writeValueAsString(OperationJson.of(operation, overNs)));
        before = ",\n";
      }
      out.write(history.size() == 0 ? "[]\n" : "\n]\n");
    }
  }

  private static long lastNs(History history) {
    return history.operations().mapToLong(HistoryJson::lastNs).max().orElse(0);
  }

  private static long lastNs(Operation operation) {
    boolean ended = operation.completedNs() < Operation.NEVER;
    return ended ? operation.completedNs() : operation.invokedNs();
  }

  /**
   * Reads a file that {@link #write} has written. Blocks while it reads.
   *
   * @throws BadHistoryException when the file has another format, or the fields of an operation
   *     contradict each other
   */
  public static History read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file);
        JsonParser parser = MAPPER.createParser(in)) {
      return History.of(operations(parser, file));
    } catch (JacksonIOException e) {
      throw e.getCause();
    } catch (JacksonException e) {
      long offset = e.getLocation() == null ? 0 : e.getLocation().getByteOffset();
      throw new BadHistoryException(file, offset, e.getOriginalMessage(), e);
    }
  }

  private static List<Operation> operations(JsonParser parser, Path file) throws IOException {
    if (parser.nextToken() != JsonToken.START_ARRAY) {
      throw bad(file, parser, "the file is not a list of operations", null);
    }
    List<Operation> operations = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      try {
        OperationJson line = READER.readValue(parser);
        operations.add(line.operation());
      } catch (DatabindException e) { // it has no offset for an unknown field
        throw bad(file, parser, e.getOriginalMessage(), e);
      } catch (IllegalArgumentException e) {
        throw bad(file, parser, e.getMessage(), e);
      }
    }
    if (parser.nextToken() != null) {
      throw bad(file, parser, "unexpected text after the list of operations", null);
    }
    return operations;
  }

  private static BadHistoryException bad(
      Path file, JsonParser parser, String reason, Throwable cause) {
    return new BadHistoryException(file, parser.currentLocation().getByteOffset(), reason, cause);
  }

  /** One line of the file; the field names are Porcupine's. */
  @JsonPropertyOrder({"clientId", "input", "call", "output", "return"})
  record OperationJson(
      @JsonProperty(required = true) int clientId,
      @JsonProperty(required = true) Input input,
      @JsonProperty(required = true) long call,
      @JsonProperty(required = true) Output output,
      @JsonProperty(value = "return", required = true) long end) {

    /** The maximum number of characters of a wrong value that a message shows. */
    private static final int MAX_SHOWN = 40;

    @JsonInclude(JsonInclude.Include.NON_NULL)
    @JsonPropertyOrder({"key", "op", "value"})
    record Input(
        @JsonProperty(required = true) String key,
        @JsonProperty(required = true) String op,
        Long value) {}

    /**
     * The result.
     *
     * @param completed the time when the client gave up an indeterminate operation
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @JsonPropertyOrder({"outcome", "value", "completed"})
    record Output(@JsonProperty(required = true) String outcome, Long value, Long completed) {}

    /** Returns the line for an operation; {@code overNs} is after the last event of the history. */
    static OperationJson of(Operation operation, long overNs) {
      boolean info = operation.outcome() == Outcome.INFO;
      boolean gaveUp = info && operation.completedNs() < Operation.NEVER;
      boolean returned = !operation.isWrite() && operation.outcome() == Outcome.OK;
      Long value = operation.value();
      return new OperationJson(
          operation.client(),
          new Input(
              operation.key(),
              Operation.lower(operation.kind()),
              operation.isWrite() ? value : null),
          operation.invokedNs(),
          new Output(
              Operation.lower(operation.outcome()),
              returned ? value : null,
              gaveUp ? (Long) operation.completedNs() : null),
          info ? overNs : operation.completedNs());
    }

    /** Throws IllegalArgumentException when the fields of this line contradict each other. */
    Operation operation() {
      Operation.require(input != null && input.op != null, "input.op", null);
      Operation.require(output != null && output.outcome != null, "output.outcome", null);
      Kind kind = constant(Kind.values(), "input.op", input.op);
      Outcome outcome = constant(Outcome.values(), "output.outcome", output.outcome);
      boolean write = kind == Kind.WRITE;
      boolean returned = !write && outcome == Outcome.OK;
      Operation.require((input.value != null) == write, "input.value", input.value);
      Operation.require((output.value != null) == returned, "output.value", output.value);
      Operation.require(
          output.completed == null || outcome == Outcome.INFO, "completed", output.completed);
      Long value = write ? input.value : output.value;
      long gaveUpNs = output.completed == null ? Operation.NEVER : output.completed;
      return new Operation(
          clientId,
          input.key,
          kind,
          value == null ? Operation.ABSENT : value,
          call,
          outcome == Outcome.INFO ? gaveUpNs : end,
          outcome);
    }

    private static <E extends Enum<E>> E constant(E[] known, String name, String text) {
      String wanted = text.toUpperCase(Locale.ROOT);
      for (E each : known) {
        if (each.name().equals(wanted)) {
          return each;
        }
      }
      String shown = wanted.length() <= MAX_SHOWN ? wanted : wanted.substring(0, MAX_SHOWN) + "…";
      throw new IllegalArgumentException(
          name + "=" + shown + " is not one of " + Arrays.toString(known));
    }
  }
}
