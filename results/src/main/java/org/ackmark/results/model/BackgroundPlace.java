package org.ackmark.results.model;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Where background I/O, such as a checkpoint, runs during a measurement of a log. */
public enum BackgroundPlace implements Labelled {
  /** Nowhere: the log has its disk to itself. */
  ALONE("alone"),
  /** In the log's directory. */
  BESIDE("beside the log"),
  /** In a second directory, which may lie on another disk. */
  SECOND_DIRECTORY("second directory");

  /** The parameter of a point that describes the background I/O; absent for {@link #ALONE}. */
  public static final String IO = "background";

  /** The parameter that holds the label of the place; absent for {@link #ALONE}. */
  public static final String PLACE = "backgroundPlace";

  private final String words;

  BackgroundPlace(String words) {
    this.words = words;
  }

  public String words() {
    return words;
  }

  public static BackgroundPlace of(Point point) {
    Optional<Object> label = point.params().value(PLACE);
    return Stream.of(values())
        .filter(it -> label.equals(Optional.of(it.label())))
        .findFirst()
        .orElse(ALONE);
  }

  /** Returns the same point without background I/O. */
  public static Point alone(Point point) {
    return point.with(point.params().without(List.of(IO, PLACE)));
  }
}
