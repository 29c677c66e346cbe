package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.process.ClassPath;
import org.ackmark.bench.process.OwnLogSource;
import org.ackmark.bench.run.DiskFolder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The example log stands in for a third-party log whose losses come with the program. */
class ListedLossesIT {
  private static final String AS_RECORDED =
      """
      return "rocksdb-unsynced"; }
      public Optional<String> version() { return Optional.of("VERSION"); }
      public Optional<String> settings() {
        return Optional.of("write_buffer_size for the whole run");
      }
      public Optional<String> adapterWork() {
        return Optional.of(
            "groups commits in a WriteBatch; in benchmarks fills a log to be recycled");
      """;

  @AfterEach
  void forgetThePlugin() {
    ClassPath.add(List.of());
  }

  @ParameterizedTest
  @CsvSource({"run, 11.14.0, true", "quorum run, 11.14.0, true", "run, 0.1, false"})
  void shouldNotHideTheRecordedLossesOfTheMeasuredRelease(
      String command, String version, boolean shown) throws IOException {
    try (DiskFolder folder = new DiskFolder()) {
      Path log =
          OwnLogSource.template()
              .with("return \"my-log\";", AS_RECORDED.replace("VERSION", version))
              .compile(folder.path().resolve("own"));
      folder.profile("group", "- {benchmark: commit, threadKind: platform, writers: 1}");
      List<String> words = new ArrayList<>(List.of(command.split(" ")));
      words.addAll(
          List.of(
              folder.path().resolve("tiny.yaml").toString(),
              "--log-path=" + log,
              "--variant=rocksdb-unsynced",
              "--allow-busy",
              "--dir=" + folder.path().resolve("data"),
              "--out=" + folder.path().resolve("out")));

      Invocation run = Invocation.of(words.toArray(String[]::new));

      assertEquals(0, run.code(), run::toString);
      assertEquals(shown, run.out().contains("Data loss of third-party logs"), run::toString);
    }
  }
}
