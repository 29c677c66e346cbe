package org.ackmark.bench.systems;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode;
import org.ackmark.bench.input.YamlNode.Mapping;
import org.ackmark.bench.input.YamlReader;
import org.ackmark.bench.systems.ListedSetting.Kind;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.judge.systems.DocumentedLoss;
import org.ackmark.results.judge.systems.Setup;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;

/**
 * Parses {@code settings.yaml}, which lists the database configurations that {@code ackmark
 * systems} measures. A configuration may omit its documented data loss, which is then looked up in
 * the catalogue of systems, {@code systems.yaml}.
 */
final class SettingList {
  private static final String NOUN = "settings file";
  private static final String OWN_PAGE = "wal/README.md";

  private static final List<String> KEYS =
      List.of(
          "system set default exec variant log user version loses damages source others adds workload operations"
              .split(" "));

  private final Systems systems = Systems.embedded();
  private final Map<List<String>, String> shared = new HashMap<>(); // by system and key

  private SettingList() {}

  /** Returns the settings that come with this program. */
  static List<ListedSetting> embedded() {
    return new SettingList().settings(YamlReader.bundled(SettingList.class, "settings.yaml", NOUN));
  }

  /**
   * Reads a user's file.
   *
   * @throws UsageException if it is invalid; the message says what is wrong, and where
   */
  static List<ListedSetting> read(Path file) {
    return new SettingList().settings(YamlReader.read(file, NOUN));
  }

  private List<ListedSetting> settings(Mapping root) {
    Fields fields = new Fields(root, List.of("settings"));
    List<ListedSetting> settings = new ArrayList<>();
    for (YamlNode item : fields.requiredItems("settings")) {
      ListedSetting next = setting(new Fields(item.mapping("a setting"), KEYS));
      if (settings.stream().anyMatch(each -> each.title().equals(next.title()))) {
        throw new UsageException(item.place(), next.title() + " is listed twice");
      }
      settings.add(next);
    }
    return settings;
  }

  private ListedSetting setting(Fields fields) {
    Map<String, String> set = SettingReader.set(fields);
    Kind kind = kind(fields);
    String command =
        switch (kind) {
          case EXEC -> fields.required("exec", Rule.text());
          case VARIANT -> fields.required("variant", Rule.choice(Variant.labels(), name -> name));
          case LOG -> fields.required("log", Rule.text());
        };
    return new ListedSetting(
        fields.required("system", Rule.text()),
        DurabilitySetting.title(set),
        fields.one("default", Rule.trueOrFalse(), isDefault(fields, set)),
        kind == Kind.VARIANT ? documented(command) : documented(fields, set),
        kind,
        command,
        fields.one("user", Rule.text(), ""),
        kind == Kind.EXEC
            ? fields.required("version", Rule.text())
            : fields.one("version", Rule.text(), ""),
        new Setup(shared(fields, "others"), shared(fields, "adds")),
        shared(fields, "workload"),
        fields.one("operations", Rule.count(1, Driver.MAX_OPERATIONS), Driver.OPERATIONS));
  }

  private boolean isDefault(Fields fields, Map<String, String> set) {
    return systems
        .named(fields.required("system", Rule.text()))
        .filter(system -> system.usual().set().equals(set))
        .isPresent();
  }

  /**
   * Returns the text of a key. It defaults to that of the system's previous setting, or to null.
   */
  private String shared(Fields fields, String key) {
    List<String> name = List.of(fields.required("system", Rule.text()), key);
    return shared.compute(name, (_, previous) -> fields.one(key, Rule.text(), previous));
  }

  private static Kind kind(Fields fields) {
    List<Kind> kinds =
        Stream.of(Kind.values())
            .filter(kind -> fields.node(kind.name().toLowerCase(Locale.ROOT)).isPresent())
            .toList();
    if (kinds.size() != 1) {
      throw new UsageException(
          fields.place(),
          "a setting needs exactly one of 'exec' (a driver command), 'variant' or 'log'");
    }
    return kinds.getFirst();
  }

  private static DocumentedLoss documented(String variant) {
    CrashedLog log = TestedLog.of(WalOptions.of(Variant.labelled(variant).orElseThrow())).log();
    LossBound bound = log.mayLose(CrashClass.POWER);
    String text =
        bound.isNothing()
            ? LossByCrash.NONE
            : bound.isLimited() ? "at most its lag" : LossByCrash.WRITEBACK;
    return DocumentedLoss.of(text, bound, false, OWN_PAGE);
  }

  private DocumentedLoss documented(Fields fields, Map<String, String> set) {
    boolean damages = fields.one("damages", Rule.trueOrFalse(), false);
    if (fields.node("loses").isPresent()) {
      return documented(
          fields.required("loses", LossByCrash::amount),
          damages,
          fields.required("source", Rule.text()));
    }
    String name = fields.required("system", Rule.text());
    StorageSystem system =
        systems
            .named(name)
            .orElseThrow(() ->
                new UsageException(
                    fields.placeOf("system"),
                    "unknown system '%s'; %s, or specify 'loses' and 'source'"
                        .formatted(name, systems.hint(name).replace("?", ""))));
    DurabilitySetting explained =
        explained(system, set)
            .orElseThrow(() ->
                new UsageException(
                    fields.placeOf("set"),
                    "'ackmark explain %s' does not list this setting, so its documented data loss is unknown; specify 'loses' and 'source'"
                        .formatted(name)));
    return documented(
        explained.loses().power(),
        damages || explained.damages(),
        fields.one("source", Rule.text(), explained.source()));
  }

  /** Returns the most specific setting that applies. */
  private static Optional<DurabilitySetting> explained(
      StorageSystem system, Map<String, String> set) {
    return system.settings().stream()
        .filter(each -> each.appliesTo(set))
        .max(Comparator.comparingInt(each -> each.set().size()))
        .or(() -> completed(system, set));
  }

  /**
   * Returns a setting that has further names, if the loss is the same whatever their values are.
   */
  private static Optional<DurabilitySetting> completed(
      StorageSystem system, Map<String, String> set) {
    Map<String, String> known = new HashMap<>(set);
    known
        .keySet()
        .removeIf(
            name -> system.settings().stream().noneMatch(each -> each.set().containsKey(name)));
    List<DurabilitySetting> fitting =
        system.settings().stream()
            .filter(each -> !known.isEmpty() && each.set().entrySet().containsAll(known.entrySet()))
            .toList();
    boolean alike = fitting.stream().map(each -> each.loses().power()).distinct().count() == 1;
    return fitting.stream().filter(_ -> alike).findFirst();
  }

  private static DocumentedLoss documented(String text, boolean damages, String source) {
    return DocumentedLoss.of(text, LossByCrash.bound(text), damages, source);
  }
}
