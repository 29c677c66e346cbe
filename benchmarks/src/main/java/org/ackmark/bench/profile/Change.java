package org.ackmark.bench.profile;

import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.input.ListCommas;
import org.ackmark.bench.input.SourceLocation;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode;
import org.ackmark.bench.input.YamlNode.Scalar;
import org.ackmark.bench.input.YamlNode.Sequence;

/**
 * A value that the command line gives to a key of a profile. Immutable.
 *
 * @param key the key with dots, such as {@code workloads.quorum}
 * @param value its place is what the user typed, such as {@code --quorum 3}, which messages quote
 */
public record Change(String key, YamlNode value) {
  static final String WORKLOADS = "workloads.";

  /** The keys whose value is a path, a name or a mix of sizes, in which a comma makes no list. */
  private static final List<String> TEXTS =
      List.of("workloads.zones", "workloads.leader", "workloads.recordSizes");

  /** Reads the values of {@code -p}, each {@code key=value}. */
  public static List<Change> parse(List<String> options) {
    return options.stream().map(Change::parse).toList();
  }

  private static Change parse(String option) {
    SourceLocation place = SourceLocation.of("-p " + option);
    int equals = option.indexOf('=');
    if (equals <= 0) {
      throw new UsageException(place, "an override must be key=value, as in blocks=4");
    }
    return of(
        place.source(), option.substring(0, equals).strip(), option.substring(equals + 1).strip());
  }

  /** Returns a change to one value, or to several with commas between them. */
  public static Change of(String typed, String key, String text) {
    SourceLocation place = SourceLocation.of(typed);
    if (!text.contains(",") || TEXTS.contains(key)) {
      return new Change(key, new Scalar(place, text));
    }
    ListCommas.requireOneReading(place, text);
    Stream<YamlNode> items =
        Stream.of(text.split(",", -1)).map(item -> new Scalar(place, item.strip()));
    return new Change(key, new Sequence(place, items.toList()));
  }

  /** Returns a change of each workload that has use for the key. */
  public static Change ofWorkloads(String typed, String key, String text) {
    return of(typed, WORKLOADS + key, text);
  }

  /** Returns the one value, or those of a list. */
  public List<String> texts() {
    List<YamlNode> items = value instanceof Sequence list ? list.items() : List.of(value);
    return items.stream().filter(Scalar.class::isInstance).map(it -> ((Scalar) it).text()).toList();
  }

  public String typed() {
    return value.place().source();
  }
}
