package org.ackmark.bench.load;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.bench.machine.doctor.Diagnosis;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.session.BlockProbe;
import org.ackmark.bench.session.Experiment;
import org.ackmark.bench.session.ProgressLine;
import org.ackmark.bench.session.Recording;
import org.ackmark.results.model.Observation;

/** A run that consists of open loads. Not thread-safe; single use. */
public abstract class RateExperiment implements Experiment {
  private final LoadPlan loads;
  private final BlockProbe probe;
  protected RateObserver observer; // null before the start

  protected RateExperiment(LoadPlan loads) {
    loads.needs().require(loads.heap(), 1);
    this.loads = loads;
    // The reference writes suffice to detect a disturbed device.
    this.probe = new BlockProbe(/* others= */ List.of());
  }

  /** Creates the observer, which the caller closes. */
  protected final RateObserver start(
      Recording recording, ProgressLine progress, Function<Point, String> names) {
    observer = new RateObserver(loads, names, probe, recording, progress);
    return observer;
  }

  @Override
  public final List<Observation> observations() {
    return observer == null ? List.of() : observer.observations();
  }

  @Override
  public final Stream<Replication> replications() {
    return loads.subjects().stream().flatMap(it -> it.replication().stream());
  }

  @Override
  public final long neededBytes() {
    return new LoadEstimate(loads).neededBytes(probe.occupiedBytes());
  }

  @Override
  public final long neededSecondBytes() {
    return loads.scenario().occupiedBytes();
  }

  @Override
  public final String describe(Diagnosis diagnosis) {
    return diagnosis.briefText();
  }
}
