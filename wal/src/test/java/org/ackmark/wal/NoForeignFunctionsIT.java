package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.ackmark.wal.io.FileMethod;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Where foreign functions are refused, or those of Linux don't exist, half of the variants work.
 */
class NoForeignFunctionsIT {
  private static final List<FileMethod> WORKING = List.of(FileMethod.FDATASYNC, FileMethod.FSYNC);

  @TempDir private Path directory;

  @Test
  void shouldKeepLogsThroughTheChannelsOfTheJdk() throws Exception {
    String said =
        ChildJvm.run(
            PortableLogs.class,
            directory,
            List.of("--illegal-native-access=deny", "-XX:TieredStopAtLevel=1"));

    assertEquals(
        Arrays.stream(Variant.values())
            .map(v -> v.label() + " " + expected(v) + "\n")
            .collect(Collectors.joining()),
        said);
  }

  private static String expected(Variant variant) {
    if (variant == Variant.MEMORY) {
      return "held 100";
    }
    return WORKING.contains(variant.fileMethod()) ? "replayed to 100" : "refused";
  }
}
