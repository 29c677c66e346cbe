package org.ackmark.results.store.jmh;

import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.environment.Cpu;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.model.environment.EnvironmentBuilder;
import org.ackmark.results.model.environment.Fingerprint;
import org.ackmark.results.model.environment.Jdk;
import org.ackmark.results.model.environment.Kernel;
import org.ackmark.results.model.environment.Memory;
import org.ackmark.results.store.json.JsonReader;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The results of any JMH benchmarks, as a run with one observation for each fork. Of the secondary
 * metrics, only the methods of a group are kept. All text is redacted already. Immutable.
 */
public record JmhRun(Run run, List<Observation> observations) {
  /** What a reader of such results must be told. */
  public static final String CAVEAT =
      "JMH records no machine or date, and nothing about durability; counters and profilers are"
          + " ignored";

  /** The profile's field that describes the file. */
  private static final String FILE = "jmhFile";

  private static final String DIGEST = "digest";
  private static final String RAW_DATA = "rawData";

  private static final String UNKNOWN = "unknown";
  private static final int METHOD_VERSION = 1;
  private static final int ID_DIGITS = 6;

  /** The fields from which the settings are made. Most results of a file have the same. */
  private static final List<String> SETTINGS =
      List.of(
          "jmhVersion",
          "jdkVersion",
          "vmName",
          "vmVersion",
          "warmupTime",
          "warmupIterations",
          "measurementTime",
          "measurementIterations",
          "jvmArgs");

  private static final Pattern DATE =
      Pattern.compile(
          "(\\d{4}-\\d{2}-\\d{2})(?:[T_"
              + " -]([01]\\d|2[0-3])[-:._]([0-5]\\d)(?:[-:._]([0-5]\\d))?(?!\\d))?");

  public JmhRun {
    observations = List.copyOf(observations);
  }

  /**
   * Reads a file. The run's date is that in the file's name, such as 2026-01-31, or else the time
   * of its last change.
   *
   * @throws ResultsException if it can't be read, or holds anything but JMH results
   */
  public static JmhRun read(Path file) {
    return read(file, List::toString);
  }

  /**
   * Like {@link #read} in half the time, but its digest and id are not those that baselines know.
   */
  public static JmhRun skim(Path file) {
    return read(
        file,
        results ->
            results.stream()
                .map(it -> it.hashCode() + " " + it.at("/primaryMetric/score").asString(""))
                .toList()
                .toString());
  }

  private static JmhRun read(Path file, Function<List<ObjectNode>, String> digested) {
    List<ObjectNode> results = results(file);
    Instant date = dateIn(file).orElse(Instant.ofEpochMilli(file.toFile().lastModified()));
    JmhPoints points = new JmhPoints(results);
    Map<Point, Integer> forks = new HashMap<>();
    Map<String, String> metrics = new LinkedHashMap<>();
    Map<List<JsonNode>, Parameters> shared = new HashMap<>();
    List<Observation> observations = new ArrayList<>();
    for (int i = 0; i < results.size(); i++) {
      try {
        ObjectNode whole = results.get(i);
        Parameters settings =
            shared.computeIfAbsent(
                SETTINGS.stream().map(whole::path).toList(), _ -> JmhSettings.of(whole));
        for (ObjectNode result : JmhPoints.withMethods(whole)) {
          Point point = points.of(result);
          for (JmhFork fork : JmhFork.of(result)) {
            int block = forks.merge(point, 1, Integer::sum) - 1;
            metrics.put(point.variant(), fork.metric().label());
            ObservationBuilder builder = Observation.of(point, block, i).knobs(settings);
            String rounding = Metric.ROUNDING_PERCENT.label();
            result
                .path("primaryMetric")
                .optional(rounding)
                .ifPresent(it -> builder.metric(rounding, it.asDouble(0)));
            observations.add(observation(builder, fork, date));
          }
        }
      } catch (IllegalArgumentException e) {
        throw new ResultsException(
            file, 0, "[" + i + "] is not a JMH result: " + e.getMessage(), e);
      }
    }
    return new JmhRun(
        run(file, profile(results, digested.apply(results), metrics), date), observations);
  }

  /**
   * Joins the parts of a run, such as a file for each class. Their directory names and dates it.
   */
  public static Run joined(Path folder, List<Run> parts) {
    ObjectNode profile = (ObjectNode) parts.getFirst().profile().deepCopy();
    ArrayNode variants = profile.putArray("variants");
    parts.forEach(part -> part.profile().path("variants").forEach(variants::add));
    String digests = parts.stream().map(JmhRun::digest).sorted().collect(Collectors.joining());
    ObjectNode file = profile.withObjectProperty(FILE);
    file.put(DIGEST, parts.size() == 1 ? digests : Fingerprint.hash(digests));
    file.put(RAW_DATA, parts.stream().allMatch(JmhRun::hasRawData));
    Instant latest = Collections.max(parts.stream().map(Run::startedAt).toList());
    return run(folder.toAbsolutePath().normalize(), profile, dateIn(folder).orElse(latest));
  }

  /** Returns whether a run with this profile was read from JMH's JSON. */
  public static boolean isProfile(JsonNode profile) {
    return profile.has(FILE);
  }

  /** Returns a hash of the results of such a run, which is equal for copies of a file. */
  public static String digest(Run run) {
    return run.profile().path(FILE).path(DIGEST).asString("");
  }

  /** Returns whether each result of such a run had the values of its forks. */
  public static boolean hasRawData(Run run) {
    return run.profile().path(FILE).path(RAW_DATA).asBoolean(false);
  }

  /**
   * Returns a stand-in for the machine of such a run, of which only the JDK is known. It is never
   * stored.
   */
  public static Environment environment(Run run) {
    JsonNode file = run.profile().path(FILE);
    String version = file.path("jdkVersion").asString(UNKNOWN);
    return EnvironmentBuilder.builder()
        .fingerprint(UNKNOWN)
        .takenAt(run.startedAt())
        .cpu(new Cpu(UNKNOWN, UNKNOWN, null, null, 1, null, null, null))
        .kernel(new Kernel(UNKNOWN, UNKNOWN, null, null, null, null))
        .jdk(new Jdk(UNKNOWN, version, file.path("vmName").stringValue(null), null, null, false))
        .memory(new Memory(0, null))
        .targets(List.of())
        .build();
  }

  private static List<ObjectNode> results(Path file) {
    try {
      // Stored baselines know a smaller file by the digest of all its samples.
      boolean large = file.toFile().length() > JsonReader.MAX_BYTES;
      List<ObjectNode> results = JmhResults.read(file, large ? JmhFork::withoutSamples : it -> it);
      if (results.isEmpty()) {
        throw new ResultsException(file, "holds no benchmark");
      }
      return results;
    } catch (ResultsException e) {
      if (e.getCause() instanceof FileSystemException) {
        throw e;
      }
      String advice = "; specify the directory of a run, or a file from JMH's -rf json";
      throw new ResultsException(file, e.line().orElse(0), e.problem() + advice, e);
    }
  }

  private static Observation observation(ObservationBuilder builder, JmhFork fork, Instant date) {
    builder.time(date, fork.durationNs());
    return fork.failure() == null
        ? builder.metric(fork.metric().label(), fork.value()).ok()
        : builder.failed(fork.failure());
  }

  private static ObjectNode profile(
      List<ObjectNode> results, String digested, Map<String, String> metrics) {
    ObjectNode profile = JsonNodeFactory.instance.objectNode();
    ObjectNode file = profile.putObject(FILE);
    file.put(DIGEST, Fingerprint.hash(digested));
    file.put(RAW_DATA, results.stream().noneMatch(it -> JmhFork.rawData(it).isEmpty()));
    for (String field : List.of("jdkVersion", "vmName")) {
      file.put(field, results.getFirst().path(field).asString(UNKNOWN));
    }
    ArrayNode variants = profile.putArray("variants");
    metrics.forEach(
        (label, metric) -> variants.addObject().put("label", label).put("primaryMetric", metric));
    return profile;
  }

  /** The id ends in a hash, because every night's file may have the same name. */
  private static Run run(Path file, ObjectNode profile, Instant date) {
    String name =
        String.valueOf(file.getFileName())
            .replaceAll("^\\.+|\\.(json|s?csv)$", "")
            .replaceAll("[^A-Za-z0-9._-]+", "-");
    String id = name + "-" + profile.path(FILE).path(DIGEST).asString("").substring(0, ID_DIGITS);
    return Run.started(id, METHOD_VERSION, UNKNOWN, "jmh", profile, 0, List.of(), null, date)
        .ended(RunStatus.COMPLETE, null, date);
  }

  /** Returns the name of a file or directory without its date and time. */
  public static String withoutDate(Path path) {
    String name = String.valueOf(path.getFileName());
    return dateIn(path).isPresent() ? DATE.matcher(name).replaceFirst("") : name;
  }

  /** Returns the date in the name of a file or directory, with any time that follows it. */
  public static Optional<Instant> dateIn(Path path) {
    Matcher named = DATE.matcher(String.valueOf(path.getFileName()));
    while (named.find()) {
      try {
        String time =
            IntStream.of(2, 3, 4)
                .mapToObj(it -> Objects.requireNonNullElse(named.group(it), "00"))
                .collect(Collectors.joining(":"));
        return Optional.of(Instant.parse(named.group(1) + "T" + time + "Z"));
      } catch (DateTimeParseException _) {
        // some other number
      }
    }
    return Optional.empty();
  }
}
