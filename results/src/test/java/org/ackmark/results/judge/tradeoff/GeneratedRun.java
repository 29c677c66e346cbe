package org.ackmark.results.judge.tradeoff;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.ackmark.results.judge.answer.ThirdPartyComparison;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunRequest;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Samples;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.store.ObservationLog;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A random sweep with drops, failed cells and a third-party log, to be stored in any order. */
final class GeneratedRun {
  private static final List<String> AXES = List.of("recordBytes", "shards", "writers");
  private static final int BLOCKS = 6;

  private final List<Observation> blocks = new ArrayList<>();
  private final List<Sustained> sustained = new ArrayList<>();
  private final Random random;
  private final String axis;
  private final boolean store;

  GeneratedRun(long seed) {
    random = new Random(seed);
    axis = AXES.get((int) (seed % AXES.size()));
    store = seed % 2 == 0;
    int steps = 2 + random.nextInt(3);
    for (String log : List.of("sync", "group", store ? "async" : "other")) {
      for (int step = 0; step < steps; step++) {
        addRow(point(log, step), 2_000 + random.nextInt(90_000));
      }
    }
  }

  private Point point(String log, int step) {
    return new Point(
        store ? "store-put" : "commit",
        log,
        log.equals("async") ? Guarantee.PROCESS_CRASH : Guarantee.POWER_LOSS,
        axis.equals("writers") ? 6 << step : 64,
        ThreadKind.CALLBACKS,
        axis.equals("recordBytes") ? 256 << (3 * step) : 1024,
        axis.equals("shards") && step > 0
            ? Parameters.of(Map.of(Point.SHARDS, 1 << step))
            : Parameters.none());
  }

  private void addRow(Point point, long rate) {
    int fate = random.nextInt(8);
    for (int block = 0; block < BLOCKS; block++) {
      ObservationBuilder window = window(point, block, fate == 0 && block > 2 ? rate / 5 : rate);
      blocks.add(
          fate == 1
              ? Samples.observation(point, block).failed("the disk is full")
              : random.nextInt(12) == 0 ? window.disturbed("busy") : window.ok());
    }
    if (store && fate > 4) {
      long lasting = fate == 5 ? rate : rate / 3;
      sustained.add(
          longRun(point, lasting)
              .followedBy(new Sustained.Control((double) rate, 1))
              .followedBy(longRun(point, lasting)));
    }
  }

  private Sustained longRun(Point point, long rate) {
    Observation window = window(point, BLOCKS + random.nextInt(1 << 20), rate).ok();
    return new Sustained(window, List.of(), List.of(), List.of());
  }

  private ObservationBuilder window(Point point, int block, long rate) {
    return StoreRun.window(point, block, Math.round(rate * (1 + 0.03 * random.nextGaussian())))
        .knobs(Parameters.of(Map.of(ThirdPartyComparison.RIVAL, point.variant().equals("other"))));
  }

  /** Stores the run, with its rows in another order within each block for each seed. */
  Path writtenTo(Path folder, long orderSeed) {
    ObjectNode profile = JsonNodeFactory.instance.objectNode();
    List<String> keys = List.of("workloads." + axis);
    new RunRequest(keys, keys, false, List.of(), List.of()).putInto(profile);
    RunDirectory directory = RunDirectory.createAt(folder, Redactor.standard());
    directory.write(
        Run.started(
                directory.id(), 2, "1", "sweep", profile, 1, List.of("run"), null, Samples.START)
            .ended(RunStatus.COMPLETE, null, Samples.START.plusSeconds(60)));
    directory.write(Samples.environment());
    directory.writeFindings(List.of(Samples.durableSyncs()));
    List<Observation> order = new ArrayList<>(blocks);
    Collections.shuffle(order, new Random(orderSeed));
    order.sort((a, b) -> a.block() - b.block());
    try (ObservationLog log = directory.observationLog()) {
      order.forEach(log::append);
    }
    sustained.forEach(run -> run.addTo(directory));
    return directory.path();
  }
}
