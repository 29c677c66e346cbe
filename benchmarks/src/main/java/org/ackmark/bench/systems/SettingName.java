package org.ackmark.bench.systems;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.ackmark.bench.input.NearestName;
import org.ackmark.bench.input.UsageException;

/**
 * A storage system setting as given on the command line: {@code fsync}, {@code fsync=off}, or a
 * comma-separated list. Immutable.
 */
record SettingName(List<Part> parts) {
  /** The value that stands for any whole number above 1. */
  private static final String ABOVE_ONE = "N (N > 1)";

  SettingName {
    parts = List.copyOf(parts);
  }

  /**
   * One name.
   *
   * @param value null if any value will do
   */
  record Part(String name, String value) {

    boolean matches(DurabilitySetting setting) {
      return value == null
          ? setting.names().anyMatch(name::equalsIgnoreCase)
          : setting.valuesOf(name).anyMatch(this::fits);
    }

    private boolean fits(String known) {
      return value.equalsIgnoreCase(known)
          || (known.equals(ABOVE_ONE) && value.matches("0*(?:[2-9]|[1-9][0-9]+)"));
    }
  }

  /** Parses a name. Names and values may hold commas, so only the last before a name separates. */
  static SettingName parse(String text) {
    List<Part> parts = new ArrayList<>();
    String rest = text;
    while (true) {
      int sign = rest.indexOf('=');
      int comma = rest.lastIndexOf(',', rest.indexOf('=', sign + 1));
      if (comma <= sign) {
        parts.add(part(rest));
        return new SettingName(parts);
      }
      parts.add(part(rest.substring(0, comma)));
      rest = rest.substring(comma + 1);
    }
  }

  private static Part part(String text) {
    String[] sides = text.split("=", 2);
    return new Part(sides[0].strip(), sides.length == 1 ? null : sides[1].strip());
  }

  boolean matches(DurabilitySetting setting) {
    return parts.stream().allMatch(part -> part.matches(setting));
  }

  boolean isMentionedIn(StorageSystem.Remark remark) {
    return parts.stream().anyMatch(part -> remark.mentions(part.name()));
  }

  /**
   * Returns the system with only the statements about this.
   *
   * @throws UsageException if a name or a value is unknown
   */
  StorageSystem select(StorageSystem system) {
    parts.forEach(part -> requireKnown(system, part));
    StorageSystem selected = system.about(this);
    if (parts.size() > 1 && selected.settings().isEmpty()) {
      throw new UsageException(
          "unknown combination of %s settings; ackmark explain lists the known combinations"
              .formatted(system.name()));
    }
    return selected;
  }

  /**
   * Returns the first setting that has these values.
   *
   * @throws UsageException if there is none, or if a name without a value fits several
   */
  DurabilitySetting one(StorageSystem system) {
    List<DurabilitySetting> named = select(system).settings();
    Part first = parts.getFirst();
    if (named.isEmpty()) {
      throw new UsageException(
          "'%s' of %s can't be checked; ackmark explain lists the supported settings"
              .formatted(first.name(), system.name()));
    }
    if (named.size() > 1 && first.value() == null) {
      throw new UsageException(
          "'%s' matches several settings of %s; add a value: %s"
              .formatted(
                  first.name(),
                  system.name(),
                  values(system, first.name()).stream()
                      .map(value -> first.name() + "=" + value)
                      .collect(Collectors.joining(", "))));
    }
    return named.getFirst();
  }

  private static void requireKnown(StorageSystem system, Part part) {
    List<String> values = values(system, part.name());
    if (values.isEmpty() && system.about(new SettingName(List.of(part))).empty()) {
      throw new UsageException(
          "%s has no setting '%s'; %s"
              .formatted(system.name(), part.name(), system.hint(part.name())));
    }
    if (!values.isEmpty() && system.settings().stream().noneMatch(part::matches)) {
      String value = part.value() == null ? "" : part.value();
      throw new UsageException(
          "'%s' of %s has no known value '%s'; known values are %s%s"
              .formatted(
                  part.name(),
                  system.name(),
                  value,
                  String.join(", ", values),
                  NearestName.of(value, values)
                      .filter(_ -> value.length() > 1) // one digit is no misspelling of another
                      .map(nearest -> "; did you mean '" + nearest + "'?")
                      .orElse("")));
    }
  }

  private static List<String> values(StorageSystem system, String name) {
    return system.settings().stream().flatMap(each -> each.valuesOf(name)).distinct().toList();
  }
}
