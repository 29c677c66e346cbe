package org.ackmark.bench.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.input.UsageException;

/** Runs the tools that build this program. */
public final class BuildStep {
  private static final long LONGEST_MINUTES = 15;

  private BuildStep() {}

  /**
   * Runs a command to its end, with the Java of this process.
   *
   * @throws UsageException with the last line that it printed, if it fails or takes too long
   */
  public static void run(Path directory, String... words) throws IOException, InterruptedException {
    Path output = Files.createTempFile("ackmark-build-", ".log");
    try {
      ProcessBuilder builder =
          new ProcessBuilder(words)
              .directory(directory.toFile())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile());
      String java = System.getProperty("java.home");
      builder.environment().put("ACKMARK_JAVA_HOME", java);
      builder.environment().put("JAVA_HOME", java);
      Process process = builder.start();
      process.getOutputStream().close();
      boolean ended = process.waitFor(LONGEST_MINUTES, TimeUnit.MINUTES);
      if (!ended) {
        process.destroyForcibly();
      }
      if (!ended || process.exitValue() != 0) {
        throw new UsageException(
            String.join(" ", List.of(words).subList(0, Math.min(2, words.length)))
                + " failed in "
                + directory
                + lastLine(output).map(line -> ": " + line).orElse(""));
      }
    } finally {
      Files.delete(output);
    }
  }

  private static Optional<String> lastLine(Path file) throws IOException {
    return Files.readString(file).lines().filter(l -> !l.isBlank()).reduce((a, b) -> b);
  }
}
