package org.ackmark.results.report.chart;

import java.util.List;
import org.ackmark.results.Quantities;
import org.ackmark.results.answer.SizeLatencies;
import org.ackmark.results.report.svg.Canvas;
import org.ackmark.results.report.view.RunView;
import org.ackmark.results.text.Columns;

/** Lists the commit times of each record size under a load of mixed sizes. It draws nothing. */
final class SizeTable extends Chart<SizeLatencies> {
  SizeTable() {
    super(
        "sizes",
        "Commit time by record size",
        "Small records wait for the large ones in their group, or before it.");
  }

  @Override
  public List<SizeLatencies> panels(RunView run) {
    return SizeLatencies.in(run.observations());
  }

  @Override
  public String message(List<SizeLatencies> panels) {
    SizeLatencies first = panels.getFirst();
    SizeLatencies.Row small = first.rows().getFirst();
    SizeLatencies.Row large = first.rows().getLast();
    return "The median commit takes %s for %s and %s for %s (%s)"
        .formatted(
            Quantities.time(small.p50Ns()),
            Quantities.size(small.recordBytes()),
            Quantities.time(large.p50Ns()),
            Quantities.size(large.recordBytes()),
            first.title());
  }

  @Override
  public boolean drawable(List<SizeLatencies> panels) {
    return false;
  }

  @Override
  public Columns<?> numbers(SizeLatencies panel) {
    return panel.columns(columns -> columns.text("log", _ -> panel.title()));
  }

  @Override
  public void draw(List<SizeLatencies> panels, List<SizeLatencies> ofAllRuns, Canvas canvas) {
    // the table says all
  }
}
