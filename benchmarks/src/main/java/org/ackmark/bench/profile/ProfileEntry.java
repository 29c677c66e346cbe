package org.ackmark.bench.profile;

import java.util.Set;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.Metric;

/**
 * An entry in a benchmark profile's list of log variants. Immutable.
 *
 * @param log the log. Its name is the name of its variant, unless the profile gives it a label. A
 *     label is required if the same variant is listed twice
 * @param primaryMetric the metric that is checked for performance regressions, which is chosen
 *     before the run starts
 * @param listedAs its label without the values that lists of settings have added
 * @param fixed the settings that the user has chosen, and not a built-in profile
 */
record ProfileEntry(LogSpec log, Metric primaryMetric, String listedAs, Set<String> fixed) {
  static final Metric DEFAULT_METRIC = Metric.COMMITS_PER_SECOND;

  String label() {
    return log.name();
  }

  /** Returns whether a name on the command line selects this: its label, or that of its variant. */
  boolean isNamed(String name) {
    return label().equals(name)
        || listedAs.equals(name)
        || log.options().filter(options -> options.variant().label().equals(name)).isPresent();
  }
}
