package org.ackmark.bench.packing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.BuildStep;
import org.ackmark.bench.process.DirectoryTrees;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallationTest {
  @TempDir private Path folder;
  private Installation installation;

  @BeforeEach
  void name() {
    installation = new Installation(folder.resolve("a prefix"));
  }

  private Path archive(String version) throws Exception {
    Path content = Files.createDirectories(folder.resolve("ackmark-" + version));
    Files.writeString(content.resolve("ackmark"), version);
    Path pages = Files.createDirectories(content.resolve("share/man"));
    Files.writeString(pages.resolve("ackmark.1"), version);
    Files.writeString(pages.resolve("only-in-" + version), version);
    Path archive = folder.resolve(version + ".tar.gz");
    BuildStep.run(folder, "tar", "-czf", archive.toString(), content.getFileName().toString());
    return archive;
  }

  private long versions() throws IOException {
    try (Stream<Path> all = Files.list(installation.prefix().resolve("lib/ackmark"))) {
      return all.count();
    }
  }

  @Test
  void shouldReplaceAVersionAndKeepItForRunsThatUseIt() throws Exception {
    installation.install(archive("1"));
    assertEquals("1", Files.readString(installation.command()));
    installation.install(archive("2"));
    assertEquals("2", Files.readString(installation.command()));
    assertEquals(2, versions());
    installation.install(archive("3"));
    assertEquals("3", Files.readString(installation.command()));
    assertEquals(2, versions());
  }

  @Test
  void shouldKeepThePluginsOfTheVersionThatItReplaces() throws Exception {
    installation.install(archive("1"));
    Path first = installation.command().toRealPath().getParent();
    Files.writeString(Files.createDirectory(first.resolve("plugins")).resolve("my.jar"), "mine");
    installation.install(archive("2"));
    Path second = installation.command().toRealPath().getParent();
    assertEquals("mine", Files.readString(second.resolve("plugins/my.jar")));
  }

  @Test
  void shouldRemoveWhatItInstalledAndNothingElse() throws Exception {
    installation.install(archive("1"));
    Path other = Files.writeString(installation.command().resolveSibling("other"), "");
    Invocation removal = Invocation.of("package", "--remove", installation.prefix().toString());
    assertEquals(0, removal.code(), removal::toString);

    assertFalse(Files.exists(installation.command()));
    assertFalse(Files.exists(installation.prefix().resolve("lib/ackmark")));
    assertTrue(Files.exists(other));
    assertThrows(UsageException.class, installation::remove);
  }

  @Test
  void shouldRefuseToReplaceACommandOfSomebodyElse() throws Exception {
    Files.createDirectories(installation.command().getParent());
    Files.writeString(installation.command(), "a script of the user");
    Path archive = archive("1");

    UsageException e = assertThrows(UsageException.class, () -> installation.install(archive));

    assertTrue(e.getMessage().contains("was not installed by ackmark"), e.getMessage());
    assertEquals("a script of the user", Files.readString(installation.command()));
  }

  @Test
  void shouldLeaveNoPageOfAnOlderVersion() throws Exception {
    Path pages = installation.prefix().resolve("share/man");
    installation.install(archive("1"));
    assertEquals(List.of(), installation.install(archive("2")));
    assertEquals("2", Files.readString(pages.resolve("ackmark.1")));
    assertFalse(Files.isSymbolicLink(pages.resolve("only-in-1")));

    installation.remove();

    try (Stream<Path> left = Files.list(pages)) {
      assertEquals(List.of(), left.toList());
    }
  }

  @Test
  void shouldNeitherReplaceNorRemoveAPageOfSomebodyElse() throws Exception {
    Path pages = Files.createDirectories(installation.prefix().resolve("share/man"));
    Path own = Files.writeString(pages.resolve("ackmark.1"), "the user's");
    assertEquals(List.of(own), installation.install(archive("1")));
    installation.remove();
    assertEquals("the user's", Files.readString(own));
  }

  @Test
  void shouldMendItsLinksAfterAVersionWasDeletedByHand() throws Exception {
    installation.install(archive("1"));
    DirectoryTrees.delete(installation.prefix().resolve("lib/ackmark"));
    assertEquals(List.of(), installation.install(archive("2")));
    assertEquals("2", Files.readString(installation.prefix().resolve("share/man/ackmark.1")));
  }
}
