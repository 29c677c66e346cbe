package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.ObjLongConsumer;
import org.ackmark.bench.input.UsageException;

/**
 * Reads the lines that a program prints, and timestamps each line on arrival. Also detects whether
 * the program buffers its output, because the timestamps are then meaningless. Not thread-safe.
 */
final class TimedLines {
  /**
   * The size of common output buffers, or a divisor of it. A pipe takes up to this many bytes
   * atomically (pipe(7)), so a shorter line that arrives in two parts was split by a buffer.
   */
  private static final int BUFFER_BYTES = 4096;

  private static final int MAX_BYTES = 1 << 20; // more than a pipe holds

  /** Advice on flushing each line, for a few languages. */
  static final String HOW_TO_FLUSH =
      "print(..., flush=True) in Python, fflush(stdout) in C, $| = 1 in Perl; stdbuf -oL helps some"
          + " programs that can't be changed";

  private final boolean timed;
  private final ObjLongConsumer<String> listener;
  private final StringBuilder part = new StringBuilder(); // the incomplete last line
  private volatile boolean partFillsBuffer; // whether it ended where a buffer may have been full

  /**
   * Creates a reader that passes each complete line to the listener, with the time at which its end
   * was read. Unless {@code timed}, the program may buffer its lines.
   */
  TimedLines(boolean timed, ObjLongConsumer<String> listener) {
    this.timed = timed;
    this.listener = listener;
  }

  /**
   * Reads until the output ends. An incomplete last line is ignored, because its program was
   * killed.
   *
   * @throws UsageException if the program buffers its lines
   */
  void read(InputStream output) throws IOException {
    byte[] bytes = new byte[MAX_BYTES];
    for (int count = output.read(bytes); count >= 0; count = output.read(bytes)) {
      add(new String(bytes, 0, count, StandardCharsets.ISO_8859_1), System.nanoTime());
      if (count == bytes.length) {
        partFillsBuffer = false; // our own buffer has split the line
      }
    }
  }

  /** Adds the text of one read; each character stands for a byte. */
  void add(String text, long readNs) {
    int start = 0;
    for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
      part.append(text, start, end);
      if (timed && partFillsBuffer && part.length() < BUFFER_BYTES) {
        throw new UsageException(
            "the driver buffers its output, so acknowledgement times cannot be determined; flush"
                + " after each line: "
                + HOW_TO_FLUSH);
      }
      partFillsBuffer = false;
      listener.accept(utf8(part), readNs);
      part.setLength(0);
      start = end + 1;
    }
    part.append(text, start, text.length());
    partFillsBuffer = !part.isEmpty() && text.length() % BUFFER_BYTES == 0;
  }

  /** Returns whether the output so far ends within a line, where a buffer may have been full. */
  boolean endsWithABuffer() {
    return partFillsBuffer;
  }

  private static String utf8(StringBuilder bytes) {
    return new String(
        bytes.toString().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }
}
