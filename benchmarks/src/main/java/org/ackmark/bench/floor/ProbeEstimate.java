package org.ackmark.bench.floor;

import org.ackmark.results.model.Quantities;

/**
 * The estimated duration, write volume and disk space of a disk probe, as shown by {@code
 * --dry-run}. The duration excludes file preparation. Immutable.
 *
 * @param what short description of the measurement
 * @param maxBytes upper bound on the bytes written; null if only the duration is limited
 * @param likelyBytes about what a fast disk writes; null if there is an upper bound
 * @param neededBytes peak disk space
 */
record ProbeEstimate(String what, long timeNs, Long maxBytes, Long likelyBytes, long neededBytes) {
  String text() {
    String written =
        maxBytes == null
            ? "on a fast disk about " + Quantities.size(likelyBytes) + " written, "
            : "at most " + Quantities.size(maxBytes) + " written, ";
    return "Would measure %s.%nAbout %s, %s%s of free space needed.%n"
        .formatted(what, Quantities.duration(timeNs), written, Quantities.size(neededBytes));
  }
}
