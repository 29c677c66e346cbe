package org.ackmark.results.judge.sweep;

import java.util.List;
import org.ackmark.results.stats.PairedRatio;
import org.ackmark.results.stats.RatioFamily;

/** What a sentence says about one curve of a sweep. */
interface Statement {
  /** Returns whether there is something reliable to compare. */
  boolean isPossible();

  /** Returns the ratios that it may call a difference. */
  List<PairedRatio> ratios();

  /** Returns its clauses, which claim only the differences that the family of all ratios allows. */
  String words(RatioFamily family);
}
