package org.ackmark.bench.run;

import java.io.IOException;
import java.util.stream.Stream;
import org.ackmark.bench.jmh.Workspace;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.openjdk.jmh.Main;
import org.openjdk.jmh.runner.NoBenchmarksException;
import org.openjdk.jmh.runner.ProfilersFailedException;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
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
      "0:JMH measured at least one benchmark; with -foe true, all of them",
      "1:JMH rejected an option, measured no benchmark, or failed",
      "130:interrupted"
    },
    footer = {"", "Example: ackmark jmh LogBenchmark.commit -p variant=group -t 8"})
public final class JmhCommand implements Runnable {

  /**
   * Runs JMH with these arguments. Ends this JVM with code 1 if an argument is wrong, or nothing
   * was measured.
   */
  public static void pass(String[] words) throws IOException {
    // JMH knows only -h; it rejects --help with exit code 1
    String[] arguments =
        Stream.of(words).map(w -> w.equals("--help") ? "-h" : w).toArray(String[]::new);
    try {
      CommandLineOptions options = new CommandLineOptions(arguments);
      if (onlyLists(options)) {
        Main.main(arguments);
      } else if (new Runner(strictInMemory(options))
          .run()
          .isEmpty()) { // JMH's own entry point would exit with 0
        fail("every benchmark failed; see JMH's output");
      }
    } catch (CommandLineOptionException | NoBenchmarksException | ProfilersFailedException e) {
      Main.main(arguments); // nothing has run yet, so it fails again, with JMH's own explanation
    } catch (RunnerException e) {
      fail(ExceptionUtils.getStackTrace(e));
    }
  }

  /** A directory in memory fails the command, even though the variant memory can run there. */
  private static Options strictInMemory(Options options) {
    return Workspace.isInMemory()
        ? new OptionsBuilder().parent(options).shouldFailOnError(true).build()
        : options;
  }

  private static boolean onlyLists(CommandLineOptions options) {
    return options.shouldHelp()
        || options.shouldList()
        || options.shouldListWithParams()
        || options.shouldListProfilers()
        || options.shouldListResultFormats();
  }

  private static void fail(String why) {
    System.err.println("ackmark: " + why);
    System.exit(1);
  }

  @Override
  public void run() {
    throw new IllegalStateException(
        "this method must not be called: the entry point runs ackmark jmh through JmhCommand.pass");
  }
}
