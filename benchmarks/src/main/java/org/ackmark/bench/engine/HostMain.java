package org.ackmark.bench.engine;

import java.io.IOException;
import java.util.List;
import org.ackmark.bench.measure.WorkerLoop;
import org.ackmark.bench.replicas.ReusedNodes;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/**
 * Main class of a worker JVM, which runs JMH once for each request from its parent process. The
 * JVMs that JMH forks inherit the worker's class path and flags, so a comparison of several Ackmark
 * builds needs one worker for each build. This class must not be renamed, because other builds
 * start it by name.
 */
public final class HostMain {
  private HostMain() {}

  /** JMH's own command line, which builds of any version understand, and the fork's arguments. */
  record Request(List<String> jmh, List<String> jvmArguments) {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    System.setProperty("jmh.ignoreLock", "true"); // the measured directory has a lock of its own
    WorkerLoop.serve(Request.class, HostMain::run);
  }

  private static Record run(Request request) throws CommandLineOptionException, RunnerException {
    CommandLineOptions options = new CommandLineOptions(request.jmh.toArray(String[]::new));
    if (options.getForkCount().orElse(1) == 0) {
      request.jvmArguments.forEach(HostMain::setProperty);
      System.setProperty(ReusedNodes.PROPERTY, "true");
    }
    new Runner(
            new OptionsBuilder()
                .parent(options)
                .jvmArgsAppend(request.jvmArguments.toArray(String[]::new))
                .build())
        .run();
    return null; // JMH has written the result to a file
  }

  /** Gives this JVM a property that a fork would get as an argument. */
  private static void setProperty(String argument) {
    int equals = argument.indexOf('=');
    if (!argument.startsWith("-D") || equals < 0) {
      throw new IllegalArgumentException(
          "argument="
              + argument
              + ", but a reused JVM accepts only arguments of the form -Dname=value");
    }
    System.setProperty(argument.substring(2, equals), argument.substring(equals + 1));
  }
}
