package org.ackmark.bench.command;

import java.io.IOException;
import java.io.PrintStream;
import java.util.Optional;
import java.util.function.Function;
import org.ackmark.bench.machine.IdleWatch;
import org.ackmark.bench.machine.doctor.Diagnosis;
import org.ackmark.bench.process.Interruption;
import org.ackmark.bench.session.Experiment;
import org.ackmark.bench.session.RecordedSession;
import org.ackmark.bench.session.RecordedSession.Recorded;
import org.ackmark.bench.session.SessionOptions;
import picocli.CommandLine.Option;

/** A command that prints its result as text, or as JSON for other programs. */
public abstract class ResultCommand extends AckmarkCommand {
  @Option(names = "--json", description = "Print JSON on standard output.")
  protected boolean json;

  Optional<IdleWatch.Start> earlyWatch = Optional.empty(); // set by RecordingCommand

  /** Returns the stream for messages that are not part of the result. */
  protected final PrintStream notes() {
    return json ? terminal.err() : terminal.out();
  }

  /**
   * Records a run, and lets {@code ending} report how it ended; returns its exit code. Ctrl-C stops
   * the run, but not the report.
   */
  protected final ExitCode record(
      SessionOptions options, Experiment experiment, Function<Recorded, ExitCode> ending)
      throws IOException, InterruptedException {
    return recordWithResult(options, experiment, ending).orElse(ExitCode.REFUSED);
  }

  /** Records a run like {@link #record}. Returns empty if the environment checks failed. */
  protected final <T> Optional<T> recordWithResult(
      SessionOptions options, Experiment experiment, Function<Recorded, T> ending)
      throws IOException, InterruptedException {
    try (Interruption interruption = new Interruption()) {
      return RecordedSession.run(options, experiment, terminal.console(), interruption, earlyWatch)
          .map(ending);
    }
  }

  /** Runs the environment checks on the directory, and prints the findings if they fail. */
  protected final ExitCode dryRunVerdict(SessionOptions options, Experiment experiment)
      throws IOException {
    Diagnosis diagnosis = RecordedSession.examine(options, experiment);
    if (diagnosis.refused()) {
      terminal.err().print(diagnosis.text());
    }
    options.source().use(experiment.replications()).ifPresent(notes()::println);
    if (!options.source().logins().isEmpty()) {
      notes().println("A dry run does not log in, so the hosts of --ssh were not checked.");
    }
    return diagnosis.refused() ? ExitCode.REFUSED : ExitCode.OK;
  }
}
