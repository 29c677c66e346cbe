package org.ackmark.bench.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.device.LabRequirements;
import org.ackmark.bench.process.OwnLogSource;
import org.ackmark.bench.run.DiskFolder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Plants a secret with an innocent name in each place from which Ackmark takes text, and searches
 * all that the commands write. The tested programs repeat their secrets in their errors.
 */
class PlantedSecretsIT {
  private static final Pattern SECRET = Pattern.compile("(?i)planted[a-z0-9]*");

  private static final Map<String, String> ENVIRONMENT =
      Map.of(
          "COLOUR", "PLANTED1",
          "JAVA_TOOL_OPTIONS", "-Dcolour=PLANTED2 -DPLANTED3 -XX:OnError=PLANTED4",
          "JDK_JAVA_OPTIONS", "-Durl=https://PLANTED5.invalid/ -ea:PLANTED6",
          "_JAVA_OPTIONS", "-Dsize=PLANTED7");

  private static final List<String> PROGRAM =
      List.of(
          "--prepare", "echo 1 >f; : --login plantedprepare",
          "--run", "A=PLANTED8 true -pPLANTED9; : >f; sleep 0.1; echo 2 >f",
          "--check", "test -s f || { echo denied plantedcheck $COLOUR >&2; exit 1; }");

  private DiskFolder folder;
  private Path out;
  private String user = "owner";

  @BeforeEach
  void create() throws IOException {
    folder = new DiskFolder();
    out = Files.createDirectory(folder.path().resolve("out"));
  }

  @AfterEach
  void delete() throws IOException {
    folder.close();
  }

  @Test
  void shouldStoreNoSecretOfAMeasurement() throws Exception {
    String profile = folder.profile("group", "- {benchmark: commit, writers: 1}");
    OwnLogSource.template()
        .with(
            "return ++appended;",
            "throw new IOException(\"denied \" + System.getenv(\"COLOUR\") +"
                + " System.getProperty(\"colour\"));")
        .compile(folder.path().resolve("own"));
    String own = " --allow-busy --log-path FOLDER/own --dir FOLDER/PLANTED10 --variant my-log";

    ackmark("run " + profile + own + " --variant group --out OUT/run")
        .said("denied PLANTED1PLANTED2");
    ackmark("load --rate 20/s --time 250ms --warm-up 100ms --out OUT/load" + own).said("PLANTED1");
    ackmark("tune --slo p99<1h --rate 1200/s --time 20m --out OUT/tune" + own).said("PLANTED1");

    assertStored("run/jmh.json", "\"jvmArgs\"");
    assertStored("run/observations.jsonl", "denied <private>");
    assertStored("load/observations.jsonl", "denied <private>");
    assertStored("tune/environment.json", "-XX:OnError=");
    assertEquals(List.of(), secretsIn(out));
  }

  @Test
  void shouldStoreNoSecretOfAnImportedFile() throws Exception {
    String jmh =
        """
        [{"benchmark": "a.B.c", "mode": "avgt", "threads": 1, "jvm": "/PLANTED1/java",
          "jvmArgs": ["-Xmx%sg", "-Dcolour=PLANTED2%1$s", "-javaagent:a.jar=PLANTED3", "-XX:OnError=PLANTED4"],
          "params": {"db": "bob:PLANTED5@db", "pwd": "PLANTED6", "id": "PLANTED7x9Qz4Lm2Xv8"},
          "primaryMetric": {"score": 5, "scoreUnit": "ns/op", "rawData": [[5.0], [5.01], [4.99]]}}]
        """;
    Path files = Files.createDirectory(folder.path().resolve("jmh"));
    Files.writeString(files.resolve("old.json"), jmh.formatted(1));
    Files.writeString(files.resolve("new.json"), jmh.formatted(2));

    for (String line :
        List.of(
            "baseline promote FOLDER/jmh/old.json --to OUT/baselines",
            "gate FOLDER/jmh/new.json --baseline OUT/baselines --markdown OUT/summary.md --junit"
                + " OUT/junit.xml --history OUT/history.html",
            "report FOLDER/jmh/new.json --format markdown --out OUT/report.md",
            "export FOLDER/jmh/new.json --format benchfmt --out OUT/export.txt")) {
      Invocation ended = Invocation.of(words(line).toArray(String[]::new));
      assertEquals(0, ended.code(), ended::toString);
    }

    assertStored("summary.md", "-Xmx2g");
    assertEquals(List.of(), secretsIn(out));
    assertEquals(14, secretsIn(files).size(), "the search must find each planted secret");
  }

  @Test
  void shouldLetOnlyTheOwnerResumeWithoutTheCommands() throws Exception {
    Process first =
        start(words("crash --class kill --time 1h --dir FOLDER/data --out OUT/crash", PROGRAM));
    while (first.isAlive() && !Files.exists(out.resolve("crash/crash.json"))) {
      Thread.sleep(20);
    }
    first.destroy();
    first.waitFor();

    String resume = "crash --resume OUT/crash --dir FOLDER/data --dry-run";
    ackmark(resume).ended(0);
    user = "other";
    ackmark(resume).ended(2).said("specify the option again");
    ackmark(resume, List.of("--run", "other", "--check", "other")).ended(2).said("not with other");
    ackmark(resume, PROGRAM).ended(0);

    assertEquals(List.of(), secretsIn(out));
    assertFalse(secretsIn(folder.path().resolve("owner")).isEmpty());
    assertEquals("rwx------", mode(folder.path().resolve("owner/ackmark")));
  }

  @Test
  void shouldStoreNoSecretOfAKilledProgram() throws Exception {
    ackmark("crash --class kill --states 3 --dir FOLDER/data --out OUT/crash", PROGRAM)
        .ended(6)
        .said("denied plantedcheck PLANTED1");

    assertStored("crash/report.html", "$ACKMARK_RUN");
    assertEquals(List.of(), secretsIn(folder.path()), "a complete run needs no kept command");
  }

  @Test
  void shouldLetOnlyTheOwnerReplayWithoutTheCommands() throws Exception {
    LabRequirements.missing(List.of(FileSystemType.EXT4))
        .ifPresent(why -> assumeTrue(false, "SKIPPED: " + why));
    ackmark("crash --class power --fs ext4 --states 3 --dir FOLDER/data --out OUT/crash", PROGRAM)
        .ended(6);
    Path state;
    try (Stream<Path> saved = Files.list(out.resolve("crash/failed"))) {
      state = saved.filter(it -> it.toString().endsWith(".gz")).sorted().findFirst().orElseThrow();
    }

    String replay = "crash --dir FOLDER/data --replay " + state;
    ackmark(replay).ended(6);
    user = "other";
    ackmark(replay).ended(2).said("specify --run, --check and any --prepare again");
    ackmark(replay, PROGRAM).ended(6);

    assertEquals("rw-------", mode(state));
    assertEquals(List.of(), secretsIn(out));
  }

  @Test
  void shouldStoreNoSecretOfAWatchedProgram() throws Exception {
    Ended watch =
        ackmark(
            "watch --out OUT/watch -- sh -c",
            List.of("echo PLANTED8 >%1$s/f; sync %1$s/f".formatted(folder.path()), "PLANTED9"));
    assumeTrue(watch.code != 2, "SKIPPED: " + watch.output);

    assertStored("watch/watch.json", "\"sh\"");
    assertEquals(List.of(), secretsIn(out));
  }

  private record Ended(int code, String output) {
    Ended ended(int expected) {
      assertEquals(expected, code, output);
      return this;
    }

    void said(String text) {
      assertTrue(output.replaceAll("\\s+", " ").contains(text), output);
    }
  }

  private Ended ackmark(String line) throws IOException, InterruptedException {
    return ackmark(line, List.of());
  }

  private Ended ackmark(String line, List<String> more) throws IOException, InterruptedException {
    Process process = start(words(line, more));
    String output = Program.rest(process);
    return new Ended(process.waitFor(), output);
  }

  private Process start(List<String> words) throws IOException {
    Map<String, String> variables = new HashMap<>(ENVIRONMENT);
    variables.put("XDG_STATE_HOME", folder.path().resolve(user).toString());
    return Program.start(variables, words.toArray(String[]::new));
  }

  private List<String> words(String line, List<String> more) {
    return Stream.concat(words(line).stream(), more.stream()).toList();
  }

  private List<String> words(String line) {
    return Stream.of(line.split(" ", -1))
        .map(
            it -> it.replaceFirst("^OUT", "FOLDER/out").replace("FOLDER", folder.path().toString()))
        .toList();
  }

  private void assertStored(String file, String text) throws IOException {
    assertTrue(Files.readString(out.resolve(file)).contains(text), file + " lacks " + text);
  }

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  /** Returns each secret in the names and contents of the files, after the file's name. */
  private static List<String> secretsIn(Path directory) throws IOException {
    List<String> found = new ArrayList<>();
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        try (InputStream raw = Files.newInputStream(file);
            InputStream in = file.toString().endsWith(".gz") ? new GZIPInputStream(raw) : raw) {
          String name = directory.relativize(file).toString();
          SECRET
              .matcher(name + "\n" + new String(in.readAllBytes(), ISO_8859_1))
              .results()
              .forEach(it -> found.add(name + ": " + it.group()));
        }
      }
    }
    return found;
  }
}
