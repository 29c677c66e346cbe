package org.ackmark.results.judge.machines;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Machines that vanish from the table without a word. */
class MachinesReaderTest {
  private final MachinesReader reader = new MachinesReader();

  @TempDir private Path folder;

  private Path run(String path, int day) throws IOException {
    Files.createDirectories(folder.resolve(path).getParent());
    return DiskRun.at(folder.resolve(path)).commits("group", 64, 1_000 + day).later(day).written();
  }

  /** Packs the files of a folder, with a prefix before their names. */
  private Path zip(String path, String prefix, Path files) throws IOException {
    Path archive = folder.resolve(path);
    Files.createDirectories(archive.getParent());
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive));
        Stream<Path> all = Files.list(files)) {
      for (Path file : all.toList()) {
        zip.putNextEntry(new ZipEntry(prefix + file.getFileName()));
        Files.copy(file, zip);
      }
    }
    return archive;
  }

  private List<String> rows() {
    return Machines.of(reader.disks(), Map.of()).disks().stream()
        .map(row -> row.disk().host())
        .sorted()
        .toList();
  }

  @Test
  void shouldShowBothOfTwoFoldersWithOneName() throws IOException {
    reader.add(null, run("a/my-run", 0));
    reader.add(null, run("b/my-run", 1));
    assertEquals(List.of("a/my-run", "b/my-run"), rows());
    assertEquals(List.of(), reader.notes());
  }

  @Test
  void shouldTellNamesakesInOneFolderApartByAsManyFoldersAsItTakes() throws IOException {
    run("db1/runs/quick", 0);
    run("db2/runs/quick", 1);
    reader.add(null, folder);
    assertEquals(List.of("db1/runs/quick", "db2/runs/quick"), rows());
  }

  @Test
  void shouldNameTheRunThatANewerOneReplaces() throws IOException {
    Path older = run("2026-01-01-db1", 0);
    Path newer = run("2026-01-02-db1", 1);
    reader.add(null, folder);
    assertEquals(List.of("db1"), rows());
    assertEquals(1, reader.notes().size());
    String note = reader.notes().getFirst();
    assertTrue(note.startsWith("left out " + older + ": " + newer + " is a newer run"), note);
  }

  @Test
  void shouldShowOrNameAllThatLiesInAFolder() throws IOException {
    Path unpacked = run("given/db1", 0);
    zip("given/db1.zip", "db1/", unpacked);
    zip("given/db2.zip", "db2\\", run("elsewhere/db2", 1));
    Path empty = Files.createDirectory(folder.resolve("given/db3"));
    zip("given/db4.zip", "", empty);
    Files.write(folder.resolve("given/db5.tar.zst"), new byte[] {0x28, -0x4b, 0x2f, -3});
    Path given = folder.resolve("given");

    reader.add(null, given);

    assertEquals(List.of("db1", "db2"), rows());
    assertEquals(List.of(), reader.leftOut());
    assertEquals(
        List.of(
            "left out "
                + given
                + "/db5.tar.zst: is packed with zstd: unpack it first, with tar -xf",
            "left out entries of " + given + " that contain no benchmark run: db3, db4.zip",
            "left out " + unpacked + ": it is the same run as " + given + "/db1.zip/db1"),
        reader.notes());
  }

  @Test
  void shouldReadTheArchivesInAnArchiveAndNameADamagedOne() throws IOException {
    Path inner = zip("inner/db1.zip", "run/", run("run", 0)).getParent();
    Files.writeString(inner.resolve("db2.tar.gz"), "not an archive");
    Path outer = zip("artifact.zip", "", inner);
    reader.add(null, outer);
    assertEquals(List.of("db1"), rows());
    assertEquals(List.of(), reader.leftOut());
    assertEquals(1, reader.notes().size());
    String note = reader.notes().getFirst();
    assertTrue(note.startsWith("left out " + outer + ": db2.tar.gz: "), note);
  }

  @Test
  void shouldNameARunAfterItsFolderBesideItsOwnArchive() throws IOException {
    Path run = run("db1/my-run", 0);
    Path copy = zip("db1/my-run.zip", "my-run/", run);
    reader.add(null, run.getParent());
    assertEquals(List.of("db1"), rows());
    assertEquals(
        List.of("left out " + copy + "/my-run: it is the same run as " + run), reader.notes());
  }

  @Test
  void shouldNotNameARunAfterItsFolderBesideTheArchiveOfAnother() throws IOException {
    zip("all/db2.zip", "db2/", run("db2", 1));
    reader.add(null, run("all/db1", 0).getParent());
    assertEquals(List.of("db1", "db2"), rows());
  }

  @Test
  void shouldTakeAnUnreadableArchiveForAnErrorOnlyIfItWasNamed() throws IOException {
    Path db1 = run("db1/my-run", 0).getParent();
    Path logs = Files.write(db1.resolve("logs.tar.zst"), new byte[] {0x28, -0x4b, 0x2f, -3});
    String why = logs + ": is packed with zstd: unpack it first, with tar -xf";
    reader.add(null, db1);
    assertEquals(List.of("db1"), rows());
    assertEquals(List.of("left out " + why), reader.notes());
    assertEquals(List.of(), reader.leftOut());
    reader.add(null, logs);
    assertEquals(List.of(why), reader.leftOut());
  }

  @Test
  void shouldStopAtArchivesThatAreNestedTooDeeply() throws IOException {
    Path archive = zip("0/db.zip", "", run("run", 0));
    for (int level = 1; level <= 3; level++) {
      archive = zip(level + "/db.zip", "", archive.getParent());
    }
    reader.add(null, archive);
    assertTrue(reader.notes().getFirst().contains("too many archives"), reader.notes()::toString);
    assertEquals(List.of(archive + ": contains no benchmark run"), reader.leftOut());
    reader.add(null, folder.resolve("2/db.zip"));
    assertEquals(List.of("db"), rows());
  }

  @Test
  void shouldSayThatAnEmptyArchiveHoldsNoRun() throws IOException {
    Path archive = Files.write(folder.resolve("empty.tar"), new byte[1024]);
    reader.add(null, archive);
    assertEquals(List.of(archive + ": contains no benchmark run"), reader.leftOut());
  }
}
