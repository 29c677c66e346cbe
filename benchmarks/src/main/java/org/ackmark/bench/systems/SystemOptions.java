package org.ackmark.bench.systems;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ackmark.bench.input.UsageException;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The parameters that name a system and one of its settings. */
final class SystemOptions {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "SYSTEM",
      description = "The system, such as postgresql; ackmark explain lists them all.")
  private String system;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "SETTING",
      description = "The setting: a name such as fsync, or with its value: fsync=off.")
  private String setting;

  @Option(
      names = "--file",
      description =
          "Also use the systems in this YAML file; benchmarks/docs/system-files.md describes its"
              + " format.")
  private Path file;

  Systems systems() {
    return file == null ? Systems.embedded() : Systems.embedded().with(file);
  }

  /** Returns the system that was named; empty if none was. */
  Optional<StorageSystem> system() {
    Optional<StorageSystem> named = system == null ? Optional.empty() : systems().named(system);
    if (system != null && named.isEmpty()) {
      throw new UsageException("unknown system '%s'; %s".formatted(system, systems().hint(system)));
    }
    return named;
  }

  /** Returns the system with only the settings that were named; with all if none was. */
  StorageSystem selected(StorageSystem whole) {
    if (setting == null) {
      return whole;
    }
    StorageSystem selected = whole.about(setting);
    if (selected.empty()) {
      throw new UsageException(
          "%s has no setting '%s'; %s".formatted(whole.name(), setting, whole.hint(setting)));
    }
    return selected;
  }

  /** Returns the one setting that was named, or the system's default. */
  DurabilitySetting one(StorageSystem whole) {
    if (setting == null) {
      return whole.usual();
    }
    List<DurabilitySetting> named = selected(whole).settings();
    if (named.isEmpty() || (named.size() > 1 && !setting.contains("="))) {
      String values =
          named.stream()
              .map(each -> setting + "=" + each.valueOf(setting))
              .distinct()
              .collect(Collectors.joining(", "));
      throw new UsageException(
          "'%s' does not name a single setting of %s; add a value: %s"
              .formatted(
                  setting, whole.name(), named.isEmpty() ? "ackmark explain shows them" : values));
    }
    return named.getFirst();
  }
}
