package org.ackmark.bench.floor;

import org.ackmark.results.Quantities;

/**
 * What a probe would take. Preparing its files takes additional time. Immutable.
 *
 * @param what what it measures, in a few words
 * @param maxBytes the most bytes that it writes; null if only its time limits them
 * @param neededBytes the size of all files that exist at the same time
 */
record ProbeEstimate(String what, long timeNs, Long maxBytes, long neededBytes) {
  String text() {
    String written = maxBytes == null ? "" : "at most " + Quantities.size(maxBytes) + " written, ";
    return "Would measure %s.%nAbout %s, %s%s of free space needed.%n"
        .formatted(what, Quantities.duration(timeNs), written, Quantities.size(neededBytes));
  }
}
