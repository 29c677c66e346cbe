package org.ackmark.bench.run;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ackmark.wal.Variant;
import org.ackmark.wal.io.ForeignFunctions;

/** Which variants work where the log can't make system calls of its own. */
final class PortableVariants {
  private PortableVariants() {}

  /** Names them and says why there are no others; empty where all variants work. */
  static Optional<String> sentence() {
    return ForeignFunctions.missing().map(PortableVariants::sentence);
  }

  static String sentence(String why) {
    return Arrays.stream(Variant.values())
        .filter(variant -> variant.fileMethod() == null || variant.fileMethod().portable())
        .map(Variant::label)
        .collect(
            Collectors.joining(
                ", ",
                "only these variants work here: ",
                "; the others take system calls of Linux, and " + why));
  }
}
