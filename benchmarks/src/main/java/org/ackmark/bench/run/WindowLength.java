package org.ackmark.bench.run;

import java.util.List;
import org.ackmark.bench.profile.Limits;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.subject.LogFiles;
import org.ackmark.results.judge.summary.Throughput;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Quartiles;

/**
 * Shortens the measurements of a store that writes fast. Such rows cause most of a run's wear, and
 * vary least. A row on a slow disk keeps the profile's times, which it needs to outlast the disk's
 * burst credits. Immutable.
 */
record WindowLength(Point point, Profile profile) {
  /** What all replicas on this machine together should log in a window. */
  private static final double WINDOW_BYTES = 100 << 20;

  /** A shorter window sees a burst, not the device. */
  private static final long SHORTEST_NS = 200_000_000;

  /** Whoever asks for longer windows than this wants to see what lasts, and gets them whole. */
  private static final long LONGEST_SHORTENED_NS = 500_000_000;

  /** Returns the limits after these observations. A row's first window has the full length. */
  Limits after(List<Observation> earlier) {
    var stored = point.stored();
    List<Observation> own = earlier.stream().filter(it -> it.point().equals(stored)).toList();
    List<Double> rates = List.copyOf(Throughput.byBlock(own).values());
    return rates.isEmpty() ? profile.limitsOf(point) : at(Quartiles.medianOf(rates));
  }

  /** Returns the limits at this rate. A sustained run is shortened like a window. */
  Limits at(double perSecond) {
    Limits limits = profile.limitsOf(point);
    long wholeNs = limits.timeNs();
    if (!limits.sustains(point)
        || point.hasFault()
        || point.scenario().background() != null
        || wholeNs > LONGEST_SHORTENED_NS) {
      return limits;
    }
    double bytesPerNs =
        perSecond / 1e9 * point.recordBytes() * new LogFiles(point.log()).replicasHere();
    long timeNs =
        Math.clamp((long) (WINDOW_BYTES / bytesPerNs), Math.min(SHORTEST_NS, wholeNs), wholeNs);
    return limits
        .withTimeNs(timeNs)
        .withSustainNs(Math.round((double) limits.sustainNs() * timeNs / wholeNs));
  }
}
