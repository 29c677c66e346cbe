package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.run.DiskFolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BadInputIT {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "rum                              | unknown command 'rum'; did you mean 'run'?",
        "run --varianr=sync               | unknown option '--varianr'; did you mean '--variant'?",
        "run smoke quick                  | unexpected argument 'quick'",
        "run smok                         | did you mean 'smoke'?",
        "run none.yaml                    | none.yaml",
        "run smoke --variant grup         | did you mean 'group'?",
        "run smoke -p blokcs=2            | did you mean 'blocks'?",
        "run smoke -p observation.time=1x | unknown unit 'x'",
        "run smoke -p blocks              | blocks",
        "run smoke --log plain            | did you mean 'plain-file'?",
        "run smoke --seed one             | one",
        "run smoke --log group            | is a built-in log variant; use --variant",
        "run smoke --log-path none        | there is no such jar or directory",
        "quorum run --log plain-file      | append, recovery and tradeoffs, without replication",
        "load --log plain-file --quorum 3/2/2 | --log can't be replicated",
        "load --log plain                 | did you mean 'plain-file'?",
        "crash --log plain                | did you mean 'plain-file'?",
        "probe --time 5                   | needs a unit",
        "probe --time 1ms                 | at least 1s",
        "probe --writers 4                | --writers needs --variant NAME",
        "probe --variant sync --time 5s   | can't be combined",
        "probe --variant synk             | did you mean 'sync'?",
        "probe --variant sync --threads a | --threads can't be 'a'",
        "probe --variant sync --pairs 3   | --pairs is 3, must be from 4 to 10000",
        "probe --variant sync --writers 0 | --writers is 0, must be from 1",
        "probe --variant sync --record-bytes 1  | needs a unit",
        "probe --variant sync --record-bytes 1GiB | each raw write holds one record",
        "probe --variant sync --replication x | --replication is x, must be like log-3-2-2-synced",
        "probe --variant sync --replication log-3-9-2-synced | --replication must have N from 1",
        "probe --variant sync --replication abd-3-2-2-synced | probe supports only protocol log",
        "load --rate 20k                  | unknown unit 'k'; valid values: /s, k/s, M/s",
        "load --rate 20.000/s             | did you mean '20/s' or '20000/s'?",
        "load --record-bytes 1,5MB        | has a comma in '1,5MB'",
        "tune --rate 1k/s --record-bytes 128B,4KiB | takes one size here",
        "load --time 1m30s            | has several units in '1m30s'",
        "load --record-bytes 4k           | did you mean '4KiB' or '4000B'?",
        "load --slo p999<2ms              | did you mean 'p99.9'?",
        "load --rate 0/s                  | --rate must be from 1/s to 100M/s",
        "load --rate many                 | --rate must be a rate such as 20k/s",
        "load --slo p98<2ms               | --slo has unsupported statistic 'p98'; only p50, p90,"
            + " p95, p99, p99.9, max are supported",
        "load --slo p99                   | --slo must be a comma-separated list of limits such as"
            + " p99<2ms",
        "load --slo p99<2                 | --slo has an invalid p99 limit: the value needs a unit",
        "load --arrival poison            | did you mean 'poisson'?",
        "load --arrival Poison            | --arrival can't be 'Poison'; did you mean 'poisson'?",
        "history --metric p50             | --metric can't be 'p50'; did you mean 'p50Ns'?",
        "crash nigt                       | the extent can't be 'nigt'; did you mean 'night'?",
        "quorum amnesia --level safe      | --level can't be 'safe'; valid values: received,"
            + " written",
        "load --variant grup              | did you mean 'group'?",
        "load --time 5                | --time needs a unit",
        "load --time 1ms              | --time must be from 100ms",
        "load --warm-up 25h               | --warm-up must be from 0ns to 24h",
        "load --record-bytes 1GiB         | --record-bytes must be from 1B to 16MiB",
        "load --writers 0             | --writers must be from 1",
        "load -p blocks=2                 | -p blocks is not a log setting",
        "load -p group.maxDelai=1ms       | did you mean 'group.maxDelay'?",
        "load -p async.interval=1ms       | has no effect on the variants of this" + " profile",
        "load --rat 5/s                   | did you mean '--rate'?",
        "load --fault slow --processes 3  | --fault can't be combined with load",
        "load --engine ratis              | --engine applies only to key-value stores, but load"
            + " measures logs",
        "load --protocol abd --quorum 3/2/2 | load measures only the protocol log",
        "load --level synced              | has no effect without a 'quorum'",
        "load --quorum 3/1/2              | has r=1",
        "load --quorum 3/2/2 --level synced --variant memory | acknowledge at level 'synced'",
        "load --processes 3 --namespaces 3 | specify only one",
        "load quick                       | unexpected argument 'quick'",
        "dump /dev/null                   | /dev/null is not a file",
        "export none --format jmh             | none: no such directory",
        "export none                      | --format",
        "export none --format benchfmd        | did you mean 'benchfmt'?",
        "export a b --format jmh              | --format jmh takes one run, not 2",
        "export none --format gha             | specify a directory with --out",
        "export none --format gha --out /dev/null | /dev/null is not a directory",
        "dump                             | FILE",
        "dump none-at-all                 | none-at-all: no such file",
        "run @file                        | @file",
        "explain postgress                | unknown system 'postgress'; did you mean 'postgres'?",
        "explain redis appendfsinc        | is not described by Ackmark; did you mean"
            + " 'appendfsync'?",
        "explain postgres --for p98<2ms   | --for has unsupported statistic 'p98'; only p50, p90,"
            + " p95, p99, p99.9, max are supported",
        "check postgres synchronous_commit | add a value: synchronous_commit=on",
        "check etcd --slo fast            | --slo must be a comma-separated list of limits such as"
            + " p99<2ms",
        "check etcd --time 5              | --time needs a unit",
        "explain --file none.yaml         | none.yaml: there is no such systems file",
      })
  void wrongWordThatIsNotNamed(String words, String sentence) {
    Invocation invocation = Invocation.of(words.split(" +"));
    assertRefused(invocation, ExitCode.USAGE, sentence);
  }

  @Test
  void directoryWithoutAName() {
    assertRefused(runIn(Path.of("")), ExitCode.USAGE, "the path is empty");
  }

  @Test
  void nameOfLettersThatTheLocaleLacks() {
    assertRefused(runIn("f\ufffdr"), ExitCode.USAGE, "set LC_ALL=C.UTF-8");
  }

  @Test
  void longValueThatIsPrintedWhole() {
    Invocation invocation = Invocation.of("load", "--record-bytes", "7".repeat(1 << 20));
    assertRefused(invocation, ExitCode.USAGE, "needs a unit");
    assertTrue(invocation.err().length() < 1_000, invocation.err().length() + " characters");
    invocation = Invocation.of("load", "--record-bytes", "7".repeat(100_000) + "KiB");
    assertRefused(invocation, ExitCode.USAGE, "too many digits");
  }

  @Test
  void directoryThatIsMissing() {
    assertRefused(runIn(directory.resolve("a/b")), ExitCode.USAGE, "does not exist");
  }

  @Test
  void directoryThatIsAFile() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "x");
    assertRefused(runIn(file), ExitCode.USAGE, "not a directory");
  }

  @Test
  void directoryThatCannotBeMade() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "x");
    assertRefused(runIn(file.resolve("below")), ExitCode.USAGE, "below");
  }

  @Test
  void directoryOfSomebodyElse() throws IOException {
    Files.writeString(directory.resolve("file"), "x");
    assertRefused(runIn(directory), ExitCode.USAGE, "ackmark did not create");
    assertTrue(Files.exists(directory.resolve("file")));
  }

  @Test
  void directoryThatIsTooSmall() throws IOException {
    try (DiskFolder folder = new DiskFolder()) {
      Invocation invocation =
          Invocation.of(
              "run",
              "smoke",
              "--dir",
              folder.path().toString(),
              "-p",
              "observation.bytes=1TiB",
              "-p",
              "log.preallocation=zero-filled", // a log that recycles its segments needs little
              "-p",
              "log.segmentBytes=1GiB");
      assertRefused(invocation, ExitCode.USAGE, "MiB are needed");
    }
  }

  @Test
  void directoryInMemoryThatIsMeasured() throws IOException {
    assumeTrue(Files.isDirectory(Path.of("/dev/shm")), "there is no /dev/shm here");
    Path memory = Files.createTempDirectory(Path.of("/dev/shm"), "ackmark-");
    try {
      Invocation invocation =
          Invocation.of("run", "smoke", "--dir", memory.toString(), "-p", "observation.bytes=1MiB");
      assertEquals(ExitCode.REFUSED.code(), invocation.code(), invocation.err());
      assertTrue(invocation.err().contains("REFUSED"), invocation.err());
      assertEquals("", invocation.out());
    } finally {
      for (String name : new String[] {".ackmark", ".ackmark-lock", ""}) {
        Files.deleteIfExists(memory.resolve(name));
      }
    }
  }

  @Test
  void resultsMixedWithOthers() throws IOException {
    try (DiskFolder folder = new DiskFolder()) {
      Path data = Files.createDirectory(folder.path().resolve("data"));
      Invocation invocation =
          Invocation.of(
              "run",
              "smoke",
              "--allow-busy",
              "--dir",
              data.toString(),
              "--out",
              folder.path().toString());
      assertRefused(invocation, ExitCode.USAGE, "not empty");
    }
  }

  @Test
  void fileThatIsNoSegment() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "x");
    assertRefused(Invocation.of("dump", file.toString()), ExitCode.USAGE, "it has 1 bytes");
  }

  @Test
  void resultsThatCannotBeWrittenNoticedAfterTheDoctor() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "x");
    try (DiskFolder folder = new DiskFolder()) {
      Invocation invocation =
          Invocation.of(
              "run",
              "smoke",
              "--dir",
              folder.path().toString(),
              "--out",
              file.resolve("below").toString());
      assertRefused(invocation, ExitCode.USAGE, "not a directory");
      assertFalse(invocation.err().contains("fit to measure"), invocation.err());
    }
  }

  @Test
  void profileThatIsAFolder() {
    assertRefused(Invocation.of("run", directory.toString()), ExitCode.USAGE, "that is not a file");
  }

  private static Invocation runIn(Path path) {
    return runIn(path.toString());
  }

  private static Invocation runIn(String path) {
    return Invocation.of("run", "smoke", "--dir", path);
  }

  private static void assertRefused(Invocation invocation, ExitCode code, String sentence) {
    assertEquals(code.code(), invocation.code(), invocation.err());
    assertTrue(invocation.err().contains(sentence), invocation.err());
    assertFalse(invocation.err().contains("\tat "), invocation.err());
    assertEquals("", invocation.out());
  }
}
