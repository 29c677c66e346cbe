package org.ackmark.bench.profile;

import static org.ackmark.wal.Variant.Policy.GROUP;
import static org.ackmark.wal.Variant.Policy.INTERVAL;
import static org.ackmark.wal.Variant.Policy.NONE;
import static org.ackmark.wal.Variant.Policy.PIPELINED_GROUP;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.ackmark.bench.input.Rule;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;

/**
 * Maps a benchmark profile key to a log setting. To add a setting, add an entry to {@link #ALL}.
 * Immutable.
 *
 * @param section the section of the profile that contains the key
 * @param setting the name of the setting in {@link WalOptions}, including its unit suffix
 * @param readers the sync policies that use this setting; it has no effect on a log with any other
 *     policy
 */
record Knob(String section, String key, String setting, Rule<?> rule, Set<Variant.Policy> readers) {
  private static final String NS = "Ns";
  private static final Set<Variant.Policy> WITH_FILES = EnumSet.complementOf(EnumSet.of(NONE));
  private static final Set<Variant.Policy> GROUPING = EnumSet.of(GROUP, PIPELINED_GROUP);

  static final List<Knob> ALL =
      List.of(
          log(
              "segmentBytes",
              Rule.between("8KiB", "1GiB")
                  .demanding(bytes -> bytes % 4096 == 0, "must be a multiple of 4KiB")),
          log("preallocation", Rule.constant(Preallocation.class)),
          log("spareSegments", Rule.count(0, 1_000)),
          log(
              "bufferBytes",
              Rule.between("16KiB", "1GiB")
                  .demanding(bytes -> Long.bitCount(bytes) == 1, "must be a power of two")),
          new Knob("group", "maxDelay", "groupDelayNs", Knob::delay, GROUPING),
          new Knob("group", "siblings", "groupSiblings", Rule.count(0, 65_536), GROUPING),
          new Knob("group", "maxBytes", "groupCapBytes", Rule.between("4KiB", "1GiB"), GROUPING),
          new Knob(
              "group", "inFlight", "groupsInFlight", Rule.count(1, 64), Set.of(PIPELINED_GROUP)),
          async("interval", "intervalNs", Rule.between("1ns", "1h")),
          async("maxLag", "lagNs", Rule.between("1ns", "1h")),
          async("maxLagBytes", "lagBytes", Rule.between("1B", "1TiB")));

  private static Object delay(String text) {
    if (text.matches("\\p{L}+")) {
      return Rule.choice(List.of("auto"), word -> word).read(text);
    }
    return Rule.between("0s", "1h").read(text);
  }

  private static Knob log(String key, Rule<?> rule) {
    return new Knob("log", key, key, rule, WITH_FILES);
  }

  private static Knob async(String key, String setting, Rule<?> rule) {
    return new Knob("async", key, setting, rule, Set.of(INTERVAL));
  }

  static List<String> sections() {
    return ALL.stream().map(Knob::section).distinct().toList();
  }

  static List<Knob> in(String section) {
    return ALL.stream().filter(knob -> knob.section.equals(section)).toList();
  }

  static List<String> keys(String section) {
    return in(section).stream().map(Knob::key).toList();
  }

  /** Returns the key with its section, as on the command line. */
  String dottedKey() {
    return section + "." + key;
  }

  /** Returns its name in a resolved profile, which ends with the unit. */
  String resolvedName() {
    return setting.endsWith(NS) ? key + NS : key;
  }

  /** Returns its value in these options: a number, or the name of a constant. */
  Object value(WalOptions options) {
    String text = options.settings().get(setting);
    return text.matches("[0-9]+") ? (Object) Long.valueOf(text) : text;
  }

  boolean readBy(Variant variant) {
    return readers.contains(variant.policy());
  }

  /** Returns the labels of the variants that read this setting, for messages. */
  String readerLabels() {
    return Arrays.stream(Variant.values())
        .filter(this::readBy)
        .map(Variant::label)
        .collect(Collectors.joining(", "));
  }
}
