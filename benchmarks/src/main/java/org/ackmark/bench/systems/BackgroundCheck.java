package org.ackmark.bench.systems;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.probe.CpuLoad;
import org.ackmark.bench.machine.probe.MixedProbe;
import org.ackmark.bench.machine.probe.MixedProbe.Paced;
import org.ackmark.bench.machine.probe.UnavailableException;
import org.ackmark.bench.machine.probe.WriteStream;
import org.ackmark.bench.measure.BackgroundWriter;
import org.ackmark.bench.measure.BreakdownRecorder;
import org.ackmark.bench.measure.BurstClock;
import org.ackmark.bench.measure.Shard;
import org.ackmark.bench.scenario.BackgroundIo;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.results.judge.answer.BackgroundBlocks.Block;
import org.ackmark.results.judge.answer.BackgroundComparison;
import org.ackmark.results.judge.answer.SeparateDisk;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.SyncDoubts;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo;
import org.ackmark.results.model.Slo.Statistic;

/**
 * The part of {@code ackmark check} that writes at a fixed rate alone and beside background I/O, in
 * alternating blocks. Immutable.
 *
 * @param folders the directories of the background I/O, for each place but {@code ALONE}
 * @param judged the place in which the requirement must be met
 */
record BackgroundCheck(
    BackgroundIo io, Map<BackgroundPlace, Path> folders, BackgroundPlace judged) {
  private static final long MIN_WINDOW_NS = 4_000_000_000L;
  private static final long MAX_WINDOW_NS = 20_000_000_000L;
  private static final long WARM_UP_NS = 500_000_000;
  private static final double SPARE_VALUES = 1.1;
  private static final double MAX_LAG = 0.1;

  /**
   * Immutable.
   *
   * @param judged the blocks of the first stream in the judged place
   * @param gap why those blocks can't show that a requirement is met; empty if they can
   */
  record Result(BackgroundComparison comparison, List<Paced> judged, Optional<Gap> gap) {
    /** Returns a failure if each block misses the bounds. */
    Optional<Verdict> failure(Optional<Slo> slo, Function<Paced, Latency> times) {
      return slo.filter(bounds -> outcomes(bounds, times).allMatch(Outcome.NOT_MET::equals))
          .map(bounds ->
              new Verdict.Failed(
                  "with the background I/O, latency does not meet " + bounds + ": " + words()));
    }

    /** Returns what is missing for a pass. */
    Optional<Gap> missing(Optional<Slo> slo, Function<Paced, Latency> times) {
      return gap.or(() ->
          slo.filter(bounds -> !outcomes(bounds, times).allMatch(Outcome.MET::equals))
              .map(bounds ->
                  new Gap(
                      "with the background I/O, not every measurement was shown to meet " + bounds,
                      "repeat the check on an idle disk, or at a higher rate")));
    }

    /** Returns a sentence, without its end, on the worst block. */
    String words() {
      Function<Function<Paced, Latency>, String> worst =
          times ->
              Quantities.time(
                  judged.stream()
                      .map(times)
                      .map(Latency::p99Ns)
                      .filter(Objects::nonNull)
                      .max(Long::compare)
                      .orElse(null));
      return "p99 was up to %s for a write and its sync, and %s from when the write was due"
          .formatted(worst.apply(Paced::commits), worst.apply(Paced::responses));
    }

    private Stream<Outcome> outcomes(Slo bounds, Function<Paced, Latency> times) {
      return judged.stream().map(times).map(bounds::outcome);
    }
  }

  /** The writes that are timed; the first stream is the log's, and must be synced. */
  record Writes(
      String name,
      List<WriteStream> streams,
      boolean oneSyncAtATime,
      Optional<Slo> slo,
      int cpuBusyPercent) {}

  /**
   * Measures all blocks, and blocks meanwhile.
   *
   * @throws IOException if a write or a sync failed, of the log or of the background I/O
   */
  Result run(CheckedDisk disk, Writes writes) throws IOException, UnavailableException {
    WriteStream log = writes.streams.getFirst();
    long values = Math.max(Statistic.P99.minCount(), writes.slo.map(Slo::minCount).orElse(0L));
    long windowNs =
        io.windowNs(
            Math.clamp(
                (long) (SPARE_VALUES * 1e9 * values / log.stepsPerSecond()),
                MIN_WINDOW_NS,
                MAX_WINDOW_NS));
    List<BackgroundPlace> places = List.of(BackgroundPlace.values()).subList(0, folders.size() + 1);
    Map<BackgroundPlace, List<Block>> blocks = new EnumMap<>(BackgroundPlace.class);
    List<Paced> ofJudged = new ArrayList<>();
    try (MixedProbe probe =
            MixedProbe.open(disk.directory(), writes.streams, writes.oneSyncAtATime);
        CpuLoad _ = CpuLoad.start(writes.cpuBusyPercent).orElse(null)) {
      probe.paced(WARM_UP_NS);
      int total = SeparateDisk.MIN_BLOCKS * places.size();
      for (int i = 0; i < total; i++) {
        disk.progress().passed((int) (i * windowNs / 1e9), (int) (total * windowNs / 1e9));
        BackgroundPlace place = places.get((i + i / places.size()) % places.size());
        Measured measured = measure(probe, disk.directory(), place, windowNs);
        blocks.computeIfAbsent(place, _ -> new ArrayList<>()).add(measured.block());
        if (place == judged) {
          ofJudged.add(measured.paced);
        }
      }
    }
    String title = "%s at %s syncs/s".formatted(writes.name, Quantities.rate(log.stepsPerSecond()));
    boolean overloaded = lags(blocks.get(BackgroundPlace.ALONE), log, windowNs);
    Optional<Gap> doubt =
        SyncDoubts.of(disk.syncs()).dropped().or(() -> BackgroundComparison.overload(overloaded));
    return new Result(
        BackgroundComparison.of(title, io.toString(), blocks, doubt),
        ofJudged,
        gap(blocks.get(judged), log, windowNs));
  }

  private static Optional<Gap> gap(List<Block> blocks, WriteStream log, long windowNs) {
    return blocks.stream()
        .flatMap(block -> block.breakdown().problem().stream())
        .findFirst()
        .map(text -> new Gap(text, "then measure again"))
        .or(() ->
            Gap.unless(
                !lags(blocks, log, windowNs),
                "with the background I/O, the syncs fell behind their rate",
                "move that I/O to another disk"));
  }

  private static boolean lags(List<Block> blocks, WriteStream log, long windowNs) {
    double allowed = (1 - MAX_LAG) * log.stepsPerSecond() - log.threads() * 1e9 / windowNs;
    return blocks.stream().anyMatch(block -> block.commitsPerSecond() < allowed);
  }

  private record Measured(Paced paced, Breakdown breakdown) {
    Block block() {
      return new Block(paced.responses(), paced.stepsPerSecond(), breakdown, false);
    }
  }

  private Measured measure(
      MixedProbe probe, MeasuredDirectory directory, BackgroundPlace place, long windowNs)
      throws IOException, UnavailableException {
    BurstClock clock = new BurstClock();
    BreakdownRecorder recorder = new BreakdownRecorder(new Scenario(null, null, io, place), clock);
    try (BackgroundWriter writer =
        place == BackgroundPlace.ALONE
            ? null
            : BackgroundWriter.ofBursts(io, folders.get(place), directory.path())) {
      recorder.begin(windowNs, writer);
      if (writer != null) {
        writer.start(windowNs, clock, _ -> {}); // finishing throws its failure
      }
      List<Paced> paced =
          probe.paced(
              windowNs,
              new MixedProbe.Observer() {
                @Override
                public void committed(long dueNs, long endNs) {
                  recorder.of(Shard.ONLY).record(0, dueNs, endNs);
                }

                @Override
                public long endNs() {
                  return clock.windowEndNs();
                }
              });
      return new Measured(paced.getFirst(), recorder.finish());
    }
  }
}
