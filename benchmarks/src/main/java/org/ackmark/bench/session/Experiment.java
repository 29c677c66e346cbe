package org.ackmark.bench.session;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.machine.doctor.Diagnosis;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.results.model.Arm;
import org.ackmark.results.model.Observation;

/**
 * The steps of a benchmark run that differ from one command to another. {@link RecordedSession}
 * performs the steps that are common to all runs, and calls the methods of this interface in the
 * order in which they are declared. Not thread-safe; single use.
 */
public interface Experiment {
  /**
   * Identifies a run. A stopped run can be continued only by an experiment with an equal identity.
   *
   * @param methodVersion version of the measuring method; runs of different versions are not
   *     compared
   * @param profile the parameters, as maps, lists, texts and numbers
   */
  record Identity(int methodVersion, String profileName, Object profile, long seed) {}

  Identity identity();

  /** Returns how many bytes must be free in the directory. */
  long neededBytes();

  /** Returns how many bytes must be free in the second directory, if there is one. */
  default long neededSecondBytes() {
    return 0;
  }

  default List<String> announcement() {
    return List.of();
  }

  /**
   * Returns whether the experiment measures times. If so, the doctor examines the machine first,
   * and may refuse.
   */
  default boolean isTimed() {
    return true;
  }

  /** Returns the doctor's findings as they are shown before the run. */
  default String describe(Diagnosis diagnosis) {
    return diagnosis.text();
  }

  /**
   * Prepares and names the builds that are measured side by side. Most runs measure one build,
   * which has no name. Blocks while a build is compiled.
   */
  default List<Arm> arms(RunConsole console) throws IOException, InterruptedException {
    return List.of();
  }

  /**
   * Takes the measurements that earlier attempts at the run have not taken. Writes each result to
   * disk at once, so that a crash loses at most one. Blocks until all is done.
   *
   * @throws InterruptedException if the run was stopped
   */
  ExperimentEnd measure(Recording recording) throws IOException, InterruptedException;

  /** Returns the observations so far; none if the experiment makes none. */
  default List<Observation> observations() {
    return List.of();
  }

  /** Returns the time in which the whole command must end, including the start of its hosts. */
  default long timeLimitNs() {
    return Long.MAX_VALUE;
  }

  /** Returns how the measured logs are replicated. */
  default Stream<Replication> replications() {
    return Stream.empty();
  }
}
