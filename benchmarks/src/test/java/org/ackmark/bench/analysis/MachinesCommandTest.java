package org.ackmark.bench.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.cli.RecordedRun;
import org.ackmark.bench.command.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class MachinesCommandTest {
  private static final String RELEASED = "src/test/resources/released/run";

  @TempDir private Path folder;

  private Path run(String name) {
    Path run = folder.resolve(name);
    RecordedRun.at(run).with(RecordedRun.measured(null, 0).ok());
    return run;
  }

  @Test
  void shouldShowTheRunsOfReleasedVersions() throws IOException {
    Invocation call =
        Invocation.of(
            "machines",
            "src/test/resources/released/versions/1.0.0",
            "src/test/resources/released/versions/1.1.0",
            "--json");
    assertEquals(ExitCode.OK.code(), call.code(), call::err);
    JsonNode disks = new ObjectMapper().readTree(call.out());
    assertTrue(disks.size() >= 2, call::out);
    for (JsonNode disk : disks) {
      for (String field : List.of("disk", "writeCache", "fua", "fileSystem", "fdatasyncP99Ns")) {
        assertTrue(disk.has(field), () -> field + " is missing in " + disk);
      }
      assertTrue(disk.get("commitsPerSecond64Writers").doubleValue() > 100_000, disk::toString);
    }
  }

  @Test
  void shouldReadAReleasedRunAndShowNoResultsOfASmokeTest() {
    Invocation call = Invocation.of("machines", "old=" + RELEASED);
    assertEquals(ExitCode.OK.code(), call.code(), call::err);
    assertTrue(call.out().contains("~ old   not measured"), call::out);
  }

  @Test
  void shouldNameWhatCannotBeReadAndShowTheOthers() throws IOException {
    Path damaged = run("damaged");
    Files.writeString(damaged.resolve("environment.json"), "{");
    Path foreign = Files.createDirectory(folder.resolve("foreign"));
    Invocation call =
        Invocation.of("machines", damaged.toString(), run("good").toString(), foreign.toString());
    assertEquals(ExitCode.USAGE.code(), call.code());
    assertTrue(call.out().contains("  good "), call::out);
    List<String> lines = call.err().lines().toList();
    assertEquals(2, lines.size(), call::err);
    assertTrue(lines.getFirst().startsWith("ackmark: " + damaged), call::err);
    assertTrue(lines.getLast().startsWith("ackmark: " + foreign), call::err);
  }

  @Test
  void shouldWriteTheFormatThatTheFileIsNamedAfter() throws IOException {
    String run = run("a").toString();
    for (String file : List.of("t.html", "t.csv", "t.json", "t.md", "t.txt")) {
      Path out = folder.resolve(file);
      assertEquals(0, Invocation.of("machines", run, "--out", out.toString()).code());
      String begin =
          switch (file) {
            case "t.html" -> "<!DOCTYPE html>";
            case "t.csv" -> "host,";
            case "t.json" -> "[ {";
            case "t.md" -> "### Profile";
            default -> "Profile";
          };
      assertTrue(Files.readString(out).startsWith(begin), file);
    }
  }

  @Test
  void shouldRefuseAWrongOptionInOneSentence() throws IOException {
    String run = run("a").toString();
    refused("did you mean 'html'?", run, "--format", "htm");
    refused("use only one of them", run, "--format", "csv", "--json");
    refused("prices.txt: there is no such file", run, "--prices", folder + "/prices.txt");
    Path prices = Files.writeString(folder.resolve("prices.txt"), "a: 1.200 €");
    refused("prices.txt:1: '1.200 €' can be read in two ways", run, "--prices", prices.toString());
  }

  private static void refused(String why, String... words) {
    String[] all = new String[words.length + 1];
    all[0] = "machines";
    System.arraycopy(words, 0, all, 1, words.length);
    Invocation call = Invocation.of(all);
    assertEquals(ExitCode.USAGE.code(), call.code(), call::out);
    assertEquals(1, call.err().lines().count(), call::err);
    assertTrue(call.err().contains(why), call::err);
  }

  @Test
  void shouldGiveNamesakesThePriceOfTheirNameUnlessTheyHaveTheirOwn() throws IOException {
    Path prices = Files.writeString(folder.resolve("p.txt"), "db1: 40 €\nfeb/db1: 20 €\n");
    Files.createDirectory(folder.resolve("jan"));
    Files.createDirectory(folder.resolve("feb"));
    Path february = folder.resolve("feb/db1");
    RecordedRun.at(february)
        .with(RecordedRun.measured(null, 0).ok(), RecordedRun.measured(null, 1).ok());
    Invocation call =
        Invocation.of(
            "machines",
            run("jan/db1").toString(),
            february.toString(),
            "--prices",
            prices.toString());
    assertEquals("", call.err());
    assertTrue(call.out().lines().anyMatch(line -> line.matches(".*jan/db1 .*40 €.*")), call::out);
    assertTrue(call.out().lines().anyMatch(line -> line.matches(".*feb/db1 .*20 €.*")), call::out);
  }

  @Test
  void shouldWarnOfDifferentUnitsInFormatsThatHaveNoPlaceForIt() throws IOException {
    String mixed = Files.writeString(folder.resolve("mixed.txt"), "a: 40 €\nb: 20 $\n").toString();
    String alike = Files.writeString(folder.resolve("alike.txt"), "a: 40 €\nb: 20 €\n").toString();
    String a = "a=" + run("a");
    String b = "b=" + run("b");
    for (String format : List.of("--format=csv", "--format=json", "--json")) {
      Invocation call = Invocation.of("machines", a, b, "--prices", mixed, format);
      assertEquals(ExitCode.OK.code(), call.code(), call::err);
      assertTrue(call.err().contains("prices in different units: €, $"), call::err);
      assertEquals("", Invocation.of("machines", a, b, "--prices", alike, format).err());
    }
    assertEquals("", Invocation.of("machines", a, b, "--prices", mixed).err());
  }

  @Test
  void shouldNoticeAPriceOfAHostThatIsNotShown() throws IOException {
    Path prices = Files.writeString(folder.resolve("prices.txt"), "db11: 40 €\ndb2: 20 €\n");
    Invocation call =
        Invocation.of(
            "machines", "db1=" + run("a"), "db2=" + run("b"), "--prices", prices.toString());
    assertEquals(ExitCode.OK.code(), call.code(), call::err);
    assertTrue(call.err().contains("'db11', but no run comes from that host; did you mean 'db1'?"));
    assertTrue(call.out().contains("2,000"), call::out); // 40,000 commits/s for 20 €
  }

  @Test
  void shouldNotHideTheReplicatedRowsOfARun() {
    Invocation call =
        Invocation.of(
            "machines",
            "src/test/resources/released/versions/1.0.0",
            "src/test/resources/released/versions/1.1.0");
    assertTrue(call.out().contains("/s: group 2 of 3, loopback"), call::out);
  }
}
