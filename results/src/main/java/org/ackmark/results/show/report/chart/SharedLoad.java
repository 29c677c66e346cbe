package org.ackmark.results.show.report.chart;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;
import org.ackmark.results.judge.summary.Work;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.show.report.view.PointResult;
import org.ackmark.results.show.report.view.Words;

/** The workload, thread type and writer count shared by all results in one chart panel. */
record SharedLoad(Work work, ThreadKind threadKind, int writers) {
  private static final Comparator<SharedLoad> ORDER =
      Comparator.comparing((SharedLoad load) -> load.work.benchmark())
          .thenComparingInt(load -> load.work.recordBytes())
          .thenComparing(load -> load.work.settings())
          .thenComparing(SharedLoad::threadKind)
          .thenComparingInt(SharedLoad::writers);

  private static SharedLoad of(PointResult measured) {
    Point point = measured.point();
    return new SharedLoad(Work.of(measured.summary()), point.threadKind(), point.writers());
  }

  /** Groups the points by work and load, in a fixed order. */
  static SequencedMap<SharedLoad, List<PointResult>> groups(List<PointResult> points) {
    List<PointResult> sorted =
        points.stream().sorted(Comparator.comparing(SharedLoad::of, ORDER)).toList();
    return Groups.by(sorted, SharedLoad::of);
  }

  /** Returns its name: the load, and whatever else distinguishes it from the others. */
  String among(Collection<SharedLoad> all) {
    return Phrases.joined(
        " · ",
        distinguishing(all, Work::benchmark),
        Words.load(writers, threadKind),
        distinguishing(all, Work::records),
        distinguishing(all, Work::settings));
  }

  private String distinguishing(Collection<SharedLoad> all, Function<Work, String> part) {
    String own = part.apply(work);
    return all.stream().allMatch(other -> part.apply(other.work).equals(own)) ? "" : own;
  }
}
