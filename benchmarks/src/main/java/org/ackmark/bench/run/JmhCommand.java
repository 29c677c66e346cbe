package org.ackmark.bench.run;

import java.io.IOException;
import java.util.stream.Stream;
import org.openjdk.jmh.Main;
import picocli.CommandLine.Command;

/**
 * The {@code ackmark jmh} command, which exposes JMH's own command line. This class exists only so
 * that the command appears in the help. Ackmark's entry point passes the command's arguments
 * directly to JMH, without parsing them.
 */
@Command(
    name = "jmh",
    description = "Run individual benchmarks through JMH's own command line.",
    exitCodeList = {
      "0:JMH finished (even if a benchmark failed, unless -foe true is set)",
      "1:JMH rejected an option, found no benchmark, or failed",
      "130:interrupted"
    },
    footer = {"", "Example: ackmark jmh LogBenchmark.commit -p variant=group -t 8"})
public final class JmhCommand implements Runnable {

  /** Runs JMH with these arguments. If an argument is wrong, JMH ends this JVM. */
  public static void pass(String[] words) throws IOException {
    // JMH knows only -h; it rejects --help with exit code 1
    Main.main(Stream.of(words).map(w -> w.equals("--help") ? "-h" : w).toArray(String[]::new));
  }

  @Override
  public void run() {
    throw new IllegalStateException(
        "this method must not be called: the entry point runs ackmark jmh through JmhCommand.pass");
  }
}
