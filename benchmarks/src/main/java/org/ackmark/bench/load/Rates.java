package org.ackmark.bench.load;

import java.util.OptionalLong;

/** Strategy that chooses the next target rate of a load test. Not thread-safe. */
interface Rates {
  /** Returns the next rate in records per second; empty if there are no more. */
  OptionalLong next();

  /** Called with the result of the last rate. */
  void ended(boolean passed);

  /** Returns the highest rate that passed; empty if there is none, or none is confirmed yet. */
  OptionalLong found();
}
