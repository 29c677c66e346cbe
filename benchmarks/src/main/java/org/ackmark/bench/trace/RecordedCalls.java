package org.ackmark.bench.trace;

import java.util.List;

/**
 * The system calls traced in one directory tree, or the reason why tracing was unavailable. When a
 * crash test saves a disk image, the calls are saved with it as JSON. Immutable.
 *
 * @param list the calls in the order in which they returned, including failed writes and syncs.
 *     Paths are relative to the traced directory, which itself appears as {@code .}. If a rename or
 *     link refers to a path outside that directory, the path is absolute
 * @param missing why nothing was recorded, in one sentence; empty if there was a trace
 * @param gaps why calls may be absent from the list, in one sentence; empty if the list is complete
 */
public record RecordedCalls(List<FileCall> list, String missing, String gaps) {
  public RecordedCalls {
    list = List.copyOf(list);
  }

  /** Returns the same calls with one more reason why others may be absent. */
  RecordedCalls withGap(String gap) {
    return new RecordedCalls(list, missing, gaps.isEmpty() ? gap : gaps + "; " + gap);
  }

  /** Returns the result of a run that had no trace. */
  public static RecordedCalls none(String why) {
    return new RecordedCalls(List.of(), why, "");
  }
}
