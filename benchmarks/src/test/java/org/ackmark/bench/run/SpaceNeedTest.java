package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.OptionalLong;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.profile.ProfileReader;
import org.ackmark.bench.session.SessionOptions;
import org.junit.jupiter.api.Test;

class SpaceNeedTest {
  private static final long MIB = 1 << 20;

  /** It keeps all its records, so it needs what the observation may write. */
  @Test
  void shouldCountTheFilesOfAForeignLog() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      long without = neededBytes(folder, List.of());
      long with = neededBytes(folder, List.of(PlainFileProvider.NAME));
      assertEquals(5 * MIB * 5 / 4, with - without, "4 MiB measured, 1 MiB to warm up, padding");
    }
  }

  @Test
  void shouldNotNeedMoreSpaceForALongerWarmUp() {
    String[] longer = {"observation.warmUp=1h", "observation.warmUpBytes=1TiB"};
    assertEquals(storedBytes(), storedBytes(longer));
    assertTrue(storedBytes("log.preallocation=zero-filled") > storedBytes(), "a log that grows");
  }

  private static long storedBytes(String... overrides) {
    Profile quick = ProfileReader.read("quick", List.of(overrides));
    return quick.points().stream()
        .filter(point -> point.log().hasFiles())
        .mapToLong(point -> new LogSpace(point, quick.limits()).maxBytes())
        .sum();
  }

  private static long neededBytes(DiskFolder folder, List<String> foreignLogs) throws Exception {
    String commit = "- {benchmark: commit, threadKind: callbacks, writers: 8, recordBytes: 1KiB}\n";
    SessionOptions session =
        SessionOptions.in(folder.path()).withAllowBusy(true).withCommand(List.of("run"));
    return RunPlan.of(
            session,
            folder.profile("memory", commit),
            List.of(),
            List.of(),
            foreignLogs,
            ArmChoice.ONE,
            OptionalLong.of(1))
        .neededBytes();
  }
}
