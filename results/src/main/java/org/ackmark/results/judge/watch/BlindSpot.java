package org.ackmark.results.judge.watch;

import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Labelled;

/**
 * Evidence that a traced program performed I/O that {@code ackmark watch} could not fully observe.
 * Immutable.
 *
 * @param count number of occurrences
 */
public record BlindSpot(Cause cause, long count) {
  /** The kinds of information that tracing can miss. */
  public enum Cause implements Labelled {
    /** Stores into the files whose family is {@link FileFamily#mapped}; counts the mappings. */
    MAPPING,
    /** Writes and syncs through io_uring or Linux AIO; counts their queues. */
    ASYNC_IO,
    /**
     * The names in renames and deletions, which Linux shows from 6.19 on, unless they are long;
     * counts those calls.
     */
    NAMES,
    /** Whether a file that {@code openat2} opened has {@code O_DSYNC}; counts its writes. */
    OPEN_FLAGS,
    /** The unsynced data of files beyond the limit on memory; counts those files. */
    TOO_MANY_FILES
  }

  public BlindSpot {
    Checks.present("cause", cause);
  }
}
