package org.ackmark.bench.job;

import java.io.IOException;
import org.ackmark.bench.analysis.Gate;
import org.ackmark.bench.analysis.Judgement;

/** What a job measures: a JMH suite or a log. */
interface Subject {
  /** A finished measurement. It is judged again if another job has changed the baseline. */
  interface Measured {
    Judgement judgedBy(Gate gate);
  }

  /** Builds and measures the checkout in turns with a commit. Blocks until that is done. */
  Measured beside(String base) throws IOException, InterruptedException;

  /** Builds and measures only the checkout. Blocks until that is done. */
  Measured alone() throws IOException, InterruptedException;
}
