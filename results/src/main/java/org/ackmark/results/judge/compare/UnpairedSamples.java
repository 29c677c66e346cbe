package org.ackmark.results.judge.compare;

import java.util.List;

/** The samples of a base and a candidate that were measured at different times. */
interface UnpairedSamples {
  Assembly assembly();

  /** Returns the design of their verdict. */
  Design design();

  /** Returns what rules out a verdict, or even a comparison of environments; null for nothing. */
  String obstacle(boolean acrossEnvironments);

  /** Estimates the primary or the secondary metrics, for a verdict or only to be shown. */
  List<LogEffect> effects(boolean primaries, boolean forVerdict);

  /** Returns a comparison of these samples with what its reader must know about them. */
  Comparison explained(Comparison assembled);
}
