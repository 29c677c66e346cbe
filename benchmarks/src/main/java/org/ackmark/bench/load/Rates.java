package org.ackmark.bench.load;

import java.util.OptionalLong;

/** Chooses the rates to try, one after another. For one thread. */
interface Rates {
  /** Returns the next rate in records per second; empty if there are no more. */
  OptionalLong next();

  /** Called with the result of the last rate. */
  void ended(boolean passed);

  /** Returns the highest rate that passed; empty if there is none, or none is confirmed yet. */
  OptionalLong found();
}
