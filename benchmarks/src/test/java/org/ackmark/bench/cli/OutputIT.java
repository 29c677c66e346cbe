package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.command.ExitCode;
import org.junit.jupiter.api.Test;

class OutputIT {
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @Test
  void fullDiskBehindTheOutputThatIsCalledSuccess() {
    assertEquals(ExitCode.USAGE.code(), versionTo("No space left on device"));
    String said = err.toString(StandardCharsets.UTF_8);
    assertTrue(said.contains("can't be written (No space left on device)"), said);
  }

  @Test
  void readerThatHasSeenEnoughAndIsCalledAFault() {
    assertEquals(ExitCode.OK.code(), versionTo("Broken pipe"));
    assertEquals("", err.toString(StandardCharsets.UTF_8));
  }

  @Test
  void shouldWrapAnErrorForAPersonButNotForAProgram() throws IOException {
    String sentence = wrong(Map.of()).getFirst();
    assertTrue(sentence.length() > 60, sentence);

    List<String> lines = wrong(Map.of("ACKMARK_ERR_IS_TERMINAL", "1", "COLUMNS", "60"));
    assertTrue(lines.stream().allMatch(line -> line.length() <= 60), lines::toString);
    assertEquals(sentence, String.join(" ", lines).replace("   ", " "));
  }

  private static List<String> wrong(Map<String, String> variables) throws IOException {
    return Program.rest(Program.start(variables, "run", "no-such-profile")).lines().toList();
  }

  private int versionTo(String fault) {
    OutputStream broken =
        new OutputStream() {
          @Override
          public void write(int octet) throws IOException {
            throw new IOException(fault);
          }
        };
    try (PrintStream errStream = new PrintStream(err, true, StandardCharsets.UTF_8)) {
      return Ackmark.execute(broken, errStream, "--version");
    }
  }
}
