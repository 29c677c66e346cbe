package org.ackmark.bench.crash.cause;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadFilesTest {
  /** A crash whose recovery passes; nothing else is asked of it. */
  private static final Crash PASSING =
      (Crash)
          Proxy.newProxyInstance(
              Crash.class.getClassLoader(), new Class<?>[] {Crash.class}, (_, _, _) -> true);

  @Test
  void shouldNotTakeAnEmptyFileThatIsSkippedForHarmless(@TempDir Path folder) throws IOException {
    Path index = Files.writeString(folder.resolve("index"), "1");
    Files.writeString(folder.resolve("notes"), "1");
    Crash crash =
        (Crash)
            Proxy.newProxyInstance(
                Crash.class.getClassLoader(),
                new Class<?>[] {Crash.class},
                (_, _, _) -> Files.deleteIfExists(index));
    ReadFiles reads = new ReadFiles();

    assertTrue(reads.passes(crash, folder, List.of("index", "notes", "messages")));

    assertFalse(reads.ignores(List.of("messages")));
    assertTrue(reads.ignores(List.of("notes")));
  }

  @Test
  void shouldNotCreateAFileOutsideTheTestedDirectory(@TempDir Path folder) throws IOException {
    Path outside = Files.createDirectory(folder.resolve("outside"));
    Path directory = Files.createDirectory(folder.resolve("tested"));
    Files.createSymbolicLink(directory.resolve("linked"), outside);

    assertTrue(new ReadFiles().passes(PASSING, directory, List.of("linked/f", "own/f")));

    assertFalse(Files.exists(outside.resolve("f")));
    assertTrue(Files.exists(directory.resolve("own/f")));
  }
}
