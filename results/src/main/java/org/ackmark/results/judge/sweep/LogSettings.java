package org.ackmark.results.judge.sweep;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.ackmark.results.judge.crash.MeasuredLoad;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Run;
import tools.jackson.databind.JsonNode;

/** The settings in which the built-in logs of one variant differ within a run. Immutable. */
final class LogSettings {
  private static final List<String> SECTIONS = List.of("async", "group", "log");

  private final Map<String, JsonNode> byLabel = new LinkedHashMap<>();

  /** Reads the profile, because the settings of an observation include those made for measuring. */
  LogSettings(Run run, List<Tradeoff> rows) {
    Set<String> builtIn =
        rows.stream()
            .filter(row -> !MeasuredLoad.of(row.observations().getFirst()).thirdParty())
            .map(row -> row.point().variant())
            .collect(Collectors.toSet());
    run.profile().path("variants").forEach(log -> byLabel.put(log.path("label").asString(""), log));
    byLabel.keySet().retainAll(builtIn);
  }

  /** Returns the name that a point's log has whatever its varied settings are. */
  String log(Point point) {
    JsonNode own = byLabel.get(point.variant());
    return own != null && SECTIONS.stream().anyMatch(section -> varies(own, "/" + section))
        ? own.path("variant").asString("")
        : point.variant();
  }

  List<Axis> axes() {
    List<Axis> axes = new ArrayList<>();
    for (String section : SECTIONS) {
      byLabel.values().stream()
          .flatMap(log -> log.path(section).properties().stream())
          .map(Map.Entry::getKey)
          .distinct()
          .forEach(key -> axes.add(axis(section, key)));
    }
    return axes;
  }

  private Axis axis(String section, String key) {
    String name = key.replaceFirst("Ns$", "");
    String path = "/" + section + "/" + key;
    return new Axis(
        name,
        Axis.Kind.SETTING,
        List.of(section + "." + name),
        point ->
            Optional.ofNullable(byLabel.get(point.variant()))
                .filter(log -> varies(log, path))
                .map(log -> log.at(path))
                .map(value ->
                    Axis.Value.of(
                        key, name, value.isNumber() ? value.numberValue() : value.asString(""))));
  }

  private boolean varies(JsonNode log, String path) {
    return byLabel.values().stream()
        .anyMatch(other ->
            other.path("variant").equals(log.path("variant"))
                && !other.at(path).equals(log.at(path)));
  }
}
