package org.ackmark.results.store.json;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.RunRequest;
import org.ackmark.results.model.SchemaVersion;
import org.ackmark.results.model.Slo;
import org.ackmark.results.model.TypedCommand;
import org.ackmark.results.model.environment.JvmArguments;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Brings the JSON of a run that an earlier release stored into the form that this release writes.
 * {@link JsonReader} applies it in memory, before it checks and binds a file, so no record needs to
 * know an older form. Each step leaves the current form alone, and leaves a damaged one for the
 * reader to report. A value that an older run did not measure stays absent.
 *
 * <p>No other code may decide by reading one of Ackmark's sentences. The names and phrases here are
 * those of released builds, so they stay as they are when a field or a message changes.
 */
final class RunUpgrade {
  private static final String RUN = "run.json";
  private static final String OF_NODE = "-environment.json";
  private static final String REPEAT = "repeat the test";

  /** Keeps a damaged count from filling the memory. */
  private static final int MAX_REPLICAS = 7;

  private RunUpgrade() {}

  /** Returns what changes the tree of a file, or of each of its lines; null if nothing does. */
  static Consumer<JsonNode> of(Path file) {
    return switch (String.valueOf(file.getFileName())) {
      case RUN -> each(RunUpgrade::run);
      case "observations.jsonl" -> observations(file.resolveSibling(RUN));
      case "sustained.json" -> all -> objects(all.findValues("window"), RunUpgrade::disturbance);
      case "doctor.json" -> findings -> findings(findings, file.resolveSibling("nodes"));
      case "crash.json", "power-cuts.json" -> each(RunUpgrade::crashResult);
      case "replica-losses.json" -> each(RunUpgrade::replicaLosses);
      case "compare.json" -> all -> objects(all.findValues("guarantee"), RunUpgrade::partialPass);
      case "routes.json" -> all -> objects(all.path("routes"), RunUpgrade::route);
      case "tune.json" -> each(RunUpgrade::tuning);
      default -> null;
    };
  }

  private static void run(ObjectNode run) {
    if (minor(run) >= 9 || !(run.path("profile") instanceof ObjectNode profile)) {
      return;
    }
    String name = run.path("profileName").stringValue("");
    if (name.equals("smoke") && !profile.has("figures")) {
      profile.put("figures", "none");
    }
    if (!profile.has(RunRequest.FIELD)) {
      request(new TypedCommand(texts(run.path("command")).toList()).words(), name).putInto(profile);
    }
  }

  /** Before schema 1.9, only the command line says what the user chose. */
  private static RunRequest request(List<String> words, String profileName) {
    Map<String, String> values = new TreeMap<>();
    for (int i = 1; i < words.size(); i++) {
      String value = words.get(i);
      String key =
          switch (words.get(i - 1)) {
            case "-p" -> value.split("=", 2)[0].strip();
            case "--variant" -> RunRequest.VARIANTS;
            case "--threads" -> "workloads.threadKind";
            case "--record-bytes" -> "workloads.recordBytes";
            case String word -> word.startsWith("--") ? "workloads." + word.substring(2) : null;
          };
      if (key != null) {
        values.merge(key, value, (first, next) -> first + "," + next);
      }
    }
    String file = "(?is)(.*/)?" + Pattern.quote(profileName) + "\\.ya?ml";
    return new RunRequest(
        List.copyOf(values.keySet()),
        values.keySet().stream().filter(key -> values.get(key).contains(",")).toList(),
        words.stream().anyMatch(word -> word.matches(file)),
        List.of(),
        List.of());
  }

  /**
   * Returns null for a current run, whose many lines are then parsed only once. The arguments in a
   * run of JMH may be secret, so they are filtered whatever its version.
   */
  private static Consumer<JsonNode> observations(Path runFile) {
    JsonNode run = Files.exists(runFile) ? JsonReader.tree(runFile) : null;
    if (run == null || (minor(run) >= 11 && !run.path("profile").has("jmhFile"))) {
      return null;
    }
    return each(observation -> {
      disturbance(observation);
      if (observation.path("knobs") instanceof ObjectNode knobs) {
        knobs(knobs, observation.path("variant").stringValue(""));
      }
    });
  }

  private static void disturbance(ObjectNode observation) {
    if (is(observation, "status", "disturbed") && !observation.has("disturbedBy")) {
      boolean cold = observation.path("reason").stringValue("").contains("the JIT compiler");
      observation.put("disturbedBy", cold ? "COMPILER" : "CONDITIONS");
    }
  }

  /** Up to 1.1.0 no policy was stored, and up to 1.4.0 more JVM arguments than may be shown. */
  private static void knobs(ObjectNode knobs, String variant) {
    if (variant.matches("(mmap-)?async") && !knobs.has("policy")) {
      knobs.put("policy", "INTERVAL");
    }
    String arguments = knobs.path("jvmArgs").stringValue("unknown");
    if (!arguments.equals("unknown")) {
      List<String> all = List.of(arguments.split(" ", -1));
      knobs.put("jvmArgs", String.join(" ", JvmArguments.storable(all)));
    }
  }

  /** Early releases stored no facts, and their doctor did not see the hosts of followers. */
  private static void findings(JsonNode findings, Path nodes) {
    objects(findings, RunUpgrade::fact);
    if (findings instanceof ArrayNode all && Files.isDirectory(nodes)) {
      try (Stream<Path> files = Files.list(nodes)) {
        files
            .map(file -> file.getFileName().toString())
            .filter(name -> name.endsWith(OF_NODE))
            .sorted()
            .map(name -> name.replace(OF_NODE, ""))
            .filter(node -> all.valueStream().noneMatch(finding -> is(finding, "node", node)))
            .map(node ->
                Finding.notExamined(node, "this run checked only the leader", "repeat the run"))
            .forEach(finding -> all.add(Mapping.JSON.<JsonNode>valueToTree(finding)));
      } catch (IOException e) {
        throw ResultsException.unreadable(nodes, e);
      }
    }
  }

  private static void fact(ObjectNode finding) {
    if (finding.has("fact")) {
      return;
    }
    if (is(finding, "id", "D14")
        && finding.path("title").stringValue("").endsWith("syncs reach the device")) {
      finding.put("fact", "SYNCS_REACH_DEVICE");
    } else if (is(finding, "id", "D15")
        && finding.path("evidence").stringValue("").contains("rotational=1")) {
      finding.put("fact", "DISK_CLAIMS_TO_ROTATE");
    }
  }

  private static void crashResult(ObjectNode result) {
    objects(result.path("costs"), RunUpgrade::disturbance);
    objects(
        result.path("rows"),
        row -> {
          gap(row);
          counterexample(row, result.path("warnings"))
              .ifPresent(found -> refute(row, result, found));
        });
  }

  /** Before schema 1.6, a row without a verdict had its remedy at the end of its reason. */
  private static void gap(ObjectNode row) {
    if (!row.has("gap") && row.path("reason").isString() && !is(row, "verdict", "BROKEN")) {
      String[] parts = row.path("reason").stringValue().split("(?s); (?!.*; )", 2);
      row.putObject("gap")
          .put("reason", parts[0])
          .put("remedy", parts.length > 1 ? parts[1] : REPEAT);
    }
  }

  /** Returns the failure of a row's log that was only a warning. */
  private static Optional<String> counterexample(JsonNode row, JsonNode warnings) {
    String where =
        row.path("variant").stringValue("")
            + " on "
            + row.path("fileSystem").stringValue("")
            + ": ";
    return texts(warnings)
        .filter(it -> is(row, "crashClass", "power") && it.startsWith(where))
        .map(it -> it.substring(where.length()))
        .filter(
            it -> it.matches("(?s)(a device with FUA|a crash while the log is first created).*"))
        .findFirst();
  }

  /** Takes the pass from a row and from its test. A loss that was found stands. */
  private static void refute(ObjectNode row, ObjectNode result, String found) {
    String reason = found + "; " + REPEAT;
    boolean fails = is(row, "verdict", "BROKEN") && row.path("knownFlaws").isEmpty();
    if (!fails && !row.has("gap")) {
      row.put("verdict", "NOT_JUDGED").put("reason", reason).remove("lossProbabilityBound");
      row.putObject("gap").put("reason", found).put("remedy", REPEAT);
    }
    if (is(result.path("answer"), "verdict", "PASSED")) {
      result.putObject("answer").put("verdict", "NOT_JUDGED").put("sentence", reason);
    }
  }

  private static void replicaLosses(ObjectNode losses) {
    objects(losses.path("rows"), RunUpgrade::logLoss);
    objects(losses.path("stores"), RunUpgrade::storeLoss);
  }

  /** Each run of a bare log once had one cut, and only a broken promise was a violation. */
  private static void logLoss(ObjectNode row) {
    if (!row.has("runs")) {
      row.put("alone", false).put("bounded", false).set("runs", row.get("cuts"));
      if (row.path("promised").booleanValue(false) && row.path("cutsLosing").intValue(0) > 0) {
        row.put("violation", "it lost acknowledged writes");
      }
    }
  }

  /** The loss of a store once named a kind of failure, and not the replicas that failed. */
  private static void storeLoss(ObjectNode row) {
    int machines = row.path("machines").intValue(0);
    String fate =
        switch (row.path("failure").stringValue("")) {
          case "process" -> "killed";
          case "power" -> "back";
          case "machine" -> machines > 0 ? "away-or-back" : "away";
          default -> null;
        };
    if (fate != null) {
      int replicas = row.at("/log/replicas").intValue(0);
      int failing = is(row, "failure", "machine") ? Math.max(1, machines) : replicas;
      IntStream.range(0, Math.min(failing, MAX_REPLICAS)).forEach(row.putArray("failing")::add);
      row.put("fate", fate).set("cuts", row.remove("crashes"));
      row.set("cutsLosing", row.remove("crashesLosing")).remove(List.of("failure", "machines"));
    }
  }

  /** A gate's pass of a guarantee once said only at its end that the power was never cut. */
  private static void partialPass(ObjectNode verdict) {
    String sentence = verdict.path("sentence").stringValue("");
    String tried = sentence.replaceFirst("; no power loss was tested$", "");
    if (!tried.equals(sentence) && !verdict.has("partial")) {
      String counts = tried.startsWith("the kernel counted") ? "syncs counted, " : "";
      verdict.put("sentence", counts + "power loss not tested: " + tried).put("partial", true);
    }
  }

  /** Version 1.4.0 also recommended a setting whose plan misses the objective. */
  private static void tuning(ObjectNode result) {
    Map<String, Long> planNs = new TreeMap<>();
    result.path("planNs").forEachEntry((name, ns) -> planNs.put(name, ns.longValue(0)));
    if (planNs.isEmpty()
        || Slo.stored(result.path("bounds").stringValue(null)).allows(planNs)
        || !(result.at("/settings/0") instanceof ObjectNode best)) {
      return;
    }
    List<String> times = new ArrayList<>();
    planNs.forEach((name, ns) -> times.add("a " + name + " of " + Quantities.time(ns)));
    String why =
        "The load tests passed, but another run may miss the objective: you would have to plan for %s. Relax --slo, or lower the rate."
            .formatted(Phrases.listed("and", times));
    best.put("place", "nearest");
    result.put("outcome", "inconclusive").put("settle", why).remove("planNs");
    objects(
        result.path("alternatives"),
        it -> {
          if (it.at("/setting/setting").equals(best.path("setting"))) {
            it.put("outcome", "inconclusive").put("settle", why).set("setting", best);
          }
        });
  }

  /** Early releases did not find out whether a link carries more than their probe sent. */
  private static void route(ObjectNode route) {
    if (!route.has("atLeast")) {
      route.put("atLeast", true);
    }
  }

  /** Takes a version that can't be read for the current one. */
  private static int minor(JsonNode run) {
    String text = run.path("schemaVersion").stringValue("");
    return (text.matches("1\\.\\d{1,4}") ? SchemaVersion.parse(text) : SchemaVersion.CURRENT)
        .minor();
  }

  /** Returns a step for a tree that is an object, or a list of objects. */
  private static Consumer<JsonNode> each(Consumer<ObjectNode> step) {
    return tree -> objects(tree.isArray() ? tree : List.of(tree), step);
  }

  private static void objects(Iterable<JsonNode> nodes, Consumer<ObjectNode> step) {
    for (JsonNode node : nodes) {
      if (node instanceof ObjectNode object) {
        step.accept(object);
      }
    }
  }

  private static Stream<String> texts(JsonNode list) {
    return list.valueStream().map(it -> it.stringValue(""));
  }

  private static boolean is(JsonNode node, String field, String text) {
    return text.equals(node.path(field).stringValue(null));
  }
}
