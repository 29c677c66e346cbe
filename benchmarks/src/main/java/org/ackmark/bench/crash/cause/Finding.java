package org.ackmark.bench.crash.cause;

import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.results.judge.crash.Cause;

/**
 * A possible cause of a failed crash test: a mistake by the tested program, such as renaming a file
 * before syncing it.
 *
 * @param call the call whose effect was lost
 * @param related the other system calls that are mentioned in the explanation for the user
 * @param acknowledged whether the program acknowledged an operation between the call and the crash
 * @param ofLost whether the oldest lost operation depends on the call
 */
record Finding(
    Finding.Mistake mistake,
    FileCall call,
    List<FileCall> related,
    String sentence,
    boolean acknowledged,
    boolean ofLost) {
  /** The kinds of mistakes. Each has a weight for how rarely correct programs show it. */
  enum Mistake {
    /** A call of an operation failed, and the operation was acknowledged. */
    ERROR_IGNORED(6),
    /** The state has the new name of a file, but not its content. */
    RENAMED_UNSYNCED(5),
    /** The state has neither the old content of a file nor the new. */
    REWRITTEN(5),
    /** The state lacks an old file and what replaces it. */
    REMOVED_EARLY(5),
    /** An operation was acknowledged without a change of any file. */
    UNWRITTEN(4.75),
    /** An acknowledgement came before the sync of a file. */
    FILE_UNSYNCED(4),
    /** An acknowledgement came before the sync of a directory. */
    FOLDER_UNSYNCED(3.75),
    /** The state has a later change without an earlier one. */
    REORDERED(3),
    /** An acknowledgement came before the sync of a mapping. */
    MAPPING_UNSYNCED(3),
    /** The state has a part of one write. */
    TORN(2.5),
    /** The state has the first changes of an operation without the others. */
    HALF_DONE(1.5),
    /** The first change after a lost acknowledgement is missing. */
    WRITTEN_LATE(1.75),
    /** The crash came before the sync of a change, which is normal. */
    INTERRUPTED(0);

    final double weight;

    Mistake(double weight) {
      this.weight = weight;
    }

    /** Returns whether it takes away data that had been durable. */
    boolean destroys() {
      return this == RENAMED_UNSYNCED || this == REWRITTEN || this == REMOVED_EARLY;
    }
  }

  /** Returns a call for each file that the mistake leaves in a wrong state. */
  Stream<FileCall> damaged() {
    boolean both = mistake == Mistake.REMOVED_EARLY;
    return Stream.concat(Stream.of(call), both ? related.stream() : Stream.empty());
  }

  Cause cause(boolean proved) {
    String file = call.newPath().isEmpty() ? call.path() : call.newPath();
    return new Cause(file, call.name(), sentence, proved);
  }
}
