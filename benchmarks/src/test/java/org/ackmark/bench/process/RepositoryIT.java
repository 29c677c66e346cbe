package org.ackmark.bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.model.Run;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("quick")
class RepositoryIT {
  @TempDir private Path folder;
  private final ByteArrayOutputStream said = new ByteArrayOutputStream();
  private final PrintStream err = new PrintStream(said, true, StandardCharsets.UTF_8);
  private TestRepository team;
  private Repository repository;
  private String first;

  @BeforeEach
  void create() throws IOException {
    team = TestRepository.in(folder.resolve("team"));
    first = team.commit("log", "1");
    repository = Repository.holding(team.top().resolve("log")).orElseThrow();
  }

  @Test
  void shouldBeDirtyForAChangedFileButNotForABuildProduct() throws IOException {
    Files.writeString(team.top().resolve("log.jar"), "");
    assertEquals(Optional.of(new Run.Git(first, false)), repository.head());
    Files.writeString(team.top().resolve("log"), "2");
    assertEquals(Optional.of(new Run.Git(first, true)), repository.head());
  }

  @Test
  void shouldReadTheRepositoryOfAnotherUserUnlessAnybodyCouldHaveMadeIt() throws IOException {
    assumeTrue(System.getProperty("user.name").equals("root"), "needs root");
    Tool.of(List.of("chown", "-R", "54321", team.top().toString()), Duration.ofMinutes(1))
        .runAsIo();
    assertEquals(Optional.of(new Run.Git(first, false)), repository.head());
    try (BuildTrees trees = new BuildTrees(err)) {
      assertEquals("1", Files.readString(trees.checkOut(repository, first).resolve("log")));
    }
    assertEquals(54321, Files.getAttribute(team.top().resolve(".git/index"), "unix:uid"));
    Files.setPosixFilePermissions(team.top(), PosixFilePermissions.fromString("rwxrwxrwx"));
    assertEquals(Optional.empty(), repository.head());
  }

  @Test
  void shouldNotRunGitInTheTreeOfAUserWhoSuppliesNoCode() throws IOException {
    assumeTrue(System.getProperty("user.name").equals("root"), "needs root");
    Path jar = Files.createFile(folder.resolve("log.jar"));
    Plugin plugin = new Plugin(List.of(jar), List.of());
    assertTrue(repository.isTrustedFor(plugin));
    Files.setAttribute(team.top().resolve(".git"), "unix:uid", 54321);
    assertFalse(repository.isTrustedFor(plugin));
    Files.setAttribute(jar, "unix:uid", 54321);
    assertTrue(repository.isTrustedFor(plugin));
  }

  @Test
  void shouldCheckOutSubmodulesAndLeaveTheRepositoryAsItWas() throws IOException {
    TestRepository module = TestRepository.in(folder.resolve("module"));
    module.commit("part", "old");
    team.git("submodule", "add", "--quiet", module.top().toString(), "libs/module");
    String old = team.commit();
    team.git("tag", "v1");
    new TestRepository(team.top().resolve("libs/module")).commit("part", "new");
    String head = team.commit("log", "2");
    Path tree;
    try (BuildTrees trees = new BuildTrees(err)) {
      tree = trees.checkOut(repository, old);
      assertEquals("1", Files.readString(tree.resolve("log")));
      assertEquals("old", Files.readString(tree.resolve("libs/module/part")));
      assertEquals("v1", new TestRepository(tree).git("describe", "--tags", "--dirty"));
    }
    assertFalse(Files.exists(tree));
    assertEquals(Optional.of(new Run.Git(head, false)), repository.head());
  }

  @Test
  void shouldSayWhatAShallowCloneMustFetch() throws IOException {
    String head = team.commit("log", "2");
    team.git("clone", "--quiet", "--depth=1", team.top().toUri().toString(), "../shallow");
    Repository shallow = Repository.holding(folder.resolve("shallow")).orElseThrow();
    assertEquals(head, shallow.commit("HEAD"));
    String message = assertThrows(UsageException.class, () -> shallow.commit("HEAD^")).getMessage();
    assertTrue(message.endsWith("git fetch --unshallow"), message);
  }

  @Test
  void shouldShowOnlyTheLastLinesOfAFailedBuild() throws Exception {
    try (BuildTrees trees = new BuildTrees(err)) {
      trees.build("one", "test -d \"$ACKMARK_LIB\" -a -f log", team.top());
      assertThrows(
          UsageException.class, () -> trees.build("two", "seq 100 >&2; exit 1", team.top()));
    }
    String text = said.toString(StandardCharsets.UTF_8);
    assertTrue(text.contains("| 100\n") && !text.contains("| 50\n"), text);
  }

  @ParameterizedTest
  @CsvSource({
    "log-1.9.jar log-1.9-sources.jar original-log-1.9.jar, log-1.9.jar",
    "log-2.0-SNAPSHOT.jar, log-2.0-SNAPSHOT.jar",
    "log-1.9.0-rc1-4-g0a1b2c3.jar, log-1.9.0-rc1-4-g0a1b2c3.jar",
    "log-1.9.jar log-2.0.jar, log-2.0.jar",
    "log-1.8.jar log-1.9.jar, log-2.0.jar",
    "log-api-1.9.jar log4-1.9.jar, log-2.0.jar"
  })
  void shouldNotLoseTheJarOfTheBaseToANewVersion(String built, String found) throws IOException {
    for (String name : built.split(" ", -1)) {
      Files.createFile(folder.resolve(name));
    }
    assertEquals(folder.resolve(found), BuildTrees.inAnyVersion(folder.resolve("log-2.0.jar")));
  }

  @ParameterizedTest
  @CsvSource({"noexec, set TMPDIR", "exec, correct the code"})
  void shouldNotBlameTheCodeForAMountThatRunsNoPrograms(String option, String advice)
      throws Exception {
    try (BuildTrees trees = new BuildTrees(err)) {
      Path scratch = trees.checkOut(repository, first).getParent().getParent();
      assumeTrue(
          succeeds("mount", "-t", "tmpfs", "-o", option, "tmpfs", scratch.toString()),
          "needs root");
      try {
        Path tree = trees.checkOut(repository, first);
        String message =
            assertThrows(UsageException.class, () -> trees.build("one", "./log", tree))
                .getMessage();
        assertTrue(message.contains(advice), message);
      } finally {
        assertTrue(succeeds("umount", "-l", scratch.toString()));
      }
    }
  }

  private static boolean succeeds(String... command) throws IOException, InterruptedException {
    return new ProcessBuilder(command).start().waitFor() == 0;
  }
}
