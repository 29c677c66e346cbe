package org.ackmark.bench.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.CrashVerdict;
import org.ackmark.results.model.Objective;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Status;
import org.ackmark.results.store.RunDirectory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A way in which a run can end, as an edit of a stored run's files. */
record RunEnding(String name, boolean measured, Edit edit) {
  private static final JsonMapper JSON = new JsonMapper();
  private static final String RUN = "run.json";

  interface Edit {
    void apply(Path run) throws IOException;
  }

  /** Returns an ending for each constant of the stored verdicts, and the endings without one. */
  static List<RunEnding> all() {
    List<RunEnding> all = new ArrayList<>();
    for (Status status : Status.values()) {
      boolean measured = status != Status.FAILED && status != Status.SKIPPED;
      all.add(
          new RunEnding(
              "all " + status, measured, run -> observe(run, each -> mark(each, status))));
    }
    for (RunStatus status : RunStatus.values()) {
      all.add(new RunEnding("run " + status, true, run -> end(run, status)));
    }
    for (Objective.Outcome outcome : Objective.Outcome.values()) {
      all.add(new RunEnding("objective " + outcome, true, run -> judge(run, outcome)));
    }
    for (CrashVerdict verdict : CrashVerdict.values()) {
      all.add(new RunEnding("crash " + verdict, true, run -> crash(run, verdict)));
    }
    all.add(
        new RunEnding(
            "never synced",
            true,
            run ->
                observe(
                    run,
                    each -> each.withObjectProperty("metrics").put("deviceSyncsPerCommit", 0.0))));
    all.add(new RunEnding("killed early", false, run -> kill(run, 0)));
    all.add(new RunEnding("killed later", true, run -> kill(run, 1)));
    return all;
  }

  private static void mark(ObjectNode observation, Status status) {
    observation.put("status", status.label()).put("reason", "the test says so");
    if (status == Status.OK) {
      observation.remove("reason");
    } else if (status == Status.FAILED || status == Status.SKIPPED) {
      observation.retain(
          "benchmark",
          "variant",
          "guarantee",
          "writers",
          "threadKind",
          "recordBytes",
          "params",
          "arm",
          "block",
          "position",
          "startedAt",
          "durationNs",
          "status",
          "reason");
    }
    if (status == Status.SKIPPED) {
      observation.set("skipped", observation.remove("reason"));
    }
  }

  /**
   * In a failed run the first variant fails, which is usually the one that others are compared
   * with.
   */
  private static void end(Path run, RunStatus status) throws IOException {
    change(run.resolve(RUN), root -> ((ObjectNode) root).put("status", status.label()));
    List<JsonNode> variants = new ArrayList<>();
    observe(
        run,
        each -> {
          variants.add(each.get("variant"));
          if (status == RunStatus.FAILED && variants.getFirst().equals(variants.getLast())) {
            mark(each, Status.FAILED);
          }
        });
  }

  private static void judge(Path run, Objective.Outcome outcome) throws IOException {
    boolean met = outcome == Objective.Outcome.MET;
    change(
        run.resolve("tune.json"),
        root -> {
          ((ObjectNode) root).put("outcome", outcome.label());
          ((ObjectNode) root.at("/settings/0")).put("place", met ? "recommended" : "nearest");
        });
    change(
        run.resolve(RUN),
        root -> {
          if (root.at("/command/0").asString().equals("load")) {
            ((ObjectNode) root)
                .putArray("objectives")
                .addObject()
                .put("subject", "group")
                .put("bounds", "p99<2ms")
                .put("outcome", outcome.label())
                .put("sentence", "the test says so")
                .put("highestPerSecond", met ? Long.valueOf(1000) : null);
          }
        });
  }

  /** The other verdicts must match what was lost, so the stored runs supply them. */
  private static void crash(Path run, CrashVerdict verdict) throws IOException {
    if (List.of(CrashVerdict.KEPT, CrashVerdict.BROKEN, CrashVerdict.NO_PROMISE)
        .contains(verdict)) {
      return;
    }
    change(
        run.resolve(CrashResult.FILE),
        root -> {
          for (JsonNode rows : root.findValues("rows")) {
            for (JsonNode each : rows) {
              ObjectNode row =
                  ((ObjectNode) each)
                      .put("verdict", verdict.name())
                      .put("reason", "the test says so");
              row.remove("lossProbabilityBound");
              if (verdict == CrashVerdict.SKIPPED) {
                row.remove("outcome");
              }
            }
          }
        });
  }

  /** Leaves the files of a run's start, so many observations, and half of the next one. */
  private static void kill(Path run, int observations) throws IOException {
    change(
        run.resolve(RUN),
        root -> ((ObjectNode) root).put("status", "interrupted").remove("endedAt"));
    for (String name : run.toFile().list()) {
      Path file = run.resolve(name);
      if (name.equals(RunDirectory.OBSERVATIONS)) {
        String text = String.join("\n", Files.readAllLines(file).subList(0, observations + 1));
        Files.writeString(file, text.substring(0, text.length() - 100));
      } else if (!List.of(RUN, "environment.json", "doctor.json").contains(name)) {
        Files.delete(file);
      }
    }
  }

  private static void observe(Path run, Consumer<ObjectNode> edit) throws IOException {
    Path file = run.resolve(RunDirectory.OBSERVATIONS);
    if (Files.exists(file)) {
      List<String> lines = new ArrayList<>();
      for (String line : Files.readAllLines(file)) {
        lines.add(changed(line, root -> edit.accept((ObjectNode) root)));
      }
      Files.write(file, lines);
    }
  }

  private static void change(Path file, Consumer<JsonNode> edit) throws IOException {
    if (Files.exists(file)) {
      Files.writeString(file, changed(Files.readString(file), edit));
    }
  }

  private static String changed(String json, Consumer<JsonNode> edit) throws IOException {
    JsonNode root = JSON.readTree(json);
    edit.accept(root);
    return root.equals(JSON.readTree(json)) ? json : root.toString();
  }
}
