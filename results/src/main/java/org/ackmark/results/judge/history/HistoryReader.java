package org.ackmark.results.judge.history;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.ackmark.results.judge.baseline.Baseline;
import org.ackmark.results.judge.baseline.BaselineStore;
import org.ackmark.results.judge.baseline.Baselines;
import org.ackmark.results.judge.baseline.CpuPool;
import org.ackmark.results.judge.baseline.JudgedSeries;
import org.ackmark.results.judge.baseline.RunFolder;
import org.ackmark.results.judge.baseline.RunSeries;
import org.ackmark.results.judge.compare.Margins;
import org.ackmark.results.judge.compare.RunLabel;
import org.ackmark.results.judge.compare.Slowdown;
import org.ackmark.results.judge.gate.GateResult;
import org.ackmark.results.model.Metric;
import org.ackmark.results.store.StoredRun;

/** Collects the judged series of a directory into a history. Not thread-safe. */
final class HistoryReader {
  private final Baselines source;
  private final List<Series> series = new ArrayList<>();
  private final Set<LeftOut> leftOut = new LinkedHashSet<>();
  private final List<LatestRun> latest = new ArrayList<>();

  private HistoryReader(Baselines source) {
    this.source = source;
    source.leftOut().forEach((name, reason) -> leftOut.add(new LeftOut(name, null, reason)));
  }

  /** Reads the history of a metric; null stands for the one that the profile declares. */
  static History read(Path folder, Metric asked, Function<StoredRun, Margins> margins) {
    BaselineStore store = new BaselineStore(folder);
    HistoryReader reader = new HistoryReader(store.exists() ? store : RunFolder.skimmed(folder));
    List<Baseline> all = reader.source.series();
    for (Baseline each : all) {
      CpuPool pool =
          CpuPool.of(
              each,
              all,
              margins.apply(each.runs().getLast()),
              _ -> "ackmark baseline promote --accept");
      GateResult result = RunSeries.hasEnded(each, all) ? null : pool.own().result();
      List<Series> own = reader.read(pool, pool.own(), asked, result);
      reader.series.addAll(own);
      // A series that is too young or can't be gated at all has no verdict worth showing.
      boolean hasVerdict =
          result != null
              && (result.problem() == null || each.runs().getLast().failure().isPresent());
      boolean hasLaterCpu =
          pool.others().stream().anyMatch(it -> started(it).isAfter(started(pool.own())));
      if (hasVerdict && !hasLaterCpu) {
        reader.addVerdict(pool.own(), result);
      }
    }
    return reader.history();
  }

  private static Instant started(JudgedSeries judged) {
    return judged.series().runs().getLast().run().startedAt();
  }

  static History of(Baselines source, CpuPool pool, GateResult result) {
    HistoryReader reader = new HistoryReader(source);
    reader.series.addAll(reader.read(pool, pool.own(), null, result));
    for (JudgedSeries other : pool.others()) {
      reader.read(pool, other, null, other.result()).stream()
          .filter(it -> it.openSince() != null)
          .map(it -> it.withSteps(it.steps().stream().map(Slowdown::known).toList()))
          .forEach(reader.series::add);
    }
    reader.addVerdict(pool.own(), result);
    return reader.history();
  }

  /** Takes null as the result of a series that has ended. */
  private List<Series> read(CpuPool pool, JudgedSeries judged, Metric asked, GateResult result) {
    List<RunLabel> labels = RunLabel.of(judged.series().runs());
    String name = source instanceof BaselineStore ? judged.series().name() : null;
    return new SeriesReader(judged, labels, asked, result)
        .read(name, leftOut::add).stream()
            .map(it ->
                it.openSince() != null && pool.isSettled(judged, it.point())
                    ? it.with()
                        .openSince(null)
                        .steps(List.of())
                        .notes(List.of("it was since fixed or accepted on another CPU"))
                        .build()
                    : it)
            .toList();
  }

  private void addVerdict(JudgedSeries judged, GateResult result) {
    List<StoredRun> runs = judged.series().runs();
    latest.add(LatestRun.of(RunLabel.of(runs).getLast(), SeriesReader.cpu(runs.getLast()), result));
  }

  private History history() {
    return new History(series, List.copyOf(leftOut), latest, source.unknownOrder().orElse(null));
  }
}
