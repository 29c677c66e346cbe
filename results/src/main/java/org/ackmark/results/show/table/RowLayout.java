package org.ackmark.results.show.table;

import java.util.List;
import java.util.Optional;
import org.ackmark.results.judge.tradeoff.Tail;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.text.Columns;

/** How a result table names, groups and compares its rows. */
interface RowLayout {
  /** Returns a table with the columns that tell these rows apart. */
  Columns<Tradeoff> names(List<Tradeoff> rows);

  Columns<Tradeoff> grouped(Columns<Tradeoff> table);

  /** Returns a narrower table that says the same; this one if there is none. */
  default Columns<Tradeoff> narrowed(Columns<Tradeoff> table) {
    return table;
  }

  /** Adds the columns that follow the ratio. */
  default void addComparisons(Columns<Tradeoff> table) {}

  /** Returns the metrics that a table without the lone put shows beside the rate. */
  List<String> metrics(Tail tail);

  /** Returns the columns that a narrow terminal may drop, least important first. */
  List<String> leastNeeded();

  /** Returns what a reader must be told about the ratio. */
  Optional<String> ratioKey();
}
