package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.input.UsageException;

/**
 * Defines how a crash test {@link Driver} is invoked and how its output is interpreted. Immutable.
 */
sealed interface Protocol permits KeyProtocol, CommandProtocol {
  /** Returns the options of {@code crash} that name the driver, quoted for a shell. */
  String options();

  /** Creates the files; see {@link Driver#prepare}. */
  Driver.Prepared prepare(Path directory) throws IOException, InterruptedException;

  /** Tries the driver without a crash, and returns whether its run ended by itself. */
  boolean rehearse(Driver.Copies copies) throws IOException, InterruptedException;

  /** Returns the command line of a run, which prints the lines of an {@link OperationHistory}. */
  List<String> run(Path directory);

  /** Returns the command line of a check after a complete run. */
  List<String> checkCall(Path directory);

  RunLength lengthBeforePowerCut();

  /** Returns the error for a run that ended by itself with an exit code other than 0. */
  UsageException failedRun(DriverCallResult run);

  /**
   * Throws a {@link UsageException} unless the output of a run shows when it acknowledged what.
   *
   * @param ended whether the run ended by itself
   * @param buffered whether its output ends where a buffer may have been full
   */
  void requireTimedAcks(OperationHistory history, boolean ended, boolean buffered);

  /** Checks the files of a crash; see {@link Driver#judge}. */
  StateVerdict judge(Path directory, OperationHistory history, long atNs) throws IOException;
}
