package org.ackmark.results.show.report.plot;

import java.util.List;
import org.ackmark.results.show.report.svg.SvgPath;

/** How a path passes through its points. */
public enum Stroke {
  JOINED,
  /** Each two points are the ends of a line of their own. */
  PAIRS,
  DOTS,
  /** Keeps each value until the next, and the last one to the edge. */
  STEPS;

  /** A smaller step, in pixels, would only make the file bigger. */
  private static final double MIN_STEP = 1.5;

  SvgPath through(List<Spot> spots, Area area) {
    SvgPath path = new SvgPath();
    double level = Double.NEGATIVE_INFINITY;
    for (int i = 0; i < spots.size(); i++) {
      double x = area.x(spots.get(i).x());
      double y = area.y(spots.get(i).value());
      switch (this) {
        case JOINED -> path.through(x, y);
        case PAIRS -> {
          if (i % 2 == 0) {
            path.jump(x, y);
          } else {
            path.to(x, y);
          }
        }
        case DOTS -> path.dot(Math.rint(x), Math.rint(y));
        case STEPS -> {
          if (Math.abs(y - level) > MIN_STEP) {
            level = Math.rint(y);
            path.step(Math.rint(x), level);
          }
        }
      }
    }
    return this == STEPS ? path.step(area.frame().right(), level) : path;
  }
}
