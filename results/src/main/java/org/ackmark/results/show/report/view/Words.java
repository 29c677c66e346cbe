package org.ackmark.results.show.report.view;

import java.util.Locale;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Status;
import org.ackmark.results.model.ThreadKind;

/**
 * Formats workload, guarantee and status labels consistently for the report's charts, messages and
 * tables.
 */
public final class Words {
  private Words() {}

  /** Describes the number and kind of writers: {@code 64 callbacks}. */
  public static String load(Point point) {
    return load(point.writers(), point.threadKind());
  }

  public static String load(int writers, ThreadKind threadKind) {
    String noun =
        switch (threadKind) {
          case PLATFORM -> "writer";
          case VIRTUAL -> "virtual thread";
          case CALLBACKS -> "callback";
          case EVENT_LOOP -> "event-loop writer";
        };
    return Quantities.count(writers, noun);
  }

  /** Describes the load where there is room for more words: {@code 64 writes in flight}. */
  public static String loadInFull(Point point) {
    return point.threadKind() == ThreadKind.CALLBACKS
        ? Quantities.count(point.writers(), "write") + " in flight"
        : load(point);
  }

  /** Returns the name of a point with its offered rate or its load. */
  public static String title(PointResult measured) {
    return measured.offered() && measured.offeredPerSecond() > 0
        ? "%s at %s/s".formatted(measured.name(), Quantities.rate(measured.offeredPerSecond()))
        : "%s, %s".formatted(measured.name(), load(measured.point()));
  }

  /** Returns the object of "survives": {@code a power loss}. */
  public static String survived(Guarantee guarantee) {
    String article = guarantee == Guarantee.OS_CRASH ? "an " : "a ";
    return guarantee == Guarantee.NOTHING ? "no crash" : article + guarantee.label();
  }

  /** Capitalizes the first letter. */
  public static String sentence(String text) {
    return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
  }

  /** Describes the status of an observation. */
  public static String status(Status status) {
    return status == Status.MISSED ? "missed its rate" : status.label();
  }
}
