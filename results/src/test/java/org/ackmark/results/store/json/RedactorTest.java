package org.ackmark.results.store.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class RedactorTest {
  private static final Redactor REDACTOR =
      Redactor.patternsOnly()
          .hiding(Path.of("/home/alice"), "home")
          .hiding(Path.of("/home/alice/jdks/25"), "jdk")
          .hiding(Path.of("/mnt/acme/wal"), "target")
          .hidingName("alice", "user")
          .hidingName("db7.corp.example", "host")
          .hidingName("db7", "host");

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "wrote /mnt/acme/wal/0001.log|wrote <target>/0001.log",
        "/mnt/acme/wall is another|/mnt/acme/wall is another",
        "-I/home/alice/x:/home/alice/y|-I<home>/x:<home>/y",
        "/home/alice/jdks/25/bin/java -version|<jdk>/bin/java -version",
        "/opt/zulu-25/bin/java -cp a.jar|<jdk>/bin/java -cp a.jar",
        "-javaagent:/usr/lib/jvm/temurin-25/lib/a.jar|-javaagent:<jdk>/lib/a.jar",
        "/home/bob/data and /Users/carol/data|<home>/data and <home>/data",
        "/root/data on /dev/root|<home>/data on /dev/root",
        "owner=alice on db7|owner=<user> on <host>",
        "db7.corp.example answers|<host> answers",
        "db70, sdb7 and db7-a|db70, sdb7 and db7-a",
        "alicein wonderland|alicein wonderland",
        "serial: S64FNE0R123456|serial: <serial>",
        "-XX:+UseSerialGC|-XX:+UseSerialGC",
        "/dev/disk/by-id/nvme-X_S64F is it|/dev/disk/by-id/<serial> is it",
        "UUID=0b7c2e7a-1111-2222-3333-0123456789ab|UUID=<uuid>",
        "--peer 10.1.2.3:7000|--peer <host>:7000",
        "25.0.3.1 is a version|25.0.3.1 is a version",
        "ackmark run --dir data --out o|ackmark run --dir <target> --out o",
        "at fd00:0:0:0:0:0:0:2:7400|at <host>:7400",
        "--dir=../acme|--dir=<target>",
      })
  void shouldHideOnlyIdentifyingText(String text, String redacted) {
    assertEquals(redacted, REDACTOR.redact(text));
    assertEquals(redacted, REDACTOR.redact(redacted), "redacted twice");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          jvmArgs      | -Xmx2g                          | -Xmx2g
          jvmArgs      | -XX:+UseZGC                     | -XX:+UseZGC
          jvmArgs      | -XX:MaxRAMPercentage=7.5        | -XX:MaxRAMPercentage=7.5
          jvmArgs      | -ea                             | -ea
          jvmArgs      | -ea:com.acme...                 | -ea…
          jvmArgs      | -XX:OnError=mail acme           | -XX:OnError=…
          jvmArgs      | -Xlog:gc:file=acme.log          | -Xlog…
          jvmArgs      | -javaagent:a.jar=acme           | -javaagent…
          jvmArgs      | -agentpath:/acme/a.so           | -agentpath…
          jvmArgs      | -agentlib:jdwp=address=acme     | -agentlib:jdwp…
          jvmArgs      | -Dcolour=acme                   | ''
          jvmArgs      | -Djava.io.tmpdir=/a customer    | ''
          jvmArgs      | --patch-module=java.base=/acme  | ''
          mountOptions | data=ordered                    | data=ordered
          mountOptions | commit=30                       | commit=30
          mountOptions | username=acme                   | username=<private>
          mountOptions | addr=10.1.2.3                   | addr=<private>
          mountOptions | lowerdir=/acme                  | lowerdir=/<private>
          """)
  void shouldStoreOnlyWhatIsListed(String field, String given, String stored) {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    object.putArray(field).add(given);
    JsonNode once = REDACTOR.redact(object);

    assertEquals(stored, once.path(field).path(0).asString(""));
    assertEquals(once, REDACTOR.redact(once), "redacted twice");
  }

  @Test
  void shouldRedactTheJvmAndItsArgumentsInWhatJmhWrites() throws IOException {
    String text = JsonText.pretty(redactedJmh());
    assertTrue(text.contains("\"jvm\": \"<jdk>/bin/java\""), text);
    assertFalse(text.contains("-Dack"), text);
    assertFalse(text.contains("alice"), text);
    assertFalse(text.contains("/usr/lib/jvm"), text);
    assertFalse(text.contains("hunter2"), text);
  }

  @Test
  void shouldLeaveJmhsScoresUnchanged() throws IOException {
    JsonNode original = jmh();
    JsonNode redacted = redactedJmh();
    assertEquals(original.at("/0/primaryMetric"), redacted.at("/0/primaryMetric"));
    assertEquals(original.at("/0/vmName"), redacted.at("/0/vmName"));
    assertNotEquals(original, redacted);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mysql -pswordfish",
        "redis-cli -a swordfish",
        "COLOUR='swordfish' psql",
        "psql postgres://bob:swordfish@db/x"
      })
  void shouldNotLetAnErrorMessageRepeatTheCommand(String command) {
    JsonNode failure = tree("{\"found\":\"denied for swordfish\",\"verdict\":\"swordfish\"}");

    assertEquals(
        "{\"found\":\"denied for <private>\",\"verdict\":\"swordfish\"}",
        REDACTOR.hidingWordsOf(List.of(command), List.of()).redact(failure).toString());
    assertEquals(failure, REDACTOR.redact(failure));
  }

  @Test
  void shouldNotStoreACredentialThatAProgramHasReadFromItsOwnFile() {
    JsonNode said =
        tree(
            """
            {"found":"no postgres://app:hunter2@db, password=1234","knobs":{"dbPassword":"hunter2","tokens":"8"}}
            """);

    assertEquals(
        tree(
            """
            {"found":"no postgres://<secret>@db, password=<secret>","knobs":{"dbPassword":"<secret>","tokens":"8"}}
            """),
        REDACTOR.redact(said));
  }

  @Test
  void shouldNotHideTheWordsOfAVerdictOrThePathsInPrintedJson() {
    Redactor redactor =
        Redactor.ofMessages()
            .hidingWordsOf(List.of("git commit -m swordfish || echo failed"), List.of());

    assertEquals(
        "a commit failed for <private> in /home/alice",
        redactor.redact("a commit failed for swordfish in /home/alice"));
  }

  @Test
  void shouldNotRenameAProfileOrAParameterAfterAMachine() {
    JsonNode run = tree("{\"profile\":{\"variants\":[\"db7\"]},\"params\":{\"store\":\"alice\"}}");

    assertEquals(run, REDACTOR.redact(run));
  }

  @Test
  void shouldNotRenameAVariantAfterAMachineOfTheSameName() {
    Redactor redactor = REDACTOR.hidingName("sync", "host").hidingName("ops", "user");
    String text =
        JsonText.line(
            Samples.observation(Samples.point("sync", Guarantee.POWER_LOSS, 1), 0)
                .failed("no answer from sync"),
            redactor);
    assertTrue(text.contains("\"variant\":\"sync\""), text);
    assertTrue(text.contains("no answer from <host>"), text);
    assertEquals(
        "{\"scoreUnit\":\"ops/s\"}", redactor.redact(tree("{\"scoreUnit\":\"ops/s\"}")).toString());
  }

  @Test
  void shouldHideTheMachinesIdentityInTheEnvironment() {
    Redactor redactor = Redactor.patternsOnly().hiding(Samples.environment());
    String text = JsonText.pretty(Samples.environment(), redactor);
    for (String hidden : List.of("acme", "S64FNE0R123456", "db7")) {
      assertFalse(text.contains(hidden), hidden);
    }
    assertEquals("disk <serial> is worn", redactor.redact("disk S64FNE0R123456 is worn"));
    assertTrue(text.contains(Samples.environment().fingerprint()), text);
  }

  @Test
  void shouldFollowALinkToTheTarget() throws IOException {
    Path real = Files.createDirectory(directory.resolve("disk-of-acme"));
    Path link = Files.createSymbolicLink(directory.resolve("link"), real);
    Redactor redactor = Redactor.patternsOnly().hiding(link, "target");
    assertEquals("<target>/a <target>/b", redactor.redact(link + "/a " + real.toRealPath() + "/b"));
  }

  @Test
  void shouldNotHideTheRootDirectory() {
    assertEquals("a/b", Redactor.patternsOnly().hiding(Path.of("/"), "home").redact("a/b"));
  }

  @Test
  void shouldHideThisUsersHomeByDefault() {
    String home = System.getProperty("user.home");
    assertFalse(Redactor.standard().redact("in " + home + "/x").contains(home));
  }

  @Test
  void shouldHideNothingIfSoAsked() {
    JsonNode tree = tree("{\"serial\":\"S64F\"}");
    assertSame(tree, Redactor.none().redact(tree));
    assertEquals("/home/alice", Redactor.none().hidingName("alice", "user").redact("/home/alice"));
  }

  private JsonNode redactedJmh() throws IOException {
    return REDACTOR.redact(jmh());
  }

  private JsonNode jmh() throws IOException {
    try (InputStream in =
        getClass().getResourceAsStream("/org/ackmark/results/store/jmh/one-iteration.json")) {
      return tree(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  private JsonNode tree(String text) {
    try {
      return JsonReader.tree(Files.writeString(directory.resolve("tree.json"), text));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
