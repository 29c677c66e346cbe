package org.ackmark.bench.engine;

import java.time.Instant;
import java.util.Optional;
import org.ackmark.bench.measure.TrialResult;
import org.ackmark.bench.session.BlockRecord;
import org.ackmark.bench.session.Floors;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Readings;

/**
 * A window that has ended, with what differs between a closed and an open loop. It becomes an
 * observation once the state of the device around it is known.
 */
public interface Attempt extends BlockRecord.Measured {
  PlannedObservation subject();

  /** Returns the log under test, with its effective options. */
  LogSpec log();

  TrialResult result();

  Instant startedAt();

  /** Starts the observation with its point, its place in the run and its start. */
  default ObservationBuilder begin() {
    return subject().observation(log()).time(startedAt(), 0);
  }

  /** Adds the conditions of a trial that has not failed, and derives readings. */
  void describe(ObservationBuilder observation, Readings readings, Floors before, Floors after);

  /** Returns how many cores the JIT compilers may use without disturbing this loop. */
  double maxCompilerCores();

  /** Adds the bottleneck and the loop's own metrics to an observation whose speed counts. */
  void explain(ObservationBuilder observation, Floors before);

  /** Returns how the load fell short of its rate; empty if it did not, or had none. */
  default Optional<String> missed() {
    return Optional.empty();
  }

  /** Returns how the device changed during the block; empty if that does not matter. */
  default Optional<String> drift(Long beforeNs, Long afterNs) {
    return Optional.empty();
  }

  @Override
  default Observation observation(Floors before, Floors after) {
    return ObservationFactory.of(this, before, after);
  }
}
