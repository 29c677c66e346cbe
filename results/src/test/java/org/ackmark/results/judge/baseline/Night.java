package org.ackmark.results.judge.baseline;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.ackmark.results.judge.compare.Margin;
import org.ackmark.results.judge.compare.Margins;
import org.ackmark.results.judge.compare.Runs;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Samples;
import org.ackmark.results.model.environment.Cpu;
import org.ackmark.results.model.environment.Device;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.model.environment.Jdk;
import org.ackmark.results.model.environment.Kernel;
import org.ackmark.results.model.environment.Target;
import org.ackmark.results.store.ObservationLog;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.json.Redactor;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Makes up the runs of a nightly job, which all have the id {@code out}. */
final class Night {
  String cpu = "EPYC";
  String disk = "PM9A3";
  String kernel = "6.1";
  String jdk = "25.0.1";
  String metric = "commitsPerSecond";
  int seconds = 2;
  int writers = 64;
  int method = 1;
  Guarantee guarantee = Guarantee.POWER_LOSS;
  BiFunction<Point, Double, Observation> observation =
      (point, rate) -> Runs.ok(point, null, 0, rate);
  int day;
  Night follower; // describes the host of cyrene; null for none

  Instant now() {
    return Samples.START.plus(Duration.ofDays(day));
  }

  /** Returns the run of the next night, with one benchmark for each speed. */
  StoredRun next(double... speeds) {
    day++;
    ObjectNode profile = JsonNodeFactory.instance.objectNode();
    profile
        .put("seed", day)
        .put("seconds", seconds)
        .put("writers", writers)
        .put("guarantee", guarantee.label());
    List<Observation> observations = new ArrayList<>();
    for (int i = 0; i < speeds.length; i++) {
      Point point = Samples.point("log" + i, guarantee, writers);
      profile
          .withArray("variants")
          .addObject()
          .put("label", "log" + i)
          .put("primaryMetric", metric);
      observations.add(observation.apply(point, 1e5 * speeds[i]));
    }
    Run run =
        Run.started("out", method, "test", "gate", profile, 1, List.of("run"), null, now())
            .ended(RunStatus.COMPLETE, null, now());
    return new StoredRun(Path.of("out"), run, hosts(), observations, false);
  }

  static StoredRun written(StoredRun run, Path folder) {
    RunDirectory directory = RunDirectory.createAt(folder, Redactor.none());
    directory.write(run.run());
    directory.write(run.environment());
    try (ObservationLog log = directory.observationLog()) {
      run.observations().forEach(log::append);
    }
    return StoredRun.read(folder);
  }

  private Environment hosts() {
    return follower == null
        ? environment()
        : environment().with(Map.of("cyrene", follower.environment()));
  }

  private Environment environment() {
    Device device =
        new Device("vda", "disk", disk, null, null, null, null, null, null, null, null, null, null);
    return new Environment(
        null,
        now(),
        null,
        new Cpu(cpu, "x86_64", 1, 2, 2, null, null, null),
        new Kernel("Linux", kernel, null, null, null, null),
        new Jdk("Adoptium", jdk, "OpenJDK", "/opt/jdk", null, false),
        Samples.environment().memory(),
        null,
        List.of(new Target("/data", "ext4", null, null, List.of(device))),
        null,
        null,
        null,
        null);
  }

  /** Accepts a run for the benchmarks that fail by the default margin, and returns its copy. */
  static Path acceptFailed(BaselineStore store, StoredRun run) {
    BaselineGate gate = new BaselineGate(store, "main", "", null);
    return store.accept(run, "main", gate.toAccept(run, Margins.all(Margin.DEFAULT)));
  }
}
