package org.ackmark.bench.machine.probe;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

final class Program {
  private Program() {}

  /** Returns what a program printed; the messages are for one that is absent, or that failed. */
  static String run(String absent, String failed, List<String> command)
      throws IOException, UnavailableException {
    Process process;
    try {
      process = new ProcessBuilder(command).redirectErrorStream(true).start();
    } catch (IOException e) {
      throw new UnavailableException(absent);
    }
    try {
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.waitFor() != 0) {
        throw new UnavailableException(failed + ": " + firstLine(output));
      }
      return output;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while " + command.getFirst() + " ran");
    } finally {
      process.destroy();
    }
  }

  static String firstLine(String output) {
    return output.lines().filter(l -> !l.isBlank()).findFirst().orElse("it printed nothing");
  }
}
