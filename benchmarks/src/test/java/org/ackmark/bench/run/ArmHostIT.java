package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.process.JavaCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArmHostIT {
  private static final String IMPOSSIBLE = "\0"; // no process can have it in its command line

  /** Asks a host that can't start, in a JVM with its own folder for temporary files. */
  static final class Unstartable {
    public static void main(String[] arguments) throws IOException {
      try (ArmHost host = new ArmHost(IMPOSSIBLE, List.of())) {
        System.out.println(host.run(List.of(), List.of()));
      }
    }
  }

  @Test
  void shouldLeaveNoFileBehindIfItsJvmCanNotStart(@TempDir Path folder) throws IOException {
    List<String> flags =
        Stream.concat(JavaCommand.inherited().stream(), Stream.of("-Djava.io.tmpdir=" + folder))
            .toList();
    Process jvm =
        new ProcessBuilder(JavaCommand.of(flags, Unstartable.class.getName(), List.of()))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String said = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertTrue(said.startsWith("can't communicate with the JVM that hosts JMH"), said);
    try (Stream<Path> left = Files.list(folder)) {
      assertEquals(List.of(), left.toList());
    }
  }
}
