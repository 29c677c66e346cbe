package org.ackmark.powerloss;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * While the power stays on, files behave as those of the JDK's own file system on Linux. {@code
 * -Dseed=} sets the first seed, and {@code -Dpowerloss.runs=} the number of sequences.
 */
@EnabledOnOs(OS.LINUX)
class DefaultProviderTest {
  private static final long SEED = Long.getLong("seed", 0);
  private static final int RUNS = Integer.getInteger("powerloss.runs", 100);
  private static final int STEPS = 120;

  @TempDir Path real;
  private final Set<RandomStep.Kind> succeeded = EnumSet.noneOf(RandomStep.Kind.class);
  private final Set<String> outcomes = new TreeSet<>();

  @Test
  @Tag("deep")
  void shouldGiveTheSameResultsAndExceptions() throws IOException {
    compare(UnaryOperator.identity());
    assertEquals(EnumSet.allOf(RandomStep.Kind.class), succeeded);
    assertTrue(
        outcomes.containsAll(List.of("DirectoryNotEmptyException", "ClosedByInterruptException"))
            && outcomes.size() >= 15,
        "kinds of outcomes: " + outcomes);
  }

  @Test
  void shouldNoticeAFileSystemThatDropsDotsWithoutLooking() {
    AssertionError failure = assertThrows(AssertionError.class, () -> compare(Path::normalize));
    assertTrue(failure.getMessage().startsWith("seed="), failure.getMessage());
  }

  private void compare(UnaryOperator<Path> defect) throws IOException {
    Path probe = Files.createFile(real.resolve("probe"));
    boolean asRoot = Files.isReadable(Files.setPosixFilePermissions(probe, Set.of()));
    for (long seed = SEED; seed < SEED + RUNS; seed++) {
      Path top = Files.createDirectory(real.toRealPath().resolve("run" + seed));
      Path twin = Files.createDirectories(new PowerLossFileSystem().getPath(top.toString()));
      try (Side expected = new Side(top, UnaryOperator.identity());
          Side actual = new Side(twin, defect)) {
        compare(seed, asRoot, expected, actual);
      }
    }
  }

  private void compare(long seed, boolean asRoot, Side expected, Side actual) throws IOException {
    RandomGenerator random = new SplittableRandom(seed);
    List<RandomStep> steps = new ArrayList<>();
    Supplier<String> where = () -> "seed=" + seed + " after, latest first, " + steps.reversed();
    for (int i = 0; i < STEPS; i++) {
      RandomStep step = new RandomStep(random, asRoot);
      steps.add(step);
      String outcome = step.outcome(expected);
      assertEquals(outcome, step.outcome(actual), where);
      if (outcome.startsWith("returns")) {
        succeeded.add(step.kind);
      } else {
        outcomes.add(outcome);
      }
    }
    assertEquals(expected.tree(), actual.tree(), where);
  }

  @Test
  void shouldTakePathsApartAndTogetherAsOnLinux() {
    PowerLossFileSystem disk = new PowerLossFileSystem();
    List<String> texts =
        List.of(
            "", "/", "a", "/a", "a/b", "/a/b", "a//b/", ".", "..", "a/../b", "/..", "../a",
            "/a/./b", "b/c", "../..");
    for (String text : texts) {
      assertEquals(parts(Path.of(text)), parts(disk.getPath(text)), text);
      for (String other : texts) {
        assertEquals(
            together(Path.of(text), Path.of(other)),
            together(disk.getPath(text), disk.getPath(other)),
            "'" + text + "' and '" + other + "'");
      }
    }
    assertEquals(Path.of("a", "", "/b").toString(), disk.getPath("a", "", "/b").toString());
    assertEquals(Path.of("", "/b").toString(), disk.getPath("", "/b").toString());
    assertEquals(Path.of("", "b").toString(), disk.getPath("", "b").toString());
  }

  private static List<String> parts(Path path) {
    List<String> parts = new ArrayList<>();
    path.forEach(name -> parts.add(name.toString()));
    parts.add(path + " " + path.getRoot() + " " + path.getParent() + " " + path.getFileName());
    parts.add(path.normalize() + " " + path.getNameCount() + " " + path.isAbsolute());
    return parts;
  }

  private static List<String> together(Path path, Path other) {
    String way;
    try {
      way = path.relativize(other).toString();
    } catch (IllegalArgumentException e) {
      way = "none";
    }
    return List.of(
        path.resolve(other).toString(),
        path.resolveSibling(other).toString(),
        way,
        path.startsWith(other) + " " + path.endsWith(other) + " " + path.equals(other),
        "" + Integer.signum(path.compareTo(other)));
  }
}
