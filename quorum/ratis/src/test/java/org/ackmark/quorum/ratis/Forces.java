package org.ackmark.quorum.ratis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import jdk.jfr.Event;
import jdk.jfr.Name;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

/**
 * Counts the syncs of this process as the JDK sees them: each {@code FileChannel.force} is one
 * event of the flight recorder, whoever calls it. Independent of Ratis, which counts what it asks
 * for.
 */
final class Forces implements AutoCloseable {
  private static final String EVENT = "jdk.FileForce";
  private static final String MARK = "ackmark.Mark";

  private final Recording recording = new Recording();
  private final AtomicLong marks = new AtomicLong();

  @Name(MARK)
  static final class Mark extends Event {
    long number;
  }

  /** Counts from here. */
  Forces() {
    recording.enable(EVENT).withThreshold(Duration.ZERO).withStackTrace();
    recording.enable(Mark.class);
    recording.start();
  }

  /**
   * Marks this moment in the recording, and returns the number of the mark. {@link Instant#now}
   * would not do: the recorder reads the wall clock once and counts ticks from there, so the two
   * part when the clock is set or the ticks drift, and a millisecond holds several syncs.
   */
  long mark() {
    Mark mark = new Mark();
    mark.number = marks.incrementAndGet();
    mark.commit();
    return mark.number;
  }

  /**
   * One sync.
   *
   * @param ofHeader whether it is that of a new segment's header, which Ratis does not count
   */
  record Force(Path file, boolean ofHeader) {}

  /** The syncs and marks of a recording that has ended. */
  record Recorded(List<RecordedEvent> events) {
    List<Force> all() {
      return between(Instant.MIN, Instant.MAX);
    }

    /** Those that began between two marks. */
    List<Force> between(long from, long to) {
      return between(timeOf(from), timeOf(to));
    }

    private List<Force> between(Instant from, Instant to) {
      return named(EVENT).stream()
          .filter(event -> event.getStartTime().isAfter(from) && event.getStartTime().isBefore(to))
          .map(event -> new Force(Path.of(event.getString("path")), startsSegment(event)))
          .toList();
    }

    private Instant timeOf(long mark) {
      return named(MARK).stream()
          .filter(event -> event.getLong("number") == mark)
          .findFirst()
          .orElseThrow()
          .getStartTime();
    }

    private List<RecordedEvent> named(String name) {
      return events.stream().filter(event -> event.getEventType().getName().equals(name)).toList();
    }

    private static boolean startsSegment(RecordedEvent force) {
      return force.getStackTrace().getFrames().stream()
          .anyMatch(frame -> frame.getMethod().getType().getName().endsWith("$StartLogSegment"));
    }
  }

  /** Ends the counting. */
  Recorded stop(Path scratch) throws IOException {
    recording.stop();
    Path dump = scratch.resolve("forces.jfr");
    recording.dump(dump);
    List<RecordedEvent> events = RecordingFile.readAllEvents(dump);
    Files.delete(dump);
    return new Recorded(events);
  }

  @Override
  public void close() {
    recording.close();
  }
}
