package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class TestedLogTest {
  @Test
  void shouldWriteAndReadTheLogOfAKeptStateLikeTheRelease() throws IOException {
    List<TestedLog> logs =
        List.of(TestedLog.of(WalOptions.of(Variant.ASYNC)), TestedLog.foreign("plain-file"));
    List<String> released =
        Files.readAllLines(Path.of("src/test/resources/released/tested-logs.jsonl"));
    JsonMapper json = new JsonMapper();
    assertEquals(logs.size(), released.size());
    for (int i = 0; i < logs.size(); i++) {
      assertEquals(released.get(i), json.writeValueAsString(logs.get(i)));
      TestedLog read = json.readValue(released.get(i), TestedLog.class);
      assertEquals(logs.get(i), read);
      assertEquals(read.label(), read.spec().name());
    }
  }
}
