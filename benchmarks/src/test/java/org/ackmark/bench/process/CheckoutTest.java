package org.ackmark.bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckoutTest {
  @ParameterizedTest
  @CsvSource({
    "app/ackmark.jar, true",
    "benchmarks/target/launcher/ackmark.jar, true",
    "copy/ackmark.jar, false",
    "copy/app/ackmark.jar, false"
  })
  void shouldNotTakeAnyDirectoryAboveTheJarForItsHome(String jar, boolean home, @TempDir Path top)
      throws IOException {
    Files.createFile(top.resolve("ackmark"));
    assertEquals(Optional.of(top).filter(_ -> home), Checkout.homeOf(top.resolve(jar)));
  }
}
