package org.ackmark.bench.systems;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.input.NearestName;
import org.ackmark.results.Labelled;

/**
 * Describes a storage system, such as PostgreSQL or Kafka, and its durability settings. Immutable.
 *
 * @param note clarifies which product is meant if several have the same name; absent otherwise
 * @param version the version that this description applies to
 * @param source the documentation or source code that this description is based on
 * @param configuredIn where the system is configured, such as a file name
 * @param requires its published disk requirement; absent if there is none
 * @param settings its durability settings, exactly one of which is the default
 * @param grouping the settings that let more commits share a sync
 * @param traps behaviour that often surprises users
 */
@RecordBuilder
record StorageSystem(
    String name,
    List<String> aliases,
    String note,
    String version,
    String source,
    String configuredIn,
    Writes writes,
    Requirement requires,
    List<DurabilitySetting> settings,
    List<Remark> grouping,
    List<Remark> traps)
    implements StorageSystemBuilder.With {

  StorageSystem {
    aliases = List.copyOf(aliases);
    settings = List.copyOf(settings);
    grouping = List.copyOf(grouping);
    traps = List.copyOf(traps);
  }

  /**
   * The write of one commit.
   *
   * @param file whether the file's blocks are overwritten, reserved or new
   * @param source where this is stated; absent if nowhere
   */
  record Writes(int sizeBytes, FileUse file, String source, Evidence evidence) {}

  /**
   * A system's published disk requirement.
   *
   * @param slo limits for the time of a write with its sync
   * @param source where it is stated
   * @param syncsPerSecond minimum rate of writes with a sync, one after another; absent if none
   * @param further what else is required, which a check does not test; absent if nothing
   */
  record Requirement(String slo, String source, Integer syncsPerSecond, String further) {}

  Stream<String> names() {
    return Stream.concat(Stream.of(name), aliases.stream());
  }

  /** Returns a copy with only the statements about {@code setting}. */
  StorageSystem about(SettingName setting) {
    return with()
        .settings(settings.stream().filter(setting::matches).toList())
        .grouping(grouping.stream().filter(setting::isMentionedIn).toList())
        .traps(traps.stream().filter(setting::isMentionedIn).toList())
        .build();
  }

  String hint(String setting) {
    List<String> names = settings.stream().flatMap(DurabilitySetting::names).distinct().toList();
    return NearestName.hint(setting, names);
  }

  boolean empty() {
    return settings.isEmpty() && grouping.isEmpty() && traps.isEmpty();
  }

  DurabilitySetting usual() {
    return settings.stream().filter(DurabilitySetting::usual).findFirst().orElseThrow();
  }

  /** The state of a log file's blocks when a commit writes them. */
  enum FileUse implements Labelled {
    OVERWRITTEN,
    /** They were reserved, but never written. */
    RESERVED,
    /** They are not allocated yet. */
    GROWING;
  }

  /**
   * A further fact about a system. Immutable.
   *
   * @param source source of the fact; absent if there is none
   */
  record Remark(String text, String source, Evidence evidence) {

    boolean mentions(String name) {
      return Arrays.asList(text.split("[^A-Za-z0-9_.-]+")).contains(name);
    }

    String sourced() {
      String from = evidence.of(source);
      return from.isEmpty() ? text : text + " [" + from + "]";
    }
  }
}
