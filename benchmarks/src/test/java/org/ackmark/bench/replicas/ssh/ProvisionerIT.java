package org.ackmark.bench.replicas.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.replicas.node.NodeException;
import org.ackmark.bench.replicas.spec.Hosts.Host;
import org.ackmark.bench.replicas.spec.Login;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs host.sh on this machine, with scripts in place of ssh, Java and the program. */
@Timeout(120)
class ProvisionerIT {
  private static final String ODD = "-it's $(touch pwned) `x` *";
  private static final Login DB2 = new Login("db2", Optional.empty(), ODD);

  /** Notes its arguments and secret, makes the directory, and never deletes it. */
  private static final String NODE =
      """
      printf '%s\\n' "$@" >words; echo "$ACKMARK_SECRET" >secret
      for last; do :; done; mkdir "$last"
      echo 'byzantium listens on a port'; cat >/dev/null
      """;

  @TempDir private Path folder;
  private final List<String> notes = new ArrayList<>();
  private Path home;
  private Path builds;
  private Ssh ssh;
  private ProgramCopy program;

  @BeforeEach
  void makeHost() throws IOException {
    home = Files.createDirectories(folder.resolve("home").resolve(ODD)).getParent();
    builds = home.resolve(".cache/ackmark/builds");
    String client =
        """
        [ "$1" != -G ] || exec echo hostname 127.0.0.1
        cd '%s'; echo "$*" >>../commands
        export HOME="$PWD" PATH="$PWD/bin:$PATH"; unset XDG_CACHE_HOME SSH_CONNECTION
        . ./start-up
        exec sh -c "$3"
        """
            .formatted(home);
    ssh = new Ssh(List.of(script("ssh", client).toString()), Duration.ofMinutes(1));
    script("home/start-up", "echo 'nginx listens on 80'; printf Welcome");
    script(
        "java/bin/java", "! [ -e old-libc ] || { echo dl; echo 'GLIBC_2.34 not found'; exit 1; }");
    Path any = script("any", "");
    program =
        new ProgramCopy(
            Map.of("ackmark", script("node", NODE), "jvm.options", any, "app/ackmark.jar", any),
            folder.resolve("java"));
  }

  private Path script(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    assertTrue(Files.writeString(file, "#!/bin/sh\n" + text + "\n").toFile().setExecutable(true));
    return file;
  }

  private void provide() throws IOException, InterruptedException {
    Provisioner provisioner = new Provisioner(ssh, program, notes::add);
    provisioner.install(provisioner.examine(DB2), Long.MAX_VALUE);
  }

  private static Set<String> namesIn(Path directory) {
    return Files.isDirectory(directory) ? Set.of(directory.toFile().list()) : Set.of();
  }

  @Test
  void shouldCopyAgainOnlyIfTheCopyIsDamaged() throws Exception {
    assertCopiesOnlyIfDamaged();
  }

  private void assertCopiesOnlyIfDamaged() throws Exception {
    provide();
    provide();
    assertEquals(1, notes.size(), notes::toString);
    Path jar = builds.resolve(program.name).resolve("app/ackmark.jar");
    Files.writeString(jar, "");
    provide();
    assertEquals(-1, Files.mismatch(folder.resolve("any"), jar));
    assertEquals(Set.of(program.name), namesIn(builds));
  }

  @Test
  void shouldNoticeADamagedCopyWithoutCksum() throws Exception {
    script(
        "home/start-up",
        "mkdir -p few; ln -s /bin/* /usr/bin/* few 2>/dev/null; rm few/cksum; PATH=$PWD/few");
    assumeTrue(Files.exists(Path.of("/usr/bin/md5sum")), "SKIPPED: there is no md5sum");
    assertCopiesOnlyIfDamaged();
    for (String link : namesIn(home.resolve("few"))) {
      Files.delete(home.resolve("few").resolve(link)); // JUnit would print a warning for each
    }
  }

  @Test
  void shouldRemoveOnlyOldBuildsThatNobodyRuns() throws Exception {
    List<String> old =
        List.of("mine", "0".repeat(16), "1".repeat(16), "2".repeat(16), "3".repeat(16));
    for (String name : old) {
      Path build = Files.createDirectories(builds.resolve(name));
      if (name.startsWith("0")) {
        Files.createFile(build.resolve("in-use." + ProcessHandle.current().pid()));
      }
      Files.setLastModifiedTime(build, FileTime.fromMillis(1_000_000L * old.indexOf(name)));
    }
    provide();
    assertEquals(Set.of("mine", old.get(1), old.get(3), old.get(4), program.name), namesIn(builds));
  }

  @Test
  void shouldKeepPathsAsTextTheSecretOffCommandLinesAndNoDataOfItsOwn() throws Exception {
    Files.createDirectory(home.resolve(ODD).resolve("ackmark-run-other"));
    provide();
    Host host = new Host(1, "127.0.0.1", 7400, "db2", null, ODD, null);
    try (RunSecret secret = new RunSecret();
        SshNode _ = SshNode.copied(ssh, host, program.name, secret.text)) {
      assertEquals(2, namesIn(home.resolve(ODD)).size());
      assertEquals(Files.readString(secret.file), Files.readString(home.resolve("secret")).strip());
      assertFalse(Files.readString(home.resolve("words")).contains(secret.text));
    }
    assertEquals(
        Set.of("-- db2 exec /bin/sh"), Set.copyOf(Files.readAllLines(folder.resolve("commands"))));
    assertEquals(Set.of("ackmark-run-other"), namesIn(home.resolve(ODD)));
    assertTrue(notes.getFirst().contains("ackmark-run-other is from another run"), notes::toString);
    assertFalse(Files.exists(home.resolve("pwned")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "bin/uname|echo Linux sparc64|db2 runs Linux sparc64, but this machine runs",
        "bin/ldd|echo musl libc|db2 has the C library musl",
        "old-libc||its C library differs (dl GLIBC_2.34 not found)",
        "start-up|rmdir ./-it*|db2 has no directory -it's",
        "bin/mkdir|echo 'mkdir: x: Read-only file system'; exit 1|(Read-only file system); make it",
        ".cache||db2 can't store ackmark in",
        "bin/chmod|true|db2 does not run programs from",
        "bin/df|echo; echo 'disk 100 100 0 100% /'|db2 has 0 MiB free in",
        "bin/tar|echo 'No space left on device' >&2; exit 2|(No space left on device); make room",
        "bin/tar|cat >/dev/null|db2 can't store ackmark in"
      })
  void shouldNameTheHostThatCanNotBeUsed(String file, String text, String sentence)
      throws IOException {
    script("home/" + file, String.valueOf(text));
    String said = assertThrows(UsageException.class, this::provide).getMessage();
    assertTrue(said.startsWith("db2 ") && said.contains(sentence), said);
    assertEquals(Set.of(), namesIn(builds));
  }

  @ParameterizedTest
  @CsvSource({
    "Host key verification failed., 255, to check its host key",
    "Permission denied (publickey)., 255, ssh-copy-id",
    "Connection refused, 255, work without a prompt",
    "This account is currently not available., 1, a shell that can run /bin/sh"
  })
  void shouldSayWhatToDoAboutAFailedLogin(String error, int code, String advice)
      throws IOException {
    script("home/start-up", "echo '%s' >&2; exit %s".formatted(error, code));
    String said = assertThrows(NodeException.class, this::provide).getMessage();
    assertTrue(said.startsWith("can't log in to db2 (") && said.contains(advice), said);
  }

  @Test
  void shouldNotWaitForEverForAStartUpFile() throws IOException {
    script("home/start-up", "cat >/dev/null");
    ssh = new Ssh(ssh.command(), Duration.ofMillis(100));
    String said = assertThrows(NodeException.class, this::provide).getMessage();
    assertTrue(said.startsWith("db2 did not answer") && said.contains("start-up files"), said);
  }

  @Test
  void shouldNotLinkOtherModulesThanTheArchiveHas() throws IOException {
    assertTrue(Files.readString(Path.of("pom.xml")).contains(">" + ProgramCopy.MODULES + "<"));
  }
}
