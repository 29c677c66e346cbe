package org.ackmark.bench.watch;

import java.util.regex.Pattern;
import org.ackmark.bench.trace.FileCall;

/** Counts the names of one traced file, and the syncs that were in vain because it had none. */
final class FileLinks {
  /**
   * How the trace and {@code /proc} show a file of {@code O_TMPFILE}, which may still get a name.
   */
  private static final Pattern TEMPORARY = Pattern.compile("\\(unnamed\\)|#\\d+");

  /**
   * A program may sync an old segment as it closes it. More syncs suggest writes that were not
   * seen.
   */
  private static final int MAX_CLOSING_SYNCS = 2;

  private int count = 1;
  private long changedNs;

  // These describe the time since it lost its last name.
  private boolean temporary;
  private boolean written;
  private boolean syncedData;
  private Family family;
  private long syncs;
  private long firstSyncNs;

  boolean none() {
    return count == 0;
  }

  /** Returns whether it was used without a name, and can still get one. */
  boolean linkable() {
    return temporary;
  }

  void add(int difference, long ns) {
    set(Math.max(0, count + difference), Math.max(ns, changedNs));
  }

  /** Sets the number of names, unless it has changed since that time. */
  void set(int links, long ns) {
    if (ns < changedNs || links == count) {
      return;
    }
    count = links;
    changedNs = ns;
    temporary = false;
    written = false;
    syncedData = false;
    syncs = 0;
  }

  void wrote(FileCall call) {
    if (none() && !written && call.length() > 0 && call.startNs() >= changedNs) {
      written = true;
      used(call);
    }
  }

  void synced(FileCall call, Family member) {
    if (none()
        && !call.failed()
        && !call.has(FileCall.Flag.FOLDER)
        && call.startNs() >= changedNs) {
      if (syncs == 0) {
        firstSyncNs = call.endNs();
        if (!written) {
          used(call);
        }
      }
      syncs++;
      syncedData |= written;
      family = member;
    }
  }

  private void used(FileCall first) {
    temporary = TEMPORARY.matcher(NamePattern.fileName(first.path())).matches();
  }

  /**
   * Adds the syncs that were in vain to their family.
   *
   * @param untilNs a temporary file that was first synced later may be about to get its name
   */
  void end(long untilNs) {
    if ((syncedData || syncs > MAX_CLOSING_SYNCS) && !(temporary && firstSyncNs > untilNs)) {
      family.syncedWithoutName(syncs);
    }
  }
}
