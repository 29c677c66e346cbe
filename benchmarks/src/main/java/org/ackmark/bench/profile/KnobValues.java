package org.ackmark.bench.profile;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.Label;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode.Mapping;
import org.ackmark.wal.WalOptions;

/**
 * Applies the log settings of a profile or a command line, of which each may be a list, and lets
 * the lag limits follow the interval. Immutable.
 */
public final class KnobValues {
  /**
   * A limit that follows allows so many bytes for each millisecond of lag, which no log reaches.
   */
  private static final long LAG_BYTES_PER_MS = 4L << 20;

  private static final long MAX_LAG_BYTES = 1L << 40;
  private static final String INTERVAL = "intervalNs";
  private static final String LAG = "lagNs";
  private static final String LAG_BYTES = "lagBytes";

  private final Mapping given;
  private final boolean follows;

  /**
   * One combination of the values.
   *
   * @param suffix names those that come from lists, such as {@code -500ms}; empty without a list
   */
  record Combination(String suffix, WalOptions options) {}

  /** Reads the sections of log settings in a mapping, and ignores its other keys. */
  KnobValues(Mapping given) {
    this(given, true);
  }

  private KnobValues(Mapping given, boolean follows) {
    this.given = given;
    this.follows = follows;
  }

  /** Returns the options with each combination of those changes that their variant reads. */
  public static List<WalOptions> applied(List<Change> changes, WalOptions options) {
    List<Change> read =
        changes.stream()
            .filter(it ->
                Knob.ALL.stream()
                    .noneMatch(knob ->
                        knob.dottedKey().equals(it.key()) && !knob.readBy(options.variant())))
            .toList();
    return new KnobValues(Overrides.read(read))
        .on(options).stream().map(Combination::options).toList();
  }

  /** Returns the options with one value of each change, as the library would take them. */
  public static WalOptions exactly(List<Change> changes, WalOptions options) {
    return new KnobValues(Overrides.read(changes), false).on(options).getFirst().options();
  }

  /** Returns the names in {@link WalOptions} of the settings that these changes give. */
  public static Set<String> fixedBy(List<Change> changes) {
    return new KnobValues(Overrides.read(changes)).fixed();
  }

  /** Returns the names in {@link WalOptions} of the settings that the user has given. */
  Set<String> fixed() {
    return Knob.ALL.stream()
        .filter(knob ->
            section(knob.section())
                .node(knob.key())
                .filter(it -> !ProfileSource.isBuiltIn(it.place()))
                .isPresent())
        .map(Knob::setting)
        .collect(Collectors.toSet());
  }

  /** Returns a limit in bytes that leaves it to a limit in time when a log syncs. */
  public static long lagBytesFor(long lagNs) {
    return Math.min(MAX_LAG_BYTES, LAG_BYTES_PER_MS * Math.ceilDiv(lagNs, 1_000_000));
  }

  /**
   * Returns the combinations, by rising values. Lists that the variant does not read are only
   * checked.
   */
  List<Combination> on(WalOptions options) {
    List<Map<Knob, Object>> all = List.of(Map.of());
    for (Knob knob : Knob.ALL) {
      List<?> values = values(knob);
      if (values.size() == 1 || (values.size() > 1 && knob.readBy(options.variant()))) {
        Axes.require(Axes.product(all, values), 1, section(knob.section()).place());
        all =
            all.stream()
                .flatMap(some -> values.stream().map(value -> with(some, knob, value)))
                .toList();
      }
    }
    List<Knob> listed =
        all.getFirst().keySet().stream().filter(knob -> values(knob).size() > 1).toList();
    return all.stream().map(chosen -> combination(options, chosen, listed)).toList();
  }

  private List<?> values(Knob knob) {
    return section(knob.section()).many(knob.key(), knob.rule(), List.of()).stream()
        .sorted(
            Comparator.comparingLong(
                it -> it instanceof Number number ? number.longValue() : Long.MAX_VALUE))
        .toList();
  }

  private static Map<Knob, Object> with(Map<Knob, Object> some, Knob knob, Object value) {
    Map<Knob, Object> more = new LinkedHashMap<>(some);
    more.put(knob, value);
    return more;
  }

  Fields section(String name) {
    return new Fields(given).section(name, Knob.keys(name));
  }

  private Combination combination(WalOptions base, Map<Knob, Object> chosen, List<Knob> listed) {
    Map<String, String> set = new HashMap<>();
    chosen.forEach((knob, value) ->
        set.put(
            knob.setting(),
            value instanceof Enum<?> constant ? Label.of(constant) : value.toString()));
    if (follows) {
      follow(set, base, listed.stream().anyMatch(knob -> knob.section().equals("async")));
    }
    Map<String, String> settings = new LinkedHashMap<>(base.settings());
    settings.putAll(set);
    WalOptions options = WalOptions.of(settings);
    String suffix =
        listed.stream()
            .map(knob -> "-" + KnobTexts.text(knob, options).toLowerCase(Locale.ROOT))
            .collect(Collectors.joining());
    return new Combination(suffix, options);
  }

  /** A file whose one interval was valid with the default limits keeps them, and so its hash. */
  private void follow(Map<String, String> set, WalOptions base, boolean swept) {
    if (set.containsKey(LAG) && Long.parseLong(set.get(LAG)) < base.intervalNs()) {
      set.putIfAbsent(INTERVAL, Long.toString(Math.ceilDiv(Long.parseLong(set.get(LAG)), 2)));
    }
    long intervalNs =
        set.containsKey(INTERVAL) ? Long.parseLong(set.get(INTERVAL)) : base.intervalNs();
    Fields async = section("async");
    boolean typed = intervalNs > base.intervalNs() && async.placeOf("interval").line() == 0;
    if (swept || typed || (intervalNs > base.lagNs() && !set.containsKey(LAG))) {
      set.putIfAbsent(
          LAG, Long.toString(Math.max(base.lagNs(), 2 * intervalNs))); // it syncs at half
      set.putIfAbsent(LAG_BYTES, Long.toString(lagBytesFor(Long.parseLong(set.get(LAG)))));
    }
    if (set.containsKey(LAG) && Long.parseLong(set.get(LAG)) < intervalNs) {
      throw new UsageException(
          async.place(),
          "'maxLag' (%s) must not be below 'interval' (%s)"
              .formatted(Quantity.ofNs(Long.parseLong(set.get(LAG))), Quantity.ofNs(intervalNs)));
    }
  }
}
