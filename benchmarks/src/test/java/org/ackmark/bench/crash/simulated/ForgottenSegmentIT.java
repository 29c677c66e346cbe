package org.ackmark.bench.crash.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.ackmark.bench.process.Tool;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForgottenSegmentIT {
  private static final Path WRITER =
      Path.of("../wal/src/main/java/org/ackmark/wal/segment/SegmentWriter.java");

  @Test
  void shouldCatchALogThatDoesNotSyncAFullSegment(@TempDir Path folder) throws Exception {
    assertEquals("[false, false]", broken());
    Path source =
        Files.writeString(
            folder.resolve(WRITER.getFileName()),
            Files.readString(WRITER).replace("unsynced.add(file);", ""));
    String classes = folder + ":" + System.getProperty("java.class.path");
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                null,
                null,
                "-proc:none",
                "-cp",
                classes,
                "-d",
                folder.toString(),
                source.toString()));
    String java = System.getProperty("java.home") + "/bin/java";
    String output =
        Tool.of(
                List.of(java, "@../jvm.options", "-cp", classes, getClass().getName()),
                Duration.ofMinutes(2))
            .run();
    assertTrue(output.contains("[true, true]"), output);
  }

  public static void main(String[] args) throws Exception {
    System.out.println(broken());
  }

  private static String broken() throws Exception {
    LogSpec alone = LogSpec.of(WalOptions.of(Variant.GROUP));
    List<Boolean> broken = new ArrayList<>();
    for (LogSpec log : List.of(alone, alone.on(Replication.labelled("log-3-2-2-synced")))) {
      broken.add(
          new ReplicaLab(7)
              .crash(List.of(TestedReplicas.store(log))).stream().anyMatch(ReplicaLoss::broken));
    }
    return broken.toString();
  }
}
