package org.ackmark.bench.systems;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.NearestName;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode;
import org.ackmark.bench.input.YamlNode.Mapping;
import org.ackmark.bench.input.YamlReader;
import org.ackmark.bench.objective.SloParser;
import org.ackmark.bench.systems.StorageSystem.Remark;
import org.ackmark.bench.systems.StorageSystem.Requirement;
import org.ackmark.bench.systems.StorageSystem.Writes;
import org.ackmark.results.judge.watch.FileFamily.Blocks;

/**
 * The catalogue of storage systems for {@code ackmark explain} and {@code ackmark check}, loaded
 * from YAML. Immutable.
 */
record Systems(List<StorageSystem> all) {
  private static final String NOUN = "systems file";

  static final List<String> SYSTEM_KEYS =
      List.of(
          "name aliases note version source configure writes requires defaults settings grouping traps"
              .split(" "));

  private static final int MAX_SYNCS_PER_SECOND = 1_000_000;
  private static final Rule<Long> SIZE = Rule.between("1B", "1MiB"); // the probe writes no more

  Systems {
    all = List.copyOf(all);
  }

  static Systems embedded() {
    return new Systems(systems(YamlReader.bundled(Systems.class, "systems.yaml", NOUN)));
  }

  /** Returns a log with commits of 4 KiB, whose waiting commits share each sync. */
  static StorageSystem plainLog() {
    return systems(YamlReader.bundled(Systems.class, "plain-log.yaml", NOUN)).getFirst();
  }

  /**
   * Adds the systems of a file, which replace those with the same name. Blocks while it reads the
   * file.
   *
   * @throws org.ackmark.bench.input.UsageException if the file is invalid; says what is wrong, and
   *     where
   */
  Systems with(Path file) {
    Map<String, StorageSystem> byName = new LinkedHashMap<>();
    all.forEach(system -> byName.put(lower(system.name()), system));
    systems(YamlReader.read(file, NOUN))
        .forEach(system -> byName.put(lower(system.name()), system));
    return new Systems(List.copyOf(byName.values()));
  }

  Optional<StorageSystem> named(String name) {
    return all.stream()
        .filter(system -> system.names().anyMatch(it -> spaced(it).equals(spaced(name))))
        .findFirst();
  }

  String hint(String name) {
    List<String> names = all.stream().flatMap(StorageSystem::names).toList();
    return NearestName.of(name, names)
        .map(nearest -> "did you mean '" + nearest + "'?")
        .orElse("ackmark explain lists the known systems");
  }

  private static String spaced(String name) {
    return lower(name).replace('-', ' ');
  }

  private static String lower(String name) {
    return name.toLowerCase(Locale.ROOT);
  }

  private static List<StorageSystem> systems(Mapping root) {
    List<StorageSystem> systems = new ArrayList<>();
    for (YamlNode item : new Fields(root, List.of("systems")).requiredItems("systems")) {
      Fields fields = new Fields(item.mapping("a system"), SYSTEM_KEYS);
      StorageSystem system = system(fields);
      if (systems.stream().anyMatch(each -> each.name().equalsIgnoreCase(system.name()))) {
        throw new UsageException(item.place(), "system '" + system.name() + "' is described twice");
      }
      systems.add(system);
    }
    return systems;
  }

  private static StorageSystem system(Fields fields) {
    Fields configure =
        new Fields(
            fields.requiredNode("configure").mapping("'configure'"),
            List.of("in", "line", "see", "warning"));
    String line = configure.one("line", Rule.text(), null);
    List<DurabilitySetting> settings = new ArrayList<>();
    for (YamlNode item : fields.requiredItems("settings")) {
      settings.add(SettingReader.read(item.mapping("a setting"), line));
      if (settings.stream().filter(DurabilitySetting::usual).count() > 1) {
        throw new UsageException(
            item.place(), "more than one default; only one setting may have 'default: true'");
      }
    }
    if (settings.stream().noneMatch(DurabilitySetting::usual)) {
      throw new UsageException(
          fields.placeOf("settings"),
          "no setting is the default; add 'default: true' to the system's default setting");
    }
    return new StorageSystem(
        fields.required("name", Rule.text()),
        fields.many("aliases", Rule.text(), List.of()),
        fields.one("note", Rule.text(), null),
        fields.required("version", Rule.text()),
        fields.required("source", Rule.text()),
        configure.required("in", Rule.text()),
        configure.one("see", Rule.text(), null),
        configure.one("warning", Rule.text(), null),
        writes(fields),
        requirement(fields),
        fields.node("defaults").isEmpty() ? Map.of() : SettingReader.values(fields, "defaults"),
        settings,
        remarks(fields, "grouping"),
        remarks(fields, "traps"));
  }

  private static Writes writes(Fields system) {
    Fields fields =
        new Fields(
            system.requiredNode("writes").mapping("'writes'"),
            List.of("size", "file", "source", "evidence"));
    return new Writes(
        Math.toIntExact(fields.required("size", SIZE)),
        fields.required("file", Rule.constant(Blocks.class)),
        fields.one("source", Rule.text(), null),
        evidence(fields));
  }

  private static Requirement requirement(Fields system) {
    if (system.node("requires").isEmpty()) {
      return null;
    }
    Fields fields =
        system.section(
            "requires",
            List.of("slo", "syncsPerSecond", "heavySyncsPerSecond", "further", "source"));
    return new Requirement(
        fields.required("slo", text -> SloParser.parse(text).toString()),
        fields.required("source", Rule.text()),
        fields.one("syncsPerSecond", Rule.count(1, MAX_SYNCS_PER_SECOND), null),
        fields.one("heavySyncsPerSecond", Rule.count(1, MAX_SYNCS_PER_SECOND), null),
        fields.one("further", Rule.text(), null));
  }

  private static List<Remark> remarks(Fields system, String key) {
    if (system.node(key).isEmpty()) {
      return List.of();
    }
    List<Remark> remarks = new ArrayList<>();
    for (YamlNode item : system.requiredItems(key)) {
      Fields fields =
          new Fields(item.mapping("each of '" + key + "'"), List.of("text", "source", "evidence"));
      remarks.add(
          new Remark(
              fields.required("text", Rule.text()),
              fields.one("source", Rule.text(), null),
              evidence(fields)));
    }
    return List.copyOf(remarks);
  }

  static Evidence evidence(Fields fields) {
    return fields.one("evidence", Rule.constant(Evidence.class), Evidence.READ);
  }
}
