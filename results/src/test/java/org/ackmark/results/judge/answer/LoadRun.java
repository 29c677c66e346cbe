package org.ackmark.results.judge.answer;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongToDoubleFunction;
import org.ackmark.results.judge.tradeoff.LoadNames;
import org.ackmark.results.judge.tradeoff.RoundRates;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.ThreadKind;
import tools.jackson.databind.json.JsonMapper;

/** A made-up open-loop load, at given rates or else on a ladder from 1,000/s. */
public final class LoadRun {
  public final List<Observation> observations = new ArrayList<>();
  public final Map<String, Object> plan = new HashMap<>();
  public Guarantee guarantee = Guarantee.POWER_LOSS;
  public Map<String, Object> params = Map.of();
  public Map<String, Object> knobs = Map.of();

  private final int blocks;
  private final List<Long> rates;

  public LoadRun(int blocks, List<Long> rates) {
    this.blocks = blocks;
    this.rates = rates;
    plan.putAll(Map.of("blocks", blocks, "ratesPerSecond", rates));
  }

  /** Returns a load whose three replicas on one machine have missed 5,000/s for this reason. */
  public static LoadRun missedOnOneMachine(List<Long> givenRates, Limit.Cause cause) {
    LoadRun run = new LoadRun(1, givenRates);
    run.params =
        Map.of(
            "protocol",
            "log",
            "replicas",
            3,
            "readQuorum",
            2,
            "writeQuorum",
            2,
            "level",
            "synced",
            "placement",
            "processes");
    run.observations.add(
        run.block("group", 5_000, 500).limit(new Limit(cause, "It waits.", null)).missed("slow"));
    return run;
  }

  /** Adds a log, whose p99 in milliseconds is asked for once in each block at each rate. */
  public LoadRun add(String log, long capacity, LongToDoubleFunction p99Ms) {
    List<Long> ladder =
        RoundRates.all()
            .filter(it -> it >= 1_000 && (RoundRates.isCoarse(it) || it > 0.65 * capacity))
            .boxed()
            .toList();
    for (long rate : rates.isEmpty() ? ladder : rates) {
      if (rate > capacity) {
        Limit limit = new Limit(Limit.Cause.SYNC_TIME, "It syncs.", null);
        observations.add(block(log, rate, 500).limit(limit).missed("missed its rate"));
        break;
      }
      for (int block = 0; block < blocks; block++) {
        observations.add(block(log, rate, p99Ms.applyAsDouble(rate)).ok());
      }
    }
    return this;
  }

  public ObservationBuilder block(String log, long rate, double p99Ms) {
    Map<String, Object> all = new HashMap<>(params);
    all.putAll(Map.of("ratePerSecond", rate, "arrival", "poisson"));
    Parameters load = Parameters.of(all);
    Point point = new Point("load", log, guarantee, 8, ThreadKind.CALLBACKS, 1024, load);
    return Observation.of(point, observations.size(), 0)
        .time(Instant.EPOCH, 1)
        .knobs(Parameters.of(knobs))
        .cost(new Cost(rate, (double) rate, null, null, null, null, null, null, null, null))
        .metric("responseP50Ns", 5e5 * p99Ms)
        .metric("responseP99Ns", 1e6 * p99Ms);
  }

  LoadNames names() {
    return LoadNames.of(new JsonMapper().valueToTree(plan), observations);
  }

  public LoadAnswer answer() {
    return new LoadAnswer(names(), List.of(), observations);
  }

  public String sentence() {
    return LoadCurve.comparison(names(), observations).orElseThrow();
  }
}
