package org.ackmark.bench.command;

import java.nio.file.Path;
import java.util.List;
import org.ackmark.results.judge.verdict.CountedSyncs;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.TypedCommand;
import org.ackmark.results.show.report.RunSections;
import org.ackmark.results.show.report.view.RunReader;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.store.RunDirectory;

/**
 * The run that a command has just stored. It is read back from its files, so that the command can't
 * say anything else than {@code ackmark report}.
 */
public record EndedRun(RunView stored, RunSections sections) {
  /** The stored command line hides their values, which a suggested next command needs. */
  private static final String[] PLACES = {"--dir", "--ssh", "--hosts", "--log-path", "--zones"};

  /**
   * Reads a run, which may have no observation. Blocks while it reads the histograms.
   *
   * @param typed its command line as the user gave it
   * @throws org.ackmark.results.model.ResultsException if the run can't be read
   */
  public static EndedRun read(Path results, List<String> typed) {
    Run run = RunDirectory.open(results).run();
    TypedCommand command =
        new TypedCommand(run.command()).withValuesOf(new TypedCommand(typed), PLACES);
    RunView stored = RunReader.readEnded(results, run.withCommand(command.words()));
    return new EndedRun(stored, RunSections.of(stored));
  }

  public Path path() {
    return stored.path();
  }

  public RunStatus status() {
    return stored.run().status();
  }

  public List<Observation> observations() {
    return stored.observations();
  }

  /** Returns the code, unless the run was not interrupted and a log has synced too rarely. */
  public ExitCode unlessBroken(ExitCode code) {
    return status() == RunStatus.INTERRUPTED || CountedSyncs.violations(observations()).isEmpty()
        ? code
        : ExitCode.DATA_LOST;
  }
}
