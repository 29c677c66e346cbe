package org.ackmark.results.show.report.plot;

import java.util.List;
import org.ackmark.results.show.report.svg.Canvas;
import org.ackmark.results.show.report.svg.Frame;

/** One panel of a picture. */
public interface Plot {
  List<Axis> axes();

  /** Returns the height that it needs at this width. */
  double height(double width);

  void draw(Canvas canvas, Frame place);
}
