package org.ackmark.bench.jmh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.measure.Assignment;
import org.ackmark.bench.measure.ClosedLoop;
import org.ackmark.bench.measure.Trial;
import org.ackmark.bench.process.JavaCommand;
import org.ackmark.bench.subject.CopiedByte;
import org.ackmark.bench.subject.Handicap;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.store.json.PlainJson;
import org.ackmark.results.store.latency.Timing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HandicapIT {
  private static final long DELAY_NS = 100_000_000;

  /** Opens a store as a benchmark does, and returns how long a put took after the action. */
  private static long putNs(String variant, String directory, Runnable action) throws Exception {
    System.setProperty(
        "ackmark.assignment",
        PlainJson.MAPPER.writeValueAsString(
            Assignment.byHand(variant, "none", directory, 64, 1, 1, 0, 0)));

    HarnessState state = new HarnessState();
    state.openTrial(null, null, new ClosedLoop(ThreadKind.PLATFORM, 1, "store-put"));
    try (Trial trial = state.trial()) {
      action.run();
      return trial.measure(trial.load(), 0, false).times(Timing.SERVICE).maxNs();
    }
  }

  /** Puts one value in a JVM with a handicap, and prints how long that took. */
  static final class SlowedStore {
    public static void main(String[] arguments) throws Exception {
      System.out.println(putNs("sync", arguments[0], () -> {}));
    }
  }

  /** Puts one value in a JVM with a handicap, and prints which byte was copied in addition. */
  static final class CopyingStore {
    public static void main(String[] arguments) throws Exception {
      putNs("memory", arguments[0], () -> CopiedByte.setSource((byte) 7));
      System.out.println(CopiedByte.target());
    }
  }

  @Test
  void shouldSlowTheSyncsOfAStoreToo(@TempDir Path folder) throws IOException {
    String tookNs = printed("syncDelay=100ms", SlowedStore.class, folder);
    assertTrue(Long.parseLong(tookNs) >= DELAY_NS, tookNs);
  }

  @Test
  void shouldCopyMoreForEachPutIntoAStoreToo(@TempDir Path folder) throws IOException {
    assertEquals("7", printed("appendCopy=4KiB", CopyingStore.class, folder));
  }

  private static String printed(String text, Class<?> program, Path folder) throws IOException {
    Handicap handicap = Handicap.parse(text);
    List<String> flags =
        Stream.concat(JavaCommand.inherited().stream(), Stream.of(handicap.jvmArgument())).toList();
    Process jvm =
        new ProcessBuilder(JavaCommand.of(flags, program.getName(), List.of(folder.toString())))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    return new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
  }
}
