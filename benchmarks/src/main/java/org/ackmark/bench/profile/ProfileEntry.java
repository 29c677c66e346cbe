package org.ackmark.bench.profile;

import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.Metric;

/**
 * An entry in a benchmark profile's list of log variants. Immutable.
 *
 * @param log the log, named after its variant unless the profile sets a label; a variant listed
 *     twice requires a label
 * @param primaryMetric the metric that a regression gate checks, declared before the run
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
