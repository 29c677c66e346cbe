package org.ackmark.wal.commit;

import java.io.IOException;

/** Work of the log that another class runs under its lock or on its thread. */
@FunctionalInterface
interface Step {
  void run() throws IOException;
}
