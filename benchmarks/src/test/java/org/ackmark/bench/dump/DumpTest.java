package org.ackmark.bench.dump;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.format.SegmentHeader;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class DumpTest {
  private static final int RECORDS = 10;

  @TempDir private Path directory;

  @Test
  void shouldShowAllRecords() throws Exception {
    Dump dump = Dump.of(segment());
    List<Long> lsns = records(dump);
    assertEquals(Stream.iterate(1L, n -> n + 1).limit(RECORDS).toList(), lsns);
    assertEquals("zeros: nothing was written here", dump.runEnd());
    String text = DumpText.render(dump);
    assertTrue(text.contains("record"), text);
    assertTrue(text.contains("seal"), text);
  }

  @Test
  void shouldShowTheRecordsAfterADamagedOne() throws Exception {
    Path file = segment();
    Dump whole = Dump.of(file);
    Dump.Entry fourth = whole.entries().get(3);
    flip(file, fourth.offset() + 50);
    Dump dump = Dump.of(file);
    assertEquals(fourth.offset(), dump.runEndOffset());
    assertEquals("the header of lsn 4 is valid, but the payload has a CRC mismatch", dump.runEnd());
    assertEquals(List.of(1L, 2L, 3L, 5L, 6L, 7L, 8L, 9L, 10L), records(dump));
    Dump.Entry gap = dump.entries().get(3);
    assertTrue(gap.isGap());
    assertEquals(fourth.offset(), gap.offset());
    assertTrue(Dump.text(file).orElseThrow().contains("valid entries follow it"));
    JsonNode json = new JsonMapper().readTree(JsonText.pretty(dump));
    assertEquals("gap", json.at("/entries/3/type").stringValue());
  }

  @Test
  void shouldNotTakeATornHeaderForAnEntry() throws Exception {
    Path file = segment();
    Dump.Entry last = Dump.of(file).entries().getLast();
    flip(file, last.offset() + 30);
    assertTrue(Dump.of(file).runEnd().startsWith("header CRC mismatch"));
  }

  @Test
  void shouldRejectADamagedSegmentHeader() throws Exception {
    Path file = segment();
    flip(file, 20);
    UsageException e = assertThrows(UsageException.class, () -> Dump.of(file));
    assertTrue(e.getMessage().contains("checksum"), e.getMessage());
  }

  @Test
  void shouldRejectAHeaderOfALaterVersion() throws Exception {
    Path file = segment();
    flip(file, 8);
    UsageException e = assertThrows(UsageException.class, () -> Dump.of(file));
    assertTrue(e.getMessage().contains("version"), e.getMessage());
  }

  @Test
  void shouldReportATruncatedRecordAsTruncated() throws Exception {
    Path file = segment();
    Dump.Entry seventh = Dump.of(file).entries().get(6);
    cut(file, seventh.offset() + 60);
    Dump dump = Dump.of(file);
    assertEquals(6, dump.entries().size());
    assertEquals("the file ends inside the record of lsn 7", dump.runEnd());
    cut(file, seventh.offset() + 10);
    assertEquals("the file ends", Dump.of(file).runEnd());
    cut(file, SegmentHeader.BYTES);
    assertEquals(List.of(), Dump.of(file).entries());
  }

  @Test
  void shouldRejectATruncatedHeader() throws Exception {
    Path file = segment();
    for (int bytes : new int[] {SegmentHeader.BYTES - 1, 0}) {
      cut(file, bytes);
      UsageException e = assertThrows(UsageException.class, () -> Dump.of(file));
      assertTrue(e.getMessage().contains("it has " + bytes + " bytes"), e.getMessage());
    }
  }

  @Test
  void shouldOpenFilesReadOnly() throws Exception {
    try (LogFile file = new ReadOnlyDisk(directory).open(segmentName(), FileMethod.FDATASYNC)) {
      assertThrows(UnsupportedOperationException.class, file::sync);
      assertTrue(file.sizeBytes() > 0);
    }
  }

  @Test
  void shouldRejectAFileThatIsNoSegment() throws Exception {
    Path file = Files.writeString(directory.resolve("text"), "x".repeat(5000));
    UsageException e = assertThrows(UsageException.class, () -> Dump.of(file));
    assertTrue(e.getMessage().contains("not a segment"), e.getMessage());
    assertEquals(Optional.empty(), Dump.text(file));
    assertThrows(UsageException.class, () -> Dump.of(directory));
    assertThrows(UsageException.class, () -> Dump.of(directory.resolve("none/at/all")));
  }

  private static List<Long> records(Dump dump) {
    return dump.entries().stream()
        .filter(e -> e.type().equals("record"))
        .map(Dump.Entry::lsn)
        .toList();
  }

  private Path segment() throws Exception {
    Path log = directory.resolve("log");
    WalOptions options =
        WalOptions.of(Variant.SYNC)
            .withSegmentBytes(1 << 16)
            .withIdleMarkNs(TimeUnit.HOURS.toNanos(1)); // a mark is an entry too
    try (Wal wal = Wal.open(log, options)) {
      for (int i = 0; i < RECORDS; i++) {
        wal.commit(wal.append(ByteBuffer.allocate(100)));
      }
    }
    try (Stream<Path> files = Files.list(log)) {
      return files
          .filter(f -> f.getFileName().toString().startsWith("segment-"))
          .min(Comparator.naturalOrder())
          .orElseThrow();
    }
  }

  private String segmentName() throws Exception {
    return directory.relativize(segment()).toString();
  }

  private static void cut(Path file, long bytes) throws IOException {
    try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
      open.setLength(bytes);
    }
  }

  private static void flip(Path file, long offset) throws IOException {
    try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
      bytes.seek(offset);
      int old = bytes.read();
      bytes.seek(offset);
      bytes.write(old ^ 0xff);
    }
  }
}
