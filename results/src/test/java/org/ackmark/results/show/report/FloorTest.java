package org.ackmark.results.show.report;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.store.RunDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FloorTest {
  private static final String SHADE = "class=\"floor\"";

  @TempDir Path folder;

  @Test
  void shouldShowNoFloorButTheOneThatTheRunHasMeasured() throws IOException {
    Path run = SampleRun.everything(folder.resolve("run"));
    String page = ParsedPage.of(run).text();
    assertTrue(page.contains(SHADE));
    assertTrue(page.contains("about " + Quantities.time(45_000)));

    Path file = run.resolve(RunDirectory.OBSERVATIONS);
    Files.writeString(file, Files.readString(file).replaceAll("\"responseFloorNs\":[\\d.]+,", ""));
    String older = ParsedPage.of(run).text();
    assertTrue(older.contains("Response time under an offered rate"));
    assertFalse(older.contains(SHADE));
    assertFalse(older.contains("Floor:"));
  }
}
