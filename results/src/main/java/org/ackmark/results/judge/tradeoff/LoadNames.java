package org.ackmark.results.judge.tradeoff;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Slo;
import tools.jackson.databind.JsonNode;

/**
 * Names the rows of an open-loop load like those of a closed loop: by log, quorum, and the settings
 * in which they differ. Immutable.
 *
 * @param profile the stored plan; without {@link #VARIED}, a log keeps its label
 */
public record LoadNames(JsonNode profile, List<Point> points) {
  /** The field of a plan with the variant and the varied settings behind each label. */
  public static final String VARIED = "varied";

  public static LoadNames of(JsonNode profile, List<Observation> observations) {
    return new LoadNames(
        profile, observations.stream().map(Observation::point).distinct().toList());
  }

  /** Returns whether the load chose its rates, and measured all rows at them in several blocks. */
  public boolean hasLadder() {
    return profile.has(LoadRanking.BLOCKS) && profile.path("ratesPerSecond").isEmpty();
  }

  /** Returns the objective of the load; {@link Slo#NONE} if it had none. */
  public Slo slo() {
    return Slo.stored(profile.path("slo").asString(""));
  }

  /** Returns a name such as {@code group 2 of 3 (maxDelay 1 ms, record 4 KiB)}. */
  public String of(Point point) {
    List<String> settings =
        settings(point).entrySet().stream().map(it -> it.getKey() + " " + it.getValue()).toList();
    return log(point) + (settings.isEmpty() ? "" : " (" + String.join(", ", settings) + ")");
  }

  /** Returns the name without the settings. */
  public String log(Point point) {
    String label = point.variant();
    return Phrases.joined(
        " ",
        profile.path(VARIED).path(label).path("variant").asString(label)
            + new RowNames(points).of(point).substring(label.length()),
        point.shards() == 1 ? "" : "on " + point.shards() + " shards");
  }

  /** Returns the values of the varied settings, and the record size and link if they differ. */
  public Map<String, String> settings(Point point) {
    Map<String, String> values = new LinkedHashMap<>();
    for (var it : profile.path(VARIED).path(point.variant()).path("settings").properties()) {
      String spaced = it.getValue().asString("").replaceFirst("(?<=\\d)(?=\\p{L})", " ");
      values.put(it.getKey(), spaced.replaceFirst("^0 .*", "0").replace(" us", " µs"));
    }
    if (points.stream().anyMatch(it -> it.recordBytes() != point.recordBytes())) {
      values.put("record", Quantities.size(point.recordBytes()));
    }
    if (points.stream().map(Replication::linkOf).distinct().count() > 1) {
      String link = Replication.linkOf(point);
      values.put("link", link.isEmpty() ? "unchanged" : link);
    }
    return values;
  }
}
