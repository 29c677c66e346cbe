package org.ackmark.bench.cli;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.analysis.AnalysisCommands;
import org.ackmark.bench.command.CommandGroup;
import org.ackmark.bench.command.CommandLines;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.Terminal;
import org.ackmark.bench.crash.CrashCommand;
import org.ackmark.bench.dump.DumpCommand;
import org.ackmark.bench.floor.ProbeCommand;
import org.ackmark.bench.job.CiJob;
import org.ackmark.bench.load.LoadCommand;
import org.ackmark.bench.machine.StandardOutput;
import org.ackmark.bench.packing.PackageCommand;
import org.ackmark.bench.process.Checkout;
import org.ackmark.bench.quorum.QuorumCommand;
import org.ackmark.bench.run.DoctorCommand;
import org.ackmark.bench.run.JmhCommand;
import org.ackmark.bench.run.RunCommand;
import org.ackmark.bench.systems.ListedLosses;
import org.ackmark.bench.systems.SystemsCommand;
import org.ackmark.bench.systems.SystemsCommands;
import org.ackmark.bench.tune.TuneCommand;
import org.ackmark.bench.watch.WatchCommand;
import org.ackmark.results.judge.systems.MeasuredSystems;
import org.ackmark.results.model.Reason;
import org.ackmark.results.show.crash.SystemsTable;
import org.ackmark.results.text.Document;
import org.ackmark.wal.spi.LogProvider;
import org.apache.commons.io.output.CloseShieldOutputStream;
import org.apache.commons.io.output.ProxyOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

@Command(
    name = "ackmark",
    description = "Measure the cost and the durability of acknowledged writes on this machine.",
    modelTransformer = CommandList.class,
    versionProvider = Ackmark.Version.class,
    footer = {
      "",
      "Example: ackmark run --dir /mnt/disk/ackmark-data",
      "",
      "Exit codes:",
      "    0  ok",
      "    1  a regression, or an objective that is not met",
      "    2  invalid option, profile or directory",
      "    3  inconclusive",
      "    4  the environment checks failed (see ackmark doctor)",
      "    5  a benchmark failed, or missed its target rate",
      "    6  acknowledged data was lost in violation of the durability guarantee",
      "  130  interrupted; the results so far are saved"
    })
public final class Ackmark extends CommandGroup
    implements CommandLines.Program, RunCommand.LossList {
  private static final List<Class<?>> COMMANDS =
      List.of(
          RunCommand.class,
          LoadCommand.class,
          TuneCommand.class,
          CrashCommand.class,
          DoctorCommand.class,
          ProbeCommand.class,
          QuorumCommand.class,
          WatchCommand.class,
          DumpCommand.class,
          PackageCommand.class,
          JmhCommand.class);

  @Option(
      names = {"-V", "--version"},
      versionHelp = true,
      description = "Show the version.")
  boolean version;

  @Override
  public List<Class<?>> commands() {
    return Stream.of(COMMANDS, SystemsCommands.ALL, AnalysisCommands.ALL)
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public Document lossesOf(List<LogProvider> logs) {
    return SystemsTable.losses(ListedLosses.of(logs, MeasuredSystems.in(SystemsCommand.folders())));
  }

  /** Runs the program and ends the JVM with its exit code. */
  public static void main(String[] args) throws Exception {
    if (args.length > 0 && args[0].equals("jmh")) {
      JmhCommand.pass(Arrays.copyOfRange(args, 1, args.length));
      return;
    }
    OutputStream standard = new StandardOutput(); // System.out would hide why a write failed
    PrintStream err = PastableOutput.of(System.err);
    int code = execute(standard, err, args);
    // after a signal this call never returns, and the JVM ends with the signal's exit code
    System.exit(code);
  }

  /** Runs the program in this JVM. Fails if standard output could not be written. */
  static int execute(OutputStream standard, PrintStream err, String... args) {
    WatchedOutput watched = new WatchedOutput(standard);
    PrintStream out = PastableOutput.of(new BufferedOutputStream(watched));
    Terminal terminal = new Terminal(out, err, List.of(asOptions(args)));
    int code;
    try (out) {
      code = runCommand(terminal, standard);
      out.flush();
    }
    if (watched.loss() == null) {
      return code;
    }
    terminal.error(
        "standard output can't be written (" + watched.loss() + "); redirect it elsewhere");
    return code == ExitCode.OK.code() ? ExitCode.USAGE.code() : code;
  }

  private static int runCommand(Terminal terminal, OutputStream standard) {
    try {
      List<String> words = terminal.words();
      if (words.indexOf(CiJob.ARGUMENT) == 0) {
        return CiJob.run(terminal, words.subList(1, words.size()));
      }
      return new CommandLines(Ackmark.class, terminal)
          .createFor(words)
          .setExecutionStrategy(parsed -> {
            if (standard instanceof StandardOutput own && loadsLogs(parsed)) {
              own.reserve();
            }
            return new BriefHelp().execute(parsed);
          })
          .execute(words.toArray(String[]::new));
    } catch (Error e) {
      terminal.error("the JVM failed: " + Reason.of(e));
      return ExitCode.FAILED.code();
    }
  }

  private static boolean loadsLogs(ParseResult parsed) {
    return parsed.asCommandLineList().getLast().getCommandSpec().findOption("--log-path") != null;
  }

  /** Takes {@code help run} for {@code run --help}, and {@code version} for {@code --version}. */
  private static String[] asOptions(String... args) {
    if (args.length == 0 || !List.of("help", "version").contains(args[0])) {
      return args;
    }
    return Stream.concat(Stream.of(args).skip(1), Stream.of("--" + args[0])).toArray(String[]::new);
  }

  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      return new String[] {"ackmark " + Checkout.versionAndCommit()};
    }
  }

  /**
   * Keeps the first exception of a stream, which a {@link java.io.PrintStream} would hide. As
   * thread-safe as the underlying stream, which it never closes.
   */
  private static final class WatchedOutput extends ProxyOutputStream {
    private static final String READER_LEFT = "Broken pipe";

    private volatile IOException failure; // the first

    WatchedOutput(OutputStream below) {
      super(CloseShieldOutputStream.wrap(below));
    }

    @Override
    protected void handleIOException(IOException e) throws IOException {
      if (failure == null) {
        failure = e;
      }
      throw e;
    }

    /** Returns why output was lost; null if all was written, or if the reader closed the pipe. */
    String loss() {
      IOException first = failure;
      return first == null || READER_LEFT.equals(first.getMessage()) ? null : first.getMessage();
    }
  }
}
