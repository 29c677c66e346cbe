package org.ackmark.results.model;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The format version of a run's files, such as {@code 1.0}. It is stored in {@code run.json} and
 * applies to the whole directory.
 *
 * <p>A minor version adds optional fields. A major version changes the meaning of existing fields,
 * so files of another major version are rejected.
 *
 * @param major changes when old files would be misread
 * @param minor changes when fields are added
 */
public record SchemaVersion(int major, int minor) {
  /** The version that this build writes. */
  public static final SchemaVersion CURRENT = new SchemaVersion(1, 11);

  private static final Pattern FORM = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})");

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public static SchemaVersion parse(String text) {
    Matcher matcher = FORM.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "schemaVersion \"" + text + "\" is not of the form major.minor");
    }
    return new SchemaVersion(
        Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2)));
  }

  public boolean readable() {
    return major == CURRENT.major;
  }

  /** Returns whether files of this version may hold fields that this build does not know. */
  public boolean newer() {
    return major == CURRENT.major && minor > CURRENT.minor;
  }

  @JsonValue
  @Override
  public String toString() {
    return major + "." + minor;
  }
}
