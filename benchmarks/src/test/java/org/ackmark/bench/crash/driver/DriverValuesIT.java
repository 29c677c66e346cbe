package org.ackmark.bench.crash.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.ackmark.bench.machine.Compression;
import org.ackmark.bench.trace.pause.CallGate;
import org.ackmark.results.text.Shell;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DriverValuesIT {
  private final Driver driver =
      Driver.of(
          Shell.quoted(Path.of("drivers", "renamed-files").toAbsolutePath().toString()),
          "",
          DriverGuarantee.POWER,
          Driver.UNLESS_HUNG);

  @TempDir Path folder;

  @Test
  void shouldNotStoreValuesThatCompress() throws IOException, InterruptedException {
    RunLength length = new RunLength(50, 0, 60_000_000_000L);
    driver.run(folder, new OperationHistory(Map.of()), length, CallGate.OPEN, () -> {});
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (int key = 0; key < 50; key++) {
      Files.copy(folder.resolve("k" + key), all);
    }
    assertFalse(Compression.shrinks(all.toByteArray()));
    assertFalse(values().containsValue("(torn)"));

    Files.write(folder.resolve("k0"), Arrays.copyOf(all.toByteArray(), 512));
    assertEquals("(torn)", values().get("k0"));
  }

  @Test
  void shouldNotCallTheValuesOfAKeptStateTorn() throws IOException {
    Files.writeString(folder.resolve("short"), "v10");
    Files.writeString(folder.resolve("repeated"), "v11.".repeat(256));
    Files.writeString(folder.resolve("half"), "v12.".repeat(128));
    assertEquals(Map.of("short", "v10", "repeated", "v11", "half", "(torn)"), values());
  }

  @ParameterizedTest
  @ValueSource(strings = {"sqlite", "postgresql", "redis"})
  void shouldNotLetTheValuesOfComparedSystemsDiffer(String name) throws IOException {
    assertEquals(valueCode("renamed-files"), valueCode(name));
  }

  private static String valueCode(String name) throws IOException {
    String code = Files.readString(Path.of("drivers", name));
    return code.substring(code.indexOf("def padded"), code.indexOf("(torn)"));
  }

  private Map<String, String> values() throws IOException {
    return new KeyProtocol(driver).check(folder).values();
  }
}
