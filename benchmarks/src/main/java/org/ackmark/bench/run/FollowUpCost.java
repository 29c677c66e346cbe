package org.ackmark.bench.run;

import java.util.List;
import org.ackmark.bench.engine.DiskSpeed;
import org.ackmark.bench.profile.Limits;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;

/**
 * The estimated cost of the windows after the blocks, unless a drop in throughput must be
 * confirmed.
 *
 * @param sustainedNs the time of the sustained runs
 * @param tiebreakNs the usual time of the rounds for close results
 */
record FollowUpCost(double sustainedNs, double tiebreakNs, double bytes) {
  static FollowUpCost of(List<Point> points, JvmReuse reuse, DiskSpeed disk) {
    Profile profile = reuse.profile();
    Limits limits = profile.limits();
    double windowNs = (double) limits.timeNs();
    int writers = points.stream().mapToInt(Point::writers).max().orElse(0);
    List<Point> rows =
        points.stream().filter(it -> limits.sustains(it) && it.writers() == writers).toList();
    double sustainedNs = 0;
    double tiebreakNs = 0;
    double bytes = 0;
    for (Point row : rows) {
      WindowCost cost = new WindowCost(row, reuse, disk);
      if (cost.outrunsDisk()) {
        for (long lengthNs : SustainedRows.lengthsNs(row, limits, cost.perSecond(windowNs))) {
          sustainedNs += cost.rehearsedNs((double) lengthNs);
          bytes += cost.bytes((double) lengthNs);
        }
      }
      // Nobody knows yet which rows will be recommended, so each counts with its chance.
      double runs = Math.min(1, (double) SustainedRows.USUAL_COUNT / rows.size());
      double windows = rows.size() > 1 ? (double) profile.blocks() / rows.size() : 0;
      Limits own = cost.likelyLimits();
      sustainedNs += runs * cost.rehearsedNs((double) own.sustainNs());
      tiebreakNs += windows * cost.rehearsedNs((double) own.timeNs());
      bytes +=
          runs * cost.bytes((double) own.sustainNs()) + windows * cost.bytes((double) own.timeNs());
    }
    return new FollowUpCost(sustainedNs, tiebreakNs, bytes);
  }

  long timeNs() {
    return (long) (sustainedNs + tiebreakNs);
  }
}
