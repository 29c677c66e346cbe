package org.ackmark.bench.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.process.ClassPath;
import org.ackmark.bench.process.JavaCommand;
import org.ackmark.bench.process.OwnLogSource;
import org.ackmark.bench.process.Plugin;
import org.ackmark.bench.subject.Logs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A log whose classes this program was not started with. */
class ForeignLogIT {
  private static final OwnLogSource SOURCE =
      new OwnLogSource(
          "Outside",
          """
          import java.nio.file.Path;
          import org.ackmark.wal.Guarantee;
          import org.ackmark.wal.spi.*;

          public class Outside implements LogProvider {
            public String name() { return "outside"; }
            public Guarantee guarantee() { return Guarantee.NOTHING; }
            public ForeignLog open(Path directory) { throw new UnsupportedOperationException(); }
            public static void unused() {}
          }
          """);

  @TempDir private Path folder;

  static final class Child {
    private Child() {}

    public static void main(String[] words) {
      System.out.print(Logs.added().getFirst().name());
    }
  }

  @BeforeEach
  void compile() throws IOException {
    SOURCE.compile(folder);
  }

  @AfterEach
  void forget() {
    ClassPath.add(List.of());
  }

  private void name(String provider) throws IOException {
    Files.writeString(folder.resolve(PluginPaths.SERVICE), provider);
  }

  private Invocation dryRun(String command, String... words) {
    List<String> all = new ArrayList<>(List.of(command.split(" ")));
    all.addAll(List.of("--dry-run", "--json", "--log-path", folder.toString()));
    all.addAll(List.of(words));
    return Invocation.of(all.toArray(String[]::new));
  }

  @Test
  void shouldFindALogInAFolderAndSoShouldTheJvmsThatMeasureIt() throws Exception {
    Invocation invocation = dryRun("run smoke", "--log", "outside");
    assertEquals(0, invocation.code(), invocation.err());
    assertTrue(invocation.out().contains("\"outside\""), invocation.out());
    Process child =
        new ProcessBuilder(JavaCommand.of(List.of(), Child.class.getName(), List.of())).start();
    assertEquals(
        "outside", new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @CsvSource({
    "run smoke, true",
    "run tradeoffs, true",
    "run smoke --variant outside, false",
    "run smoke --variant group, true",
    "load --rate 1/s, true",
    "load --rate 1/s --variant outside, false"
  })
  void shouldTreatItLikeAVariant(String command, boolean others) {
    Invocation invocation = dryRun(command);
    assertEquals(0, invocation.code(), invocation.err());
    boolean chosen = !command.contains("--variant group");
    assertEquals(chosen, invocation.out().contains("\"outside\""), invocation.out());
    assertEquals(others, invocation.out().contains("\"group\""), invocation.out());
  }

  @Test
  void shouldLeaveItOutWhereOnlyReplicasAreMeasured() {
    for (String command : List.of("quorum run", "load --rate 1/s --quorum 3/2/2")) {
      Invocation invocation = dryRun(command);
      assertEquals(0, invocation.code(), invocation.err());
      assertFalse(invocation.out().contains("outside"), invocation.out());
    }
  }

  @Test
  void shouldSayWhyALogCannotBeLoaded() throws IOException {
    name("Outsider");
    assertRefused("can't be loaded: Provider Outsider not found", "--log", "outside");
    name("Outside");
    assertRefused("did you mean 'outside'?", "--log", "outsid");
    assertRefused("did you mean 'outside'?", "--variant", "outsid");
    Files.delete(folder.resolve(PluginPaths.SERVICE));
    assertRefused("no jar or directory in --log-path contains a file " + PluginPaths.SERVICE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "return \"outside\" | return \"group\" | Outside is named 'group', which is reserved",
        "return \"outside\" | return \"ratis\" | Outside is named 'ratis', which is reserved",
        "return \"outside\" | return \"a/b\" | Outside returns the name 'a/b'",
        "return \"outside\" | return \"plain-file\" | two logs are named 'plain-file'",
        "return \"outside\" | throw new IllegalStateException(\"why\") | Outside: unexpected error"
            + " at Outside.java:",
        "return Guarantee.NOTHING | return null | Outside returns null from guarantee()",
        "public static | public Outside() { throw new Error(\"no\"); } public static |"
            + " instantiated: no",
      })
  void shouldRefuseAProviderThatCannotBeUsed(String part, String other, String sentence)
      throws IOException {
    SOURCE.with(part, other).compile(folder);
    assertRefused(sentence);
  }

  @Test
  void shouldNameTheJavaThatALogWasBuiltFor() throws IOException {
    Path file = folder.resolve("Outside.class");
    byte[] compiled = Files.readAllBytes(file);
    compiled[7] = 99; // the version of the format
    Files.write(file, compiled);
    assertRefused("Outside was built for Java 55, and this is Java " + Runtime.version().feature());
  }

  @Test
  void shouldRefuseAFileThatIsNoJarAndASecondCopyOfALog() throws IOException {
    Path jar = Files.writeString(folder.resolve("broken.jar"), "no archive");
    assertRefused("broken.jar is not a jar that Java can read");
    Files.delete(jar);
    Path copy = SOURCE.compile(Files.createDirectory(folder.resolve("copy")));
    assertRefused("two logs are named 'outside'", "--log-path", copy.toString());
    Files.delete(copy.resolve(PluginPaths.SERVICE));
    assertRefused(
        "the log Outside is on the class path twice: %s and %s"
            .formatted(folder.toRealPath(), copy),
        "--log-path",
        copy.toString());
  }

  @Test
  void shouldFindWhatIsInAFolderOfPluginsUnlessItIsOfAnotherProgram() throws IOException {
    Path home = Files.createDirectory(folder.resolve("home"));
    Path own = SOURCE.compile(Files.createDirectories(home.resolve("plugins/own")));
    Files.createDirectory(home.resolve("plugins/other"));
    assertEquals(
        List.of(new Plugin(List.of(own.toRealPath()), List.of())),
        PluginPaths.of(List.of(own), Optional.of(home)));
  }

  /** Released versions had one class path for all logs. */
  @Test
  void shouldLendLibrariesBetweenTheGivenPathsAndAFolderOfPlugins() throws IOException {
    Path home = Files.createDirectory(folder.toRealPath().resolve("home"));
    Path found = SOURCE.compile(Files.createDirectory(home.resolve("plugins")));
    Path library = Files.createDirectory(home.resolve("library"));
    assertEquals(
        List.of(
            new Plugin(List.of(folder.toRealPath(), library), List.of(found)),
            new Plugin(List.of(library, found), List.of())),
        PluginPaths.of(List.of(folder, library), Optional.of(home)));
  }

  @Test
  void shouldNotLetTwoPluginsSeeEachOthersFiles() throws IOException {
    List<Plugin> apart = new ArrayList<>();
    for (String name : List.of("one", "two")) {
      Path own = folder.toRealPath().resolve("plugins").resolve(name);
      Files.createDirectories(own.resolve(PluginPaths.SERVICE).getParent());
      Files.writeString(own.resolve(PluginPaths.SERVICE), name);
      apart.add(new Plugin(List.of(own), List.of()));
    }
    assertEquals(apart, PluginPaths.of(List.of(), Optional.of(folder)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"run smoke", "load", "tune --rate 1k/s", "crash"})
  void shouldSayThatALogCannotBeOpenedBeforeAnythingIsMeasured(String command) {
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.addAll(List.of("--log-path", folder + "", "--dir", folder.resolve("data") + ""));
    Invocation invocation = Invocation.of(words.toArray(String[]::new));
    assertEquals(ExitCode.USAGE.code(), invocation.code(), invocation.err());
    assertTrue(invocation.err().contains("'outside' can't be opened"), invocation.err());
    assertEquals("", invocation.out());
  }

  private void assertRefused(String sentence, String... words) {
    Invocation invocation = dryRun("run smoke", words);
    assertEquals(ExitCode.USAGE.code(), invocation.code(), invocation.err());
    assertTrue(invocation.err().contains(sentence), invocation.err());
    assertEquals(1, invocation.err().lines().count(), invocation.err());
  }

  @ParameterizedTest
  @CsvSource({"nothing, false", "100ms, false", "1s, true"})
  void shouldTuneAnotherSettingOnlyIfItsDeclaredLossIsAllowed(String lose, boolean tried)
      throws IOException {
    OwnLogSource.template().compile(folder);
    Invocation invocation = dryRun("tune --rate 1k/s --variant my-log --lose " + lose);
    assertEquals(0, invocation.code(), invocation.err());
    assertEquals(tried, invocation.out().contains("my-log-200ms"), invocation.out());
  }
}
