package org.ackmark.wal.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.wal.ChildJvm;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The messages for a project that takes the log as a library, but not its flags. */
class JvmFlagsIT {
  /** As a later Java does by itself. */
  private static final String WITHOUT_UNSAFE = "--sun-misc-unsafe-memory-access=deny";

  private static final String START = "mapped files need a JVM that was started with ";

  /** They keep the JVM quiet and quick, and change nothing else. */
  private static final List<String> USUAL =
      List.of("--enable-native-access=ALL-UNNAMED", "-XX:TieredStopAtLevel=1");

  @TempDir private Path directory;

  @Test
  void shouldNameEveryFlagThatMappedFilesLack() throws Exception {
    String refused = run(Stream.of(WITHOUT_UNSAFE));
    List<String> refusals = refused.lines().filter(line -> line.startsWith(START)).toList();

    assertEquals(2, refusals.size(), refused);
    assertEquals(refusals.getFirst(), refusals.getLast());
    String[] named = refusals.getFirst().substring(START.length()).split(" ");
    assertEquals(3, named.length, refusals::toString);
    String output = run(Stream.concat(Stream.of(WITHOUT_UNSAFE), Arrays.stream(named)));
    assertTrue(
        output.endsWith("committed 1\ncommitted 2\n"), output); // the library warns of others
  }

  @Test
  void shouldNameTheArtifactThatBringsAMissingLibrary() throws Exception {
    String classPath =
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !Path.of(entry).getFileName().toString().startsWith("chronicle"))
            .collect(Collectors.joining(File.pathSeparator));

    String output = ChildJvm.run(MappedLog.class, directory, USUAL, classPath);

    long refusals =
        output
            .lines()
            .filter(line -> line.contains("add a dependency on org.ackmark:ackmark-wal-mmap"))
            .count();
    assertEquals(2, refusals, output);
  }

  private String run(Stream<String> flags) throws Exception {
    return ChildJvm.run(MappedLog.class, directory, Stream.concat(USUAL.stream(), flags).toList());
  }
}
