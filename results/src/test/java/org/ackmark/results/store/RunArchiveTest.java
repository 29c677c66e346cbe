package org.ackmark.results.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.ackmark.results.model.ResultsException;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The archives are made with the system's tar, as users' archives are. */
class RunArchiveTest {
  private static final Path TAR = Path.of("/usr/bin/tar");
  private static final String LONG = "a-folder-with-a-long-name/".repeat(5);

  @TempDir private Path folder;
  private Path run;

  @BeforeEach
  void writeRun() throws IOException {
    run = Files.createDirectories(folder.resolve(LONG + "run"));
    Files.writeString(run.resolve("run.json"), "{}");
    Files.write(run.resolve("observations.jsonl"), new byte[70_000]);
    Files.writeString(run.resolve("report.html"), "not needed");
    Path within = Files.createDirectories(run.resolve("calibration"));
    Files.writeString(within.resolve("run.json"), "{}");
  }

  private Path tar(String... options) throws IOException, InterruptedException {
    assumeTrue(Files.isExecutable(TAR), TAR + " is missing: no archive was read");
    Path archive = folder.resolve("db1.archive");
    List<String> command =
        new ArrayList<>(
            List.of(TAR.toString(), "-cf", archive.toString(), "-C", folder.toString()));
    command.addAll(List.of(options));
    command.add(LONG + "run");
    assertEquals(0, new ProcessBuilder(command).inheritIO().start().waitFor());
    return archive;
  }

  private void requireRun(Path archive) throws IOException {
    Path unpacked;
    try (RunArchive opened = new RunArchive(archive)) {
      List<FoundRun> runs = opened.contents().runs();
      assertEquals(List.of("run"), runs.stream().map(FoundRun::name).toList());
      unpacked = runs.getFirst().folder();
      assertArrayEquals(
          new byte[70_000], Files.readAllBytes(unpacked.resolve("observations.jsonl")));
      assertFalse(Files.exists(unpacked.resolve("report.html")));
    }
    assertFalse(Files.exists(unpacked), "what was unpacked is still there");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--format=gnu", "--format=pax", "--format=ustar", "-z"})
  void shouldReadEachFormatThatTarWrites(String option) throws Exception {
    requireRun(tar(option));
  }

  @Test
  void shouldReadAZipArchive() throws IOException {
    Path archive = folder.resolve("db1.zip");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      for (String file : List.of("run.json", "observations.jsonl", "report.html")) {
        zip.putNextEntry(new ZipEntry("results/run/" + file));
        zip.write(Files.readAllBytes(run.resolve(file)));
      }
    }
    requireRun(archive);
  }

  /** No name in an archive becomes a path. */
  @Test
  void shouldNotUseArchiveNamesAsPaths() throws Exception {
    Path victim = folder.resolve("victim");
    requireRun(tar("-P", "--transform=s,^a-.*/run/,../../../../../../.." + victim + "/run/,"));
    assertFalse(Files.exists(victim));
  }

  @Test
  void shouldRejectAnIncompleteOrInvalidArchive() throws Exception {
    byte[] whole = Files.readAllBytes(tar());
    refused("the archive is truncated", Arrays.copyOf(whole, 30_000));
    byte[] damaged = whole.clone();
    damaged[1]++;
    refused("damaged", damaged);
    refused("damaged", "host: text".getBytes(java.nio.charset.StandardCharsets.UTF_8));
    refused("xz", new byte[] {(byte) 0xfd, '7', 'z', 'X', 'Z', 0});
  }

  @ParameterizedTest
  @CsvSource({
    "zstd, 28b52ffd0458",
    "bzip2, 425a68393141",
    "7z, 377abcaf271c",
    "lz4, 04224d186440",
    "rar, 526172211a07"
  })
  void shouldNameAFormThatItDoesNotRead(String form, String magic) throws IOException {
    refused(" " + form, HexFormat.of().parseHex(magic));
  }

  @Test
  void shouldNotTakeATarArchiveForAZipByTheNameOfItsFirstFile() throws Exception {
    requireRun(tar("--transform=s,^a-,PK-,"));
  }

  @ParameterizedTest
  @ValueSource(bytes = {'L', 'x'})
  void shouldNotReadAHugeNameIntoMemory(byte type) throws IOException {
    refused("damaged", header(type, 1 << 30));
    refused("the archive is truncated", header(type, 1 << 10));
  }

  @Test
  void shouldNotTakeHalfAHeaderForTheEnd() throws IOException {
    refused("damaged", Arrays.copyOf(header((byte) '0', 0), 300));
  }

  private static byte[] header(byte type, long sizeBytes) {
    TarArchiveEntry entry = new TarArchiveEntry("name", type);
    entry.setSize(sizeBytes);
    byte[] header = new byte[512];
    entry.writeEntryHeader(header);
    return header;
  }

  private void refused(String why, byte[] bytes) throws IOException {
    Path archive = Files.write(folder.resolve("other"), bytes);
    ResultsException e =
        assertThrows(
            ResultsException.class,
            () -> {
              try (RunArchive opened = new RunArchive(archive)) {
                opened.contents();
              }
            });
    assertTrue(e.getMessage().startsWith(archive + ": "), e.getMessage());
    assertTrue(e.problem().contains(why), e.getMessage());
  }
}
