package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.ackmark.bench.input.Guesses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuessesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "run --dry-run --variant fsync        | did you mean 'sync-full'?",
        "load --dry-run --variant O_DSYNC     | did you mean 'dsync'?",
        "run --dry-run --variant mmap-synk    | did you mean 'mmap-sync'?",
        "run sync --dry-run                   | did you mean '--variant sync'?",
        "run --dry-run --threads 8            | use --writers",
        "load --threads=8                     | use --writers",
        "run --dry-run -prof gc               | 'ackmark jmh'",
        "run --duration 5m                    | did you mean '--time'?",
        "run --rate 5k/s                      | it belongs to 'ackmark load'",
        "run --rate_iops=5000                 | the nearest is --rate, of 'ackmark load'",
        "load --rate_iops=5000                | did you mean '--rate'?",
        "run --runs 10                        | did you mean '-p blocks=N'?",
        "load --runs 10                       | did you mean '--time'?",
        "run -c8                              | did you mean '--writers'?",
        "run --direct=1                       | did you mean '--variant direct'?",
        "load --warmup 3                      | did you mean '--warm-up'?",
        "run --export-json f                  | did you mean '--json >FILE'?",
        "crash --cmd ./save.sh                | did you mean '--run'?",
        "-l                                   | did you mean 'ackmark jmh -l'?",
        "bench                                | did you mean 'run'?",
        "calibrate --dir d                    | did you mean 'gate --margin PERCENT'?",
        "calibrate gate                       | did you mean 'gate --margin PERCENT'?",
        "gate run --calibration saved.json    | did you mean '--margin'?",
        "LogBenchmark.commit                  | did you mean 'jmh LogBenchmark.commit'?",
        "load --duration 9s                   | did you mean '--time'?",
        "load --outstanding 8                 | did you mean '--writers'?",
        "tune --budget 9m                     | did you mean '--time'?",
        "tune --replicas 3                    | did you mean '--quorum'?",
        "probe --against sync                 | did you mean '--variant'?",
        "probe --record=4KiB                  | did you mean '--record-bytes'?",
        "export run --to bmf                  | did you mean '--format'?",
        "machines run --to csv                | did you mean '--format'?",
        "systems --file mine.yaml             | did you mean '--settings'?",
        "quorum stale --reads 7               | did you mean '--samples'?",
        "load --xyzzy                         | the usual ones are --slo, --rate, --variant,"
      })
  void shouldRefuseAGuessAndNameWhatWasMeant(String line, String hint) {
    Invocation call = Invocation.of(line.split(" "));
    assertEquals(2, call.code(), call::err);
    assertTrue(call.err().replaceAll("\\s+", " ").contains(hint), call::err);
    assertFalse(call.err().contains("--hedging"), call::err);
  }

  @Test
  void shouldNotSuggestAWordThatTheManualLacks() throws Exception {
    String manual =
        Files.readString(Path.of("docs/commands.md"))
            + Files.readString(Path.of("docs/concepts.md"));
    for (String meant : Guesses.allMeanings()) {
      for (String word : meant.split(" ", -1)) {
        if (meant.startsWith(word) || word.startsWith("--")) {
          assertTrue(manual.matches("(?s).*(`|, |## ackmark )" + word + "[`, \\n].*"), meant);
        }
      }
    }
  }
}
