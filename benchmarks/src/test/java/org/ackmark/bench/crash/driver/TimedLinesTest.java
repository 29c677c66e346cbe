package org.ackmark.bench.crash.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.input.UsageException;
import org.junit.jupiter.api.Test;

class TimedLinesTest {
  private final List<String> lines = new ArrayList<>();
  private final TimedLines reader = new TimedLines(true, (text, ns) -> lines.add(text + "@" + ns));

  @Test
  void shouldNotBlameADriverThatIsFasterThanItsReader() throws IOException {
    List<String> read = new ArrayList<>();
    byte[] output = "ack 1\n".repeat(200_000).getBytes(StandardCharsets.UTF_8);
    new TimedLines(true, (line, _) -> read.add(line)).read(new ByteArrayInputStream(output));
    assertEquals(200_000, read.size());
  }

  @Test
  void shouldGiveALineTheTimeAtWhichItsEndWasRead() {
    reader.add("one\ntw", 1);
    reader.add("o\nthr", 2);
    assertEquals(List.of("one@1", "two@2"), lines);
  }

  /** Buffers of C and Python are full at a multiple of this size, mostly within a line. */
  @Test
  void shouldRefuseOutputThatWasCollectedInABuffer() {
    String text = "begin 1 put k v\nack 1\n".repeat(500);
    reader.add(text.substring(0, 8192), 1);
    UsageException refused =
        assertThrows(UsageException.class, () -> reader.add(text.substring(8192), 2));
    assertTrue(refused.getMessage().contains("flush"), refused.getMessage());
  }

  @Test
  void shouldAcceptABufferIfTheTimesMeanNothing() {
    TimedLines untimed = new TimedLines(false, (line, _) -> lines.add(line));
    String text = "have key value\n".repeat(1000);
    untimed.add(text.substring(0, 8192), 1);
    untimed.add(text.substring(8192), 2);
    assertEquals(1000, lines.size());
  }

  @Test
  void shouldAcceptManyLinesThatWereReadLateAndALineLongerThanABuffer() {
    reader.add("begin 1 put k v\nack 1\n".repeat(500), 1);
    String large = "begin 2 put k " + "v".repeat(9000);
    reader.add(large.substring(0, 4096), 2);
    reader.add(large.substring(4096) + "\n", 3);
    assertEquals(1001, lines.size());
  }
}
