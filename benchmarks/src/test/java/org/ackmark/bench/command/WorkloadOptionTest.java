package org.ackmark.bench.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.cli.Invocation;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadOptionTest {
  @TempDir private Path folder;

  private Invocation with(String command, String writeRate, String bytesPerSync)
      throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("w.yaml"),
            ("version: 1\n"
                    + "files: {name: aof, sync: fsync, syncRate: 1/s, writeRate: %s, bytesPerSync:"
                    + " %s}")
                .formatted(writeRate, bytesPerSync));
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.addAll(List.of("--workload", file.toString(), "--dir", folder.resolve("d").toString()));
    return Invocation.of(words.toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "load                     | 1024 | 2048 | 1,024 records/s, 2 KiB per record, based on the"
            + " writes",
        "load --record-bytes 1KiB | 1024 | 1024 | Workload: 1,024 records/s, based on the writes of"
            + " aof.",
        "tune --rate 777/s        | 777  | 2048 | Workload: 2 KiB per record, based on the writes"
            + " of aof.",
      })
  void shouldTakeOnlyWhatWasNotGiven(String command, String rate, int bytes, String line)
      throws IOException {
    Invocation dry = with(command + " --dry-run --json", "1024/s", "2MiB");
    assertTrue(dry.err().contains(line), dry.err());
    assertTrue(dry.out().matches("(?s).*\"recordBytes\" ?: " + bytes + ",.*"), dry.out());
    assertTrue(dry.out().replaceFirst("\"recordBytes.*", "").contains(rate), dry.out());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "load              | is 17 MiB, but the maximum record size is 16 MiB; specify"
            + " --record-bytes",
        "check etcd        | remove the system",
        "check --rate 1k/s | remove --rate",
      })
  void shouldRefuseWhatDoesNotFitTheFile(String command, String sentence) throws IOException {
    Invocation refused = with(command, "1/s", "17MiB");
    assertEquals(ExitCode.USAGE.code(), refused.code());
    assertTrue(refused.err().contains(sentence), refused.err());
  }
}
