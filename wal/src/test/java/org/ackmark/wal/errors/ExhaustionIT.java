package org.ackmark.wal.errors;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.wal.ChildJvm;
import org.ackmark.wal.Harness.Home;
import org.ackmark.wal.Variant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The JVM itself throws the errors, so it is another JVM. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ExhaustionIT {
  @TempDir private Path directory;

  @BeforeEach
  void requireDirectWrites() throws IOException {
    Home.POSIX.disk(directory, Variant.GROUP_DIRECT);
  }

  private String run(String... own) throws Exception {
    List<String> flags = new ArrayList<>(List.of(own));
    flags.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-XX:+UseSerialGC"));
    return ChildJvm.run(Exhaustion.class, directory, flags);
  }

  /** The log is interpreted, so that each call is a frame in which the stack can end. */
  @Test
  void shouldWorkOrFailForGoodWhereverTheStackOverflows() throws Exception {
    String output =
        run(
            "-Dfull=stack",
            "-Xss256k",
            "-XX:TieredStopAtLevel=1",
            "-XX:CompileCommand=exclude,org.ackmark.wal.commit.*::*",
            "-XX:CompileCommand=exclude,*::overflow");
    assertTrue(output.matches("(?s).*kept its promises, failures=[1-9]\\d*\n"), output);
  }

  @Test
  void shouldWorkOrFailForGoodWhenTheHeapIsFullForAMoment() throws Exception {
    String output = run("-Dfull=heap", "-Xmx16m", "-XX:TieredStopAtLevel=1");
    assertTrue(output.matches("(?s).*kept its promises, failures=\\d+\n"), output);
  }
}
