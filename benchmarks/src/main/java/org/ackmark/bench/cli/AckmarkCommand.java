package org.ackmark.bench.cli;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Option;

/**
 * A command. A new one is a subclass that declares its options, and a word in the list of {@link
 * Ackmark} or another group. An exception becomes one sentence and an exit code.
 */
abstract class AckmarkCommand implements Callable<Integer> {
  Terminal terminal; // set by Commands

  @Option(names = "--verbose", description = "Show details, and the stack trace of a failure.")
  boolean verbose;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help.")
  boolean help;

  abstract ExitCode run() throws IOException, InterruptedException;

  final void print(String text) {
    terminal.out().print(text);
  }

  @Override
  public final Integer call() throws IOException, InterruptedException {
    return run().code();
  }
}
