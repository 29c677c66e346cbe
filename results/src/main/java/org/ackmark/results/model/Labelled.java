package org.ackmark.results.model;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** An enum constant with a lowercase label for use in files, tables and command-line options. */
public interface Labelled {
  String name();

  /** Returns the name in lowercase, with dashes: {@code runner-up}. */
  @JsonValue
  default String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
