package org.ackmark.bench.profile;

import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.Metric;

/**
 * A single log that a profile lists. Immutable.
 *
 * @param log has the name of its variant unless the profile gives another, which it must if it
 *     lists a variant twice
 * @param primaryMetric the metric by which a gate judges it, declared before the run
 */
record ProfileEntry(LogSpec log, Metric primaryMetric) {
  static final Metric DEFAULT_METRIC = Metric.COMMITS_PER_SECOND;

  String label() {
    return log.name();
  }

  /** Returns whether a name on the command line selects this: its label, or that of its variant. */
  boolean isNamed(String name) {
    return label().equals(name)
        || log.options().filter(options -> options.variant().label().equals(name)).isPresent();
  }
}
