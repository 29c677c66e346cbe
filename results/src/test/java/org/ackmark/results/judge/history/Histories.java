package org.ackmark.results.judge.history;

import java.nio.file.Path;
import org.ackmark.results.judge.compare.Margin;
import org.ackmark.results.judge.compare.Margins;
import org.ackmark.results.model.Metric;

/** Reads histories with the default margin. */
public final class Histories {
  private Histories() {}

  public static History read(Path folder, Metric metric) {
    return History.read(folder, metric, _ -> Margins.all(Margin.DEFAULT));
  }
}
