package org.ackmark.bench.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContributorPagesTest {
  private static final Path ROOT = Path.of("..");
  private static final Pattern CLASS = Pattern.compile("(?:`|test='?)([A-Z][a-z]\\w+)");

  @ParameterizedTest
  @ValueSource(strings = {"ARCHITECTURE.md", "CONTRIBUTING.md"})
  void shouldNotNameAClassThatIsGone(String page) throws IOException {
    assertEquals(List.of(), unknownClasses(Files.readString(ROOT.resolve(page))));
  }

  @Test
  void shouldReportAClassThatIsGone() throws IOException {
    assertEquals(List.of("Gone", "GoneIT"), unknownClasses("`Wal` and `Gone`: -Dit.test=GoneIT"));
  }

  private static List<String> unknownClasses(String text) throws IOException {
    Set<String> files = new HashSet<>();
    for (String module :
        List.of("wal", "wal/powerloss", "quorum", "quorum/ratis", "results", "benchmarks")) {
      try (Stream<Path> all = Files.walk(ROOT.resolve(module).resolve("src"))) {
        all.forEach(file -> files.add(file.getFileName().toString()));
      }
    }
    return CLASS
        .matcher(text)
        .results()
        .map(match -> match.group(1))
        .filter(name -> !files.contains(name + ".java"))
        .toList();
  }
}
