package org.ackmark.bench.session;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.doctor.WorkDirectory;
import org.ackmark.bench.process.Interruption;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.store.RunDirectory;

/**
 * The work directory, result files and console that are available to a running benchmark (an {@link
 * Experiment}).
 *
 * @param work the directory on the disk under test, which is locked for this run
 * @param second the directory for background I/O, which is locked too; null if none was given
 * @param run the run's metadata, as recorded at its start
 */
public record Recording(
    WorkDirectory work,
    WorkDirectory second,
    RunDirectory results,
    Run run,
    Environment environment,
    RunConsole console,
    Interruption interruption) {
  /**
   * Returns a subdirectory of the work directory. It is created on the first call, and deleted
   * after the run.
   */
  public Path folder(String name) throws IOException {
    return folder(work, name);
  }

  private static Path folder(WorkDirectory parent, String name) throws IOException {
    Path folder = parent.path().resolve(name);
    return Files.exists(folder) ? folder : parent.folder(name);
  }

  /** Returns the directory for the background I/O of a scenario; null if none runs. */
  public Path backgroundFolder(Scenario scenario) throws IOException {
    return switch (scenario.place()) {
      case ALONE -> null;
      case BESIDE -> folder(work, "background");
      case SECOND_DIRECTORY -> folder(second, "background");
    };
  }

  /** Returns the observations of earlier attempts at this run; none for a new run. */
  public List<Observation> observed() {
    return results.exists(RunDirectory.OBSERVATIONS) ? results.completeObservations() : List.of();
  }

  /** Returns the probes of earlier attempts at this run; none for a new run. */
  public List<ProbePoint> probed() {
    return results.exists(RunDirectory.PROBE) ? results.probe() : List.of();
  }

  /** Probes the device before a block, counted from 0. The result is on disk when this returns. */
  public Floors probe(BlockProbe probe, int block) throws IOException {
    Floors floors = probe.take(block, folder("probe"));
    results.writeProbe(probe.taken());
    return floors;
  }

  /** Like {@link #probe}, by {@link BlockProbe#takeInPlace}. */
  public Floors probeInPlace(BlockProbe probe, int block) throws IOException {
    Floors floors = probe.takeInPlace(block, folder("probe"), folder("reference"));
    results.writeProbe(probe.taken());
    return floors;
  }

  /**
   * Fails if the run is to stop. Call it after each observation, so that an incomplete one is not
   * stored.
   *
   * @throws InterruptedException if the run is to stop
   */
  public void throwIfStopped() throws InterruptedException {
    if (interruption.requested()) {
      throw new InterruptedException("the run is being stopped");
    }
  }

  /**
   * Syncs every file in the directories, then waits until the device has finished earlier writes,
   * for at most a second. Call it between observations.
   */
  public void settle(Collection<Path> folders) throws IOException, InterruptedException {
    MeasuredDirectory.of(work.path()).settle(folders);
  }
}
