package org.ackmark.bench.run;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ackmark.wal.Variant;
import org.ackmark.wal.io.FileMethod;

/**
 * Lists the log variants that work on platforms where native Linux system calls are unavailable.
 */
final class PortableVariants {
  private PortableVariants() {}

  /** Returns a sentence that names them and gives the reason; empty if all variants work. */
  static Optional<String> sentence() {
    return FileMethod.DSYNC.missing().map(PortableVariants::sentence);
  }

  static String sentence(String why) {
    return Arrays.stream(Variant.values())
        .filter(variant -> variant.fileMethod() == null || variant.fileMethod().portable())
        .map(Variant::label)
        .collect(
            Collectors.joining(
                ", ",
                "only these variants work here: ",
                "; any other is unavailable, because " + why));
  }
}
