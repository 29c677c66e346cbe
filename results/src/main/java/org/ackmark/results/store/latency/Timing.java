package org.ackmark.results.store.latency;

import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.model.Labelled;

/**
 * The kind of latency: service time (from the actual start of an operation) or response time (from
 * its scheduled start).
 */
public enum Timing implements Labelled {
  /** From submit to acknowledgement. */
  SERVICE,
  /** From the intended start to acknowledgement, so it includes the delay of a late start. */
  RESPONSE;

  static Optional<Timing> labelled(String label) {
    return Stream.of(values()).filter(timing -> timing.label().equals(label)).findFirst();
  }
}
