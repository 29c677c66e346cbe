package org.ackmark.bench.process;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.input.UsageException;

/**
 * Runs an external command that builds or installs Ackmark, and reports any failure to the user.
 */
public final class BuildStep {
  private static final Duration TIMEOUT = Duration.ofMinutes(15);

  private BuildStep() {}

  /**
   * Runs a command to its end, with the Java of this process.
   *
   * @throws UsageException if it takes too long, or fails; then with the last line of its output
   */
  public static void run(Path directory, String... words) throws IOException, InterruptedException {
    String java = System.getProperty("java.home");
    try {
      Tool.of(List.of(words), TIMEOUT)
          .in(directory)
          .with(Map.of("ACKMARK_JAVA_HOME", java, "JAVA_HOME", java))
          .run();
    } catch (ToolException e) {
      String step = String.join(" ", List.of(words).subList(0, Math.min(2, words.length)));
      switch (e.reason()) {
        case NOT_STARTED -> throw e;
        case KILLED -> throw new UsageException(e.getMessage(), e);
        case EXIT_CODE ->
            throw new UsageException(
                step + " failed in " + directory + e.lastLine().map(line -> ": " + line).orElse(""),
                e);
      }
    }
  }
}
