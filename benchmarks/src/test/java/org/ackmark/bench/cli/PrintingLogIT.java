package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.process.OwnLogSource;
import org.ackmark.bench.run.DiskFolder;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.JsonReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A correct log that prints to the process's standard output, as native libraries do. */
@Timeout(300)
class PrintingLogIT {
  private static final String BANNER = "engine ready";

  @Test
  void bannerThatBreaksTheMessagesOfACrashTest() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      requireUndisturbed(folder, "crash", "--class", "kill", "--states", "2");
    }
  }

  @Test
  void bannerThatHidesTheAnswerOfAWorker() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      requireUndisturbed(
          folder, "load --rate 100/s --time 200ms --warm-up 100ms --allow-busy".split(" "));
    }
  }

  private static void requireUndisturbed(DiskFolder folder, String... command) throws Exception {
    Path out = folder.path().resolve("out");
    Path json = folder.path().resolve("printed.json");
    Path errors = folder.path().resolve("errors.txt");
    List<String> words = new ArrayList<>(List.of(command));
    words.addAll(List.of("--log-path", printingLog(folder).toString(), "--variant", "my-log"));
    words.addAll(List.of("--json", "--dir", folder.path() + "/data", "--out", out.toString()));

    Program.builder(words)
        .redirectOutput(json.toFile())
        .redirectError(errors.toFile())
        .start()
        .waitFor();

    String said = Files.readString(errors);
    assertTrue(said.contains(BANNER), said); // the control: the log did print
    assertEquals(RunStatus.COMPLETE, RunDirectory.open(out).run().status(), said);
    assertFalse(JsonReader.tree(json).isEmpty());
  }

  /** The banner has no line end, so that it would be joined to the next message. */
  private static Path printingLog(DiskFolder folder) throws IOException {
    String opening = "return new OneFile(directory);";
    String print =
        "new java.io.FileOutputStream(java.io.FileDescriptor.out).write(\"%s\".getBytes());"
            .formatted(BANNER);
    return OwnLogSource.template()
        .with(opening, print + opening)
        .compile(folder.path().resolve("log"));
  }
}
