package org.ackmark.bench.profile;

import java.util.LinkedHashMap;
import java.util.Map;
import org.ackmark.bench.input.Quantity;
import org.ackmark.wal.WalOptions;

/**
 * Formats log settings as the keys and values that the {@code -p} option accepts. Has no side
 * effects.
 */
public final class KnobTexts {
  private KnobTexts() {}

  public static Map<String, String> of(WalOptions options) {
    Map<String, String> texts = new LinkedHashMap<>();
    Knob.ALL.stream()
        .filter(knob -> knob.readBy(options.variant()))
        .forEach(knob -> texts.put(knob.dottedKey(), text(knob, options)));
    return texts;
  }

  /** Returns the settings that differ from the variant's defaults. */
  public static Map<String, String> changed(WalOptions options) {
    Map<String, String> texts = of(options);
    texts.entrySet().removeAll(of(WalOptions.of(options.variant())).entrySet());
    return texts;
  }

  static String text(Knob knob, WalOptions options) {
    Object value = knob.value(options);
    if (knob.resolvedName().endsWith("Ns") && value instanceof Long ns) {
      return Quantity.ofNs(ns);
    }
    return knob.resolvedName().endsWith("Bytes")
        ? Quantity.ofBytes((Long) value)
        : value.toString();
  }
}
