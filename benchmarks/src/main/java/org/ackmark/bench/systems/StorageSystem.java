package org.ackmark.bench.systems;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ackmark.bench.input.NearestName;
import org.ackmark.results.judge.watch.FileFamily.Blocks;
import org.ackmark.results.text.Shell;

/**
 * Describes a storage system, such as PostgreSQL or Kafka, and its durability settings. Immutable.
 *
 * @param note clarifies which product is meant if several have the same name; absent otherwise
 * @param version the version that this description applies to
 * @param source the documentation or source code that this description is based on
 * @param configuredIn where the system is configured, such as a file name
 * @param see the vendor's page on changing the settings; absent if none is known
 * @param warning what can go wrong when the settings of a system with data change; may be absent
 * @param requires its published disk requirement; absent if there is none
 * @param defaults the defaults that the default setting does not give. A key may hold several names
 *     of one parameter, as in {@code j or journal}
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
    String see,
    String warning,
    Writes writes,
    Requirement requires,
    Map<String, String> defaults,
    List<DurabilitySetting> settings,
    List<Remark> grouping,
    List<Remark> traps)
    implements StorageSystemBuilder.With {

  StorageSystem {
    aliases = List.copyOf(aliases);
    defaults = Collections.unmodifiableMap(new LinkedHashMap<>(defaults));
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
  record Writes(int sizeBytes, Blocks file, String source, Evidence evidence) {}

  /**
   * A system's published disk requirement.
   *
   * @param slo limits for the time of a write with its sync
   * @param source where it is stated
   * @param syncsPerSecond minimum rate of writes with a sync, one after another; absent if none
   * @param heavySyncsPerSecond the rate that is advised for a heavy load; absent if none
   * @param further what else is required, which a check does not test; absent if nothing
   */
  record Requirement(
      String slo,
      String source,
      Integer syncsPerSecond,
      Integer heavySyncsPerSecond,
      String further) {}

  Stream<String> names() {
    return Stream.concat(Stream.of(name), aliases.stream());
  }

  /** Returns its name for a command line. */
  String shortName() {
    String word = names().filter(each -> !each.contains(" ")).findFirst().orElse(name);
    return Shell.word(word.toLowerCase(Locale.ROOT));
  }

  String hint(String setting) {
    List<String> names = settings.stream().flatMap(DurabilitySetting::names).distinct().toList();
    List<String> keys =
        settings.stream().flatMap(it -> it.set().keySet().stream()).distinct().toList();
    return NearestName.hint(setting, NearestName.of(setting, names).isPresent() ? names : keys);
  }

  /** Returns all names of the parameter that a setting calls {@code key}. */
  Stream<String> namesOf(String key) {
    return Stream.concat(
        DurabilitySetting.names(key),
        defaults.keySet().stream()
            .map(StorageSystem::synonyms)
            .filter(it -> it.contains(key))
            .flatMap(List::stream));
  }

  /** Returns the value in {@link #defaults} of the parameter with a name that a test accepts. */
  Optional<String> listedDefault(Predicate<String> name) {
    return defaults.keySet().stream()
        .filter(key -> synonyms(key).stream().anyMatch(name))
        .findFirst()
        .map(defaults::get);
  }

  private static List<String> synonyms(String key) {
    return List.of(key.split(" or "));
  }

  /**
   * Returns whether a test with this title says what a setting loses. It does not if it also sets
   * the parameters by which another setting differs from this one.
   */
  boolean isTestOf(String title, DurabilitySetting setting) {
    return setting.isPartOf(title)
        && settings.stream()
            .filter(it -> it.set().size() > setting.set().size() && setting.appliesTo(it.set()))
            .noneMatch(
                it -> it.set().keySet().stream().allMatch(name -> title.contains(name + " = ")));
  }

  DurabilitySetting usual() {
    return settings.stream().filter(DurabilitySetting::usual).findFirst().orElseThrow();
  }

  /**
   * A further fact about a system. Immutable.
   *
   * @param source source of the fact; absent if there is none
   */
  record Remark(String text, String source, Evidence evidence) {

    Stream<String> words() {
      return Stream.of(text.split("[^A-Za-z0-9_.-]+")).map(word -> word.replaceFirst("\\.$", ""));
    }

    String sourced() {
      String from = evidence.of(source);
      return from.isEmpty() ? text : text + " [" + from + "]";
    }
  }
}
