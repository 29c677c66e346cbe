package org.ackmark.bench.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.process.ClassPath;
import org.ackmark.bench.process.OwnLogSource;
import org.ackmark.bench.process.Plugin;
import org.ackmark.bench.subject.Logs;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.bench.subject.OpenedLog;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ackmark's store on third-party logs. */
@Timeout(120)
class CoreStoreIT {
  @TempDir private Path folder;

  @AfterEach
  void forget() {
    ClassPath.add(List.of());
  }

  @ParameterizedTest
  @CsvSource({"my-log, 3000", "my-log-200ms, 0"})
  void shouldNeedNoConsecutiveTokensAndRemoveOnlyWhatASnapshotHolds(String name, long mark)
      throws Exception {
    Path classes =
        OwnLogSource.removing(0)
            .with("return ++appended;", "return appended += 1000;")
            .compile(folder.resolve("classes"));
    ClassPath.add(List.of(new Plugin(List.of(classes), List.of())));
    MeasuredLog log = MeasuredLog.of(Logs.required(name), folder, 8, null, null, null);
    try (OpenedLog opened = OpenedLog.coreStore(log, PosixDisk::new, StoreOptions.BOUNDED)) {
      LogStore store = (LogStore) opened.store();
      store.put(Bytes.utf8("a"), Bytes.utf8("1"));
      store.put(Bytes.utf8("b"), Bytes.utf8("2"));
      store.putAsync(Bytes.utf8("a"), Bytes.utf8("3")).toCompletableFuture().get();
      assertEquals(3, store.snapshot());
      assertEquals(Optional.of(Bytes.utf8("3")), store.get(Bytes.utf8("a")));
    }
    assertEquals(mark, log.folder().resolve("records/mark").toFile().length());
  }
}
