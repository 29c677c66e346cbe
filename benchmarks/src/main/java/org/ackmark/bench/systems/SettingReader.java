package org.ackmark.bench.systems;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode.Entry;
import org.ackmark.bench.input.YamlNode.Mapping;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.systems.DurabilitySetting.Copies;
import org.ackmark.bench.systems.DurabilitySetting.SyncCall;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;

/** Parses and validates one durability setting in a YAML description of a storage system. */
final class SettingReader {

  static final List<String> KEYS =
      List.of(
          ("set also ignores default policy sync syncs timer loses topology when damages copies"
                  + " variant nearest note source evidence lines")
              .split(" "));

  private static final int MAX_SYNCS = 100;
  private static final int MAX_COPIES = 100;

  private static final List<Variant.Policy> POLICIES =
      List.of(
          Variant.Policy.PER_COMMIT,
          Variant.Policy.GROUP,
          Variant.Policy.INTERVAL,
          Variant.Policy.NEVER);

  private SettingReader() {}

  /**
   * Returns the setting that {@code mapping} describes.
   *
   * @param line template of a line in the configuration, with {name} and {value}; may be null
   */
  static DurabilitySetting read(Mapping mapping, String line) {
    Fields fields = new Fields(mapping, KEYS);
    Map<String, String> set = set(fields);
    if (set.isEmpty()) {
      throw new UsageException(fields.requiredNode("set").place(), "'set' is empty");
    }
    boolean equal = fields.node("variant").isPresent();
    if (equal == fields.node("nearest").isPresent()) {
      throw new UsageException(
          fields.place(),
          "a setting needs either 'variant' (the equivalent Ackmark log variant) or 'nearest' (the"
              + " most similar variant)");
    }
    DurabilitySetting setting = setting(fields, set, equal, line);
    if (setting.policy() == Variant.Policy.NEVER
        && !setting.sync().isMade()
        && setting.loses().power().equals(LossByCrash.NONE)) {
      throw new UsageException(
          fields.placeOf("loses"),
          "a setting that never syncs can't have 'power: none'; specify the possible data loss,"
              + " such as 'writeback'");
    }
    if (equal && !isEqual(setting, Variant.labelled(setting.variant()).orElseThrow())) {
      throw new UsageException(
          fields.placeOf("variant"),
          "log variant '%s' is not equivalent to this setting, because its sync policy or guarantee differs; use 'nearest: %s'"
              .formatted(setting.variant(), setting.variant()));
    }
    return setting;
  }

  /** Returns the names and values under the key {@code set}, in the order written. */
  static Map<String, String> set(Fields setting) {
    return values(setting, "set");
  }

  static Map<String, String> values(Fields parent, String key) {
    Fields given = new Fields(parent.requiredNode(key).mapping("'" + key + "'"));
    Map<String, String> set = new LinkedHashMap<>();
    given.given().forEach(name -> set.put(name, given.required(name, Rule.text())));
    return set;
  }

  private static boolean isEqual(DurabilitySetting setting, Variant variant) {
    boolean alike =
        switch (variant.policy()) {
          case NONE -> setting.policy() == Variant.Policy.NEVER;
          case PIPELINED_GROUP -> setting.policy() == Variant.Policy.GROUP;
          default -> setting.policy() == variant.policy();
        };
    return alike && setting.guarantee() == LogSpec.inResults(variant.guarantee());
  }

  private static DurabilitySetting setting(
      Fields fields, Map<String, String> set, boolean equal, String line) {
    return new DurabilitySetting(
        set,
        fields.many("also", SettingReader::assignment, List.of()),
        fields.many("ignores", Rule.text(), List.of()),
        null,
        fields.one("default", Rule.trueOrFalse(), false),
        fields.required("policy", Rule.constant(POLICIES)),
        fields.required("sync", Rule.choice(Arrays.asList(SyncCall.values()), SyncCall::label)),
        fields.one("syncs", Rule.count(1, MAX_SYNCS), 1),
        fields.one("timer", Rule.trueOrFalse(), false),
        loss(fields),
        fields.one("topology", Rule.text(), null),
        fields.one("when", Rule.text(), null),
        fields.one("damages", Rule.trueOrFalse(), false),
        copies(fields),
        fields.required(
            equal ? "variant" : "nearest", Rule.choice(Variant.labels(), label -> label)),
        equal,
        fields.one("note", Rule.text(), null),
        fields.required("source", Rule.text()),
        Systems.evidence(fields),
        lines(fields, set, line));
  }

  private static LossByCrash loss(Fields setting) {
    Mapping given = setting.requiredNode("loses").mapping("'loses'");
    Map<String, Entry> byCrash = new LinkedHashMap<>();
    given
        .entries()
        .forEach((key, entry) -> {
          String crash = key.equalsIgnoreCase("kernel") ? "os" : key.toLowerCase(Locale.ROOT);
          if (byCrash.put(crash, entry) != null) {
            throw new UsageException(
                entry.keyPlace(), "'" + key + "' duplicates an earlier crash type");
          }
        });
    Fields fields =
        new Fields(new Mapping(given.place(), byCrash), List.of("process", "os", "power"));
    return new LossByCrash(
        fields.required("process", LossByCrash::amount),
        fields.required("os", LossByCrash::amount),
        fields.required("power", LossByCrash::amount));
  }

  private static String assignment(String text) {
    if (!text.matches("[^=]+=.+")) {
      throw new IllegalArgumentException("must be name=value, not '" + text + "'");
    }
    return text;
  }

  private static Copies copies(Fields setting) {
    if (setting.node("copies").isEmpty()) {
      return null;
    }
    Fields fields = setting.section("copies", List.of("n", "w", "level"));
    int n = fields.required("n", Rule.count(1, MAX_COPIES));
    return new Copies(
        n,
        fields.required("w", Rule.count(0, n)),
        fields.required("level", Rule.constant(Level.class)));
  }

  private static List<String> lines(Fields fields, Map<String, String> set, String line) {
    List<String> own = fields.many("lines", Rule.text(), List.of());
    if (own.isEmpty() && line != null) {
      return set.entrySet().stream()
          .map(each -> line.replace("{name}", each.getKey()).replace("{value}", each.getValue()))
          .toList();
    }
    return own.equals(List.of("none")) ? List.of() : own;
  }
}
