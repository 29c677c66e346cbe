package org.ackmark.bench.systems;

import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.input.UsageException;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command-line arguments that select a storage system and one of its durability settings. */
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
      description = "A setting name with an optional value, such as fsync or fsync=off.")
  private String setting;

  @Option(
      names = "--file",
      description =
          "Also use the systems in this YAML file; benchmarks/docs/system-files.md describes its"
              + " format.")
  private Path file;

  /** Returns whether a system, or a file of systems, was named. */
  boolean given() {
    return system != null || file != null;
  }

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
    return setting == null ? whole : SettingName.parse(setting).select(whole);
  }

  /** Returns the one setting that was named, or the system's default. */
  DurabilitySetting one(StorageSystem whole) {
    return setting == null ? whole.usual() : SettingName.parse(setting).one(whole);
  }
}
