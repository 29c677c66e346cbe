package org.ackmark.wal.commit;

import java.io.IOException;

/** A log operation passed as a callback, to be run under a lock or on a background thread. */
@FunctionalInterface
interface Step {
  void run() throws IOException;
}
