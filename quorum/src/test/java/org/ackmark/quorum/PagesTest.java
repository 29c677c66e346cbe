package org.ackmark.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What this module's pages say of tests and files holds: what they name exists, and the list of
 * scenarios has the same IDs as the tests' comments.
 */
class PagesTest {
  private static final List<Path> SOURCES =
      List.of(
          Path.of("src/test/java"),
          Path.of("ratis/src/test/java"),
          Path.of("../wal/src/test/java"));

  private static final String LOG = "src/main/java/org/ackmark/quorum/log/package-info.java";

  private static final String SCENARIOS =
      "src/test/java/org/ackmark/quorum/scenarios/package-info.java";

  /** {@code `SomeIT`} or {@code `SomeTest.shouldDoIt`}; in Javadoc as code. */
  private static final Pattern MENTION =
      Pattern.compile("(?:`|@code[\\s*]+)(\\w+(?:Test|IT|Contract))(?:\\.(\\w+))?[`}]");

  private static final Pattern LINK = Pattern.compile("]\\((?!http)([^)#]+)");

  private static final Pattern RULE = Pattern.compile("<li>([WQX]\\d+): ");

  /** A comment that begins with the scenarios' ids, and the method that follows. */
  private static final Pattern SCENARIO =
      Pattern.compile(
          "/\\*\\*[\\s*]*((?:[WQX]\\d+(?:, )?)+): (?:(?!\\*/).)*+\\*/(?:(?!\\bvoid ).)*+void"
              + " (\\w+)\\(",
          Pattern.DOTALL);

  private final Map<Path, String> sources = new HashMap<>();

  PagesTest() throws IOException {
    for (Path root : SOURCES) {
      try (Stream<Path> files = Files.walk(root)) {
        files
            .filter(file -> file.toString().endsWith(".java"))
            .forEach(file -> sources.put(file, read(file)));
      }
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"README.md", LOG, SCENARIOS})
  void shouldNameOnlyTestsAndFilesThatExist(String page) {
    String text = read(Path.of(page));
    assertEquals(List.of(), missing(text));
    assertTrue(count(MENTION, text) >= 5, "vacuous: " + page + " names no tests");
  }

  @Test
  void shouldLinkOnlyToFilesThatExistFromTheOperatorsPage() {
    assertEquals(List.of(), missing(read(Path.of("OPERATING.md"))));
  }

  /** The negative control. */
  @Test
  void shouldNoticeATestOrAFileThatDoesNotExist() {
    String text =
        "`PagesTest` `PagesTest.shouldNoticeATestOrAFileThatDoesNotExist` [here](README.md)"
            + " `NoSuchTest` `PagesTest.shouldNotExist` [there](NOWHERE.md)";
    assertEquals(List.of("NoSuchTest", "PagesTest.shouldNotExist", "NOWHERE.md"), missing(text));
  }

  private List<String> missing(String text) {
    List<String> missing = new ArrayList<>();
    MENTION
        .matcher(text)
        .results()
        .filter(mention -> !exists(mention.group(1), mention.group(2)))
        .forEach(mention -> missing.add(name(mention)));
    LINK.matcher(text)
        .results()
        .map(link -> link.group(1))
        .filter(link -> !Files.exists(Path.of(link)))
        .forEach(missing::add);
    return missing;
  }

  private static String name(MatchResult mention) {
    return mention.group(1) + (mention.group(2) == null ? "" : "." + mention.group(2));
  }

  private boolean exists(String className, String method) {
    return sources.entrySet().stream()
        .filter(source -> source.getKey().endsWith(className + ".java"))
        .anyMatch(source -> method == null || source.getValue().contains("void " + method + "("));
  }

  private static long count(Pattern pattern, String text) {
    return pattern.matcher(text).results().count();
  }

  @Test
  void shouldListEveryTestedScenarioAndNoOthers() {
    assertEquals(testedIds(), listedIds(read(Path.of(SCENARIOS))));
  }

  /** The negative control. */
  @Test
  void shouldNoticeAMissingOrUntestedRule() {
    String rules = read(Path.of(SCENARIOS));
    assertNotEquals(testedIds(), listedIds(rules.replace("<li>W1: ", "")));
    assertNotEquals(testedIds(), listedIds(rules + "<li>W99: "));
  }

  private List<String> testedIds() {
    return sources.values().stream()
        .flatMap(text -> SCENARIO.matcher(text).results())
        .flatMap(test -> Stream.of(test.group(1).split(", ")))
        .distinct()
        .sorted()
        .toList();
  }

  private static List<String> listedIds(String rules) {
    return RULE.matcher(rules).results().map(rule -> rule.group(1)).sorted().toList();
  }
}
