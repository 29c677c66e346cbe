package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.cli.Program;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.run.DiskFolder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("quick")
class TuneCommandIT {
  /** The command needs its own JVM, because its time limit counts from the start of the JVM. */
  @Test
  void shouldRecommendNothingIfOneSyncExceedsTheObjective() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      folder.assumeDurableSyncs();
      Path out = folder.path().resolve("out");
      Process tune =
          Program.start(
              "tune",
              "--slo=p50<1us",
              "--rate=2k/s",
              "--lose=nothing",
              "--allow-busy",
              "--dir=" + folder.path().resolve("data"),
              "--out=" + out);
      String output = Program.rest(tune);

      assertEquals(ExitCode.NOT_MET.code(), tune.waitFor(), output);
      assertTrue(output.contains("This disk is too slow for p50<1us"), output);
      assertFalse(Files.exists(out.resolve("tuned.yaml")), output);
      Invocation again = Invocation.of("report", out.toString(), "--format", "text");
      assertTrue(again.out().contains("This disk is too slow for p50<1us"), again::err);
      assertTrue(Files.exists(out.resolve("report.html")), output);
    }
  }
}
