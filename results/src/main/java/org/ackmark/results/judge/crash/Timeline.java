package org.ackmark.results.judge.crash;

import java.util.List;
import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Labelled;

/**
 * The sequence of file system calls, acknowledgements and device flushes before a crash. Immutable.
 *
 * @param events the events that are relevant to the failure; other events may be omitted
 */
public record Timeline(List<Event> events) {
  public Timeline {
    events = List.copyOf(Checks.present("events", events));
  }

  /** The kinds of events. */
  public enum Kind implements Labelled {
    /** A call changed the content or the size of a file. */
    WRITE,
    /** A call created, renamed, linked or removed a name. */
    NAME,
    /** A call synced a file or a directory. */
    SYNC,
    /** The program acknowledged an operation. */
    ACK,
    /** The device emptied its cache. */
    FLUSH,
    /** The crash. */
    CUT
  }

  /**
   * One event. Its times count from the crash, so they are negative before it.
   *
   * @param file the file or directory; absent for an acknowledgement, a flush and the crash
   * @param label what happened, such as {@code fsync} or {@code ack 41}
   * @param lost whether the crash undid it
   */
  public record Event(
      Kind kind, String file, String label, long startNs, long endNs, boolean lost) {
    public Event {
      Checks.present("kind", kind);
      Checks.present("label", label);
      if (endNs < startNs) {
        throw new IllegalArgumentException("startNs=%s endNs=%s".formatted(startNs, endNs));
      }
    }
  }
}
