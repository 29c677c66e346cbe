package org.ackmark.bench.command;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Base class of the {@code ackmark} commands. To add a command, write a subclass that declares its
 * options, and register it in {@code Ackmark} or another command group. Exceptions are reported as
 * a one-sentence error and an exit code.
 */
public abstract class AckmarkCommand implements Callable<Integer> {
  protected Terminal terminal; // set by CommandLines
  CommandLines commandLines; // likewise

  @Spec CommandSpec spec;

  @Option(names = "--verbose", description = "Show details, and the stack trace of a failure.")
  protected boolean verbose;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help; -h shows one screen of it.")
  boolean help;

  /** Does the command's work after all options have been set. */
  protected abstract ExitCode run() throws IOException, InterruptedException;

  /** Lets a base class start what goes on beside {@link #run}. */
  void begin() {}

  /** Returns lines of help that are only known at run time. Called for top-level commands. */
  protected List<String> helpBeforeExamples() {
    return List.of();
  }

  protected final TypedOptions typed() {
    return new TypedOptions(spec);
  }

  protected final void print(String text) {
    terminal.out().print(text);
  }

  @Override
  public final Integer call() throws IOException, InterruptedException {
    begin();
    return run().code();
  }
}
