package org.ackmark.wal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Converts {@link WalOptions} to and from a string map keyed by field name. {@code knownDurableLsn}
 * is excluded, because it describes one log's data and is not a setting.
 */
final class SettingsText {
  private static final String VARIANT = "variant";
  private static final String AUTO = "auto";

  private final Map<String, String> given;

  private SettingsText(Map<String, String> given) {
    this.given = given;
  }

  static Map<String, String> of(WalOptions options) {
    Map<String, String> texts = new LinkedHashMap<>();
    texts.put(VARIANT, options.variant().label());
    texts.put("segmentBytes", Long.toString(options.segmentBytes()));
    texts.put("preallocation", label(options.preallocation()));
    texts.put("spareSegments", Integer.toString(options.spareSegments()));
    texts.put("bufferBytes", Integer.toString(options.bufferBytes()));
    texts.put("groupCapBytes", Integer.toString(options.groupCapBytes()));
    texts.put(
        "groupDelayNs",
        options.groupDelayNs() == WalOptions.AUTO_DELAY
            ? AUTO
            : Long.toString(options.groupDelayNs()));
    texts.put("groupSiblings", Integer.toString(options.groupSiblings()));
    texts.put("groupsInFlight", Integer.toString(options.groupsInFlight()));
    texts.put("intervalNs", Long.toString(options.intervalNs()));
    texts.put("lagNs", Long.toString(options.lagNs()));
    texts.put("lagBytes", Long.toString(options.lagBytes()));
    texts.put("idleMarkNs", Long.toString(options.idleMarkNs()));
    return texts;
  }

  static WalOptions options(Map<String, String> given, long knownDurableLsn) {
    Variant variant = variant(given.get(VARIANT));
    WalOptions defaults = WalOptions.of(variant);
    Map<String, String> known = of(defaults);
    for (String key : given.keySet()) {
      if (!known.containsKey(key)) {
        throw new IllegalArgumentException(
            key + " is not a setting; the settings are " + String.join(", ", known.keySet()));
      }
    }
    SettingsText texts = new SettingsText(given);
    return new WalOptions(
        variant,
        texts.number("segmentBytes", defaults.segmentBytes()),
        texts.preallocation(defaults.preallocation()),
        texts.count("spareSegments", defaults.spareSegments()),
        texts.count("bufferBytes", defaults.bufferBytes()),
        texts.count("groupCapBytes", defaults.groupCapBytes()),
        AUTO.equalsIgnoreCase(given.get("groupDelayNs"))
            ? WalOptions.AUTO_DELAY
            : texts.number("groupDelayNs", defaults.groupDelayNs()),
        texts.count("groupSiblings", defaults.groupSiblings()),
        texts.count("groupsInFlight", defaults.groupsInFlight()),
        texts.number("intervalNs", defaults.intervalNs()),
        texts.number("lagNs", defaults.lagNs()),
        texts.number("lagBytes", defaults.lagBytes()),
        texts.number("idleMarkNs", defaults.idleMarkNs()),
        knownDurableLsn);
  }

  private static Variant variant(String label) {
    if (label == null) {
      throw new IllegalArgumentException(
          "variant is missing; the variants are " + String.join(", ", Variant.labels()));
    }
    return Variant.labelled(label.toLowerCase(Locale.ROOT))
        .orElseThrow(() -> unknown(VARIANT, label, Variant.labels()));
  }

  private Preallocation preallocation(Preallocation otherwise) {
    String text = given.get("preallocation");
    if (text == null) {
      return otherwise;
    }
    List<Preallocation> all = List.of(Preallocation.values());
    return all.stream()
        .filter(each -> label(each).equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(
            () -> unknown("preallocation", text, all.stream().map(SettingsText::label).toList()));
  }

  static String label(Preallocation preallocation) {
    return preallocation.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static IllegalArgumentException unknown(
      String key, String value, Iterable<String> choice) {
    return new IllegalArgumentException(
        key + "=" + value + ", must be one of " + String.join(", ", choice));
  }

  private int count(String key, int otherwise) {
    long value = number(key, otherwise);
    if (value != (int) value) {
      throw new IllegalArgumentException(
          key + "=" + value + ", must be " + (value < 0 ? "positive" : "at most 2147483647"));
    }
    return (int) value;
  }

  private long number(String key, long otherwise) {
    String text = given.get(key);
    try {
      return text == null ? otherwise : Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(key + "=" + text + ", must be a whole number", e);
    }
  }
}
